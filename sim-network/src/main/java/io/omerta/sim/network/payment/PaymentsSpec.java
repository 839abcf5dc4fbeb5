package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.session.Engine;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.study.ReplicationModel;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Peers that pay each other, and somebody who attacks them.
 *
 * @param days on which something begins; some more follow, until everything counts that ever will
 * @param peers what everybody is like
 * @param news how statements spread
 * @param purchases of honest peers among each other
 * @param attack what somebody does who owns any number of names
 * @param stampMicros what each lock holds for 30 days besides its amount
 * @param judgedOnArrival whether it depends on when a lock comes if it is taken, for a control
 * @param without rules that nobody keeps, for controls
 * @param graceSeconds the longest grace period of a lock, in whole days
 * @param engine whether peers that are always online share a ledger; results are the same
 */
public record PaymentsSpec(
        int days,
        Peers peers,
        News news,
        Purchases purchases,
        AttackSpec attack,
        long stampMicros,
        boolean judgedOnArrival,
        Set<MoneyRule> without,
        long graceSeconds,
        Engine engine)
        implements ModelledWorkload {
    /** After the last day on which something begins, until everything counts that ever will. */
    private static final long SETTLING_DAYS = 4;

    public PaymentsSpec {
        without = without.isEmpty() ? Collections.emptySet() : Collections.unmodifiableSet(EnumSet.copyOf(without));
    }

    /** With the fast engine. */
    public PaymentsSpec(
            int days,
            Peers peers,
            News news,
            Purchases purchases,
            AttackSpec attack,
            long stampMicros,
            boolean judgedOnArrival,
            Set<MoneyRule> without,
            long graceSeconds) {
        this(days, peers, news, purchases, attack, stampMicros, judgedOnArrival, without, graceSeconds, Engine.FAST);
    }

    /** Without a grace period. */
    public PaymentsSpec(
            int days,
            Peers peers,
            News news,
            Purchases purchases,
            AttackSpec attack,
            long stampMicros,
            boolean judgedOnArrival,
            Set<MoneyRule> without) {
        this(days, peers, news, purchases, attack, stampMicros, judgedOnArrival, without, 0);
    }

    /** Of peers that judge a lock by its own fields, as they must. */
    public PaymentsSpec(
            int days,
            Peers peers,
            News news,
            Purchases purchases,
            AttackSpec attack,
            long stampMicros,
            Set<MoneyRule> without) {
        this(days, peers, news, purchases, attack, stampMicros, false, without);
    }

    /** The same with another engine. */
    public PaymentsSpec with(Engine other) {
        return new PaymentsSpec(
                days, peers, news, purchases, attack, stampMicros, judgedOnArrival, without, graceSeconds, other);
    }

    /** A drawn time, moved back by whole grace periods if it is too late for the audit: the run has room for only one of them. */
    long withinRun(long seconds) {
        long excess = seconds - TimeUnit.DAYS.toSeconds(days) - graceSeconds;
        return graceSeconds == 0 || excess <= 0 ? seconds : seconds - (excess / graceSeconds + 1) * graceSeconds;
    }

    /** When the books are audited, and the run ends. */
    public long auditSeconds() {
        return TimeUnit.DAYS.toSeconds(days + SETTLING_DAYS) + graceSeconds;
    }

    @Override
    public String type() {
        return "payments";
    }

    @Override
    public ReplicationModel model(WorkloadContext context) {
        return model(context, AttackSearch.NONE);
    }

    /** With an attacker who may try several attacks. */
    public ReplicationModel model(WorkloadContext context, AttackSearch search) {
        NodePopulation nodes = context.network().population();
        return new PaymentsWorkload(
                withRequiredGrace(nodes), context.network().kernel(), nodes, context.streams(), search);
    }

    /** Otherwise providers would refuse every lock of an attack that says nothing of grace, and it would seem resisted. */
    private PaymentsSpec withRequiredGrace(NodePopulation nodes) {
        if (graceSeconds == 0 || without.contains(MoneyRule.MINIMUM_GRACE)) {
            return this;
        }
        AttackSpec offering = attack.offering(
                graceSeconds,
                IntStream.range(0, nodes.nodes()).mapToObj(nodes::id).toList());
        return new PaymentsSpec(
                days, peers, news, purchases, offering, stampMicros, judgedOnArrival, without, graceSeconds, engine);
    }

    @Override
    public boolean isEndless() {
        return false;
    }

    @Override
    public boolean hasProperties() {
        return true;
    }

    /**
     * What peers have and do.
     *
     * @param balanceMicros what each has when the run begins
     * @param rateMicros price of an hour of a machine
     * @param acquaintances how many others each knows, and asks
     * @param dealtMicros what it has dealt with each of them before
     * @param allowanceMicros what it may lose to strangers within 30 days
     * @param waits whether providers serve only what they can rely on, and risk nothing
     * @param naps when they sleep
     */
    public record Peers(
            long balanceMicros,
            long rateMicros,
            int acquaintances,
            long dealtMicros,
            long allowanceMicros,
            boolean waits,
            Naps naps) {}

    /**
     * When peers sleep.
     *
     * @param awakeHours of each day, from an hour that each peer has for itself, and the first peer at the start of the run; 24 for
     *     always
     * @param alwaysOn share of the peers, from the second one on, that never sleep
     * @param dozing share of the peers, the last ones, that sleep and wake at any time instead
     */
    public record Naps(int awakeHours, double alwaysOn, double dozing) {}

    /**
     * How statements spread among peers that are awake.
     *
     * @param withinSeconds after which all of them have heard what one of them has
     * @param heldBack whether somebody delays them as it suits an attack; else they take any time up to that
     * @param splitAtSeconds when the network divides into two halves
     * @param splitSeconds for how long; 0 if it does not
     */
    public record News(long withinSeconds, boolean heldBack, long splitAtSeconds, long splitSeconds) {
        /** Whether two of so many peers cannot reach each other at a time. */
        boolean separates(int one, int other, int peers, long seconds) {
            return (one < peers / 2) != (other < peers / 2)
                    && seconds >= splitAtSeconds
                    && seconds < splitAtSeconds + splitSeconds;
        }
    }

    /**
     * Purchases of honest peers.
     *
     * @param perDay of each peer, on average
     * @param hours that each of them lasts
     * @param fromStrangers share of them from a free name of the attacker, which takes what is paid ahead and serves nothing
     */
    public record Purchases(double perDay, int hours, double fromStrangers) {}
}
