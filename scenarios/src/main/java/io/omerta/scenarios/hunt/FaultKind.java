package io.omerta.scenarios.hunt;

import io.omerta.sim.random.RandomStream;
import java.util.Locale;

/** The kinds of fault that the fuzzer can inject. */
enum FaultKind {
    /** The node restarts without its volatile state. */
    CRASH,
    /** The node never restarts. */
    CRASH_STOP,
    /** The node restarts without its durable state. */
    DISK_LOSS,
    PARTITION,
    PAUSE,
    CLOG,
    SLOW,
    LOSS,
    DUPLICATE,
    REORDER,
    /** The node's clock jumps. */
    CLOCK,
    /** The node's clock, and so its timers, run up to 50 % fast or slow. */
    DRIFT,
    DELAY_MESSAGE,
    DROP_MESSAGE,
    DUPLICATE_MESSAGE,
    /** The node's flushes are slow. */
    DISK;

    /** As users write it. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether the messages that it delays can arrive after it has ended. */
    boolean lingers() {
        return this == SLOW || this == REORDER || this == DELAY_MESSAGE || this == DUPLICATE_MESSAGE || this == DISK;
    }

    boolean isCrash() {
        return this == CRASH || this == CRASH_STOP || this == DISK_LOSS;
    }

    /** Whether it strikes chosen messages, and not all of a node. */
    boolean isOfMessage() {
        return this == DELAY_MESSAGE || this == DROP_MESSAGE || this == DUPLICATE_MESSAGE;
    }

    /** Whether {@link SwarmSearch} injects it unasked. Plans and sessions have it only if it is named. */
    boolean isOfSwarm() {
        return isOfMessage() || this == DISK;
    }

    /** The keys that say where and how much for a kind {@linkplain #isOfSwarm of the swarm}. */
    String tail(String nodes, String delay) {
        return this == DISK
                ? ", nodes: " + nodes + ", flush_time: " + delay
                : ", to: " + nodes + (this == DROP_MESSAGE ? "" : ", delay: " + delay);
    }

    /** The others break assumptions that many correct protocols make, so they have to be asked for. */
    boolean isDefault() {
        return this != CRASH_STOP && this != DISK_LOSS && this != DRIFT && !isOfSwarm();
    }

    /** The beginning of a fault's YAML, up to the keys that say where and how much. */
    String head(String at, String duration) {
        return "{type: " + (isCrash() ? "crash" : this == DRIFT ? "clock" : word()) + ", at: " + at
                + (this == CRASH_STOP ? "" : ", duration: " + duration)
                + (this == DISK_LOSS ? ", lose_durable_state: true" : "");
    }

    /** The value of {@code drift_ppm} for {@link #DRIFT}. */
    static int drawDriftPpm(RandomStream stream) {
        return (stream.nextBoolean() ? 1 : -1) * 10_000 * (1 + stream.nextInt(50));
    }
}
