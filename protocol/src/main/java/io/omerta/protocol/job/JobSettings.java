package io.omerta.protocol.job;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import java.util.List;

/**
 * What a job's owner has asked for.
 *
 * @param vms most at once
 * @param tries how many lost VMs end a task
 * @param microsMax the spending limit; {@link Long#MAX_VALUE} for none
 * @param vmSeconds for how long a VM is rented or extended
 * @param verifyShare of the tasks that are repeated at another provider, from 0 to 1
 * @param seed selects those tasks; stays the same after a crash, and is secret from providers
 * @param tickMillis the unit of all pauses; {@link #TICK_MILLIS} outside tests
 * @param feeMicros what each lock costs
 * @param aheadSeconds how far a provider serves beyond the last receipt
 */
public record JobSettings(
        int tasks,
        int vms,
        int tries,
        long microsMax,
        long vmSeconds,
        double verifyShare,
        long seed,
        long tickMillis,
        List<Option> options,
        long feeMicros,
        long aheadSeconds) {
    public static final long TICK_MILLIS = 500;
    public static final int DEFAULT_TRIES = 3;

    /** The rules that can be switched on. */
    public enum Option {
        /** Providers that fail where others work get no more tasks. A live job always has this, a pool does not. */
        REROUTE,
        /** Some lost VMs cost no try. On unless the owner has set the tries. */
        SPARE_TRIES,
        /** A task that ran and failed runs again at another provider. */
        REPEAT_FAILED,
        /** An idle VM repeats the slowest task. */
        REPEAT_SLOW,
        /** Busy VMs are extended. Needs a spending or time limit, or a task that hangs would empty the account. */
        EXTEND,
        /** The VMs get all tasks beforehand. */
        DETACH,
        /** The job waits for an affordable offer, and counts on a provider that has gone offline for a day. */
        QUEUE
    }

    public JobSettings {
        if (!(verifyShare >= 0 && verifyShare <= 1)) {
            throw new IllegalArgumentException("the share of tasks to verify is from 0 to 1, not " + verifyShare);
        }
        options = List.copyOf(options);
    }

    /** Takes from the rules what a rental costs besides its time. */
    public JobSettings(
            int tasks,
            int vms,
            int tries,
            long microsMax,
            long vmSeconds,
            double verifyShare,
            long seed,
            long tickMillis,
            List<Option> options,
            RuleSet rules) {
        this(
                tasks,
                vms,
                tries,
                microsMax,
                vmSeconds,
                verifyShare,
                seed,
                tickMillis,
                options,
                rules.get(ProtocolRule.FEE),
                rules.seconds(ProtocolRule.AHEAD_MAX));
    }

    /** Under the standard rules. */
    public JobSettings(
            int tasks,
            int vms,
            int tries,
            long microsMax,
            long vmSeconds,
            double verifyShare,
            long seed,
            long tickMillis,
            List<Option> options) {
        this(tasks, vms, tries, microsMax, vmSeconds, verifyShare, seed, tickMillis, options, RuleSet.STANDARD);
    }

    public boolean has(Option option) {
        return options.contains(option);
    }
}
