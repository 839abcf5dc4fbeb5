package io.omerta.sim.network.workload;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.rules.Grace;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.rules.Ruled;
import io.omerta.protocol.rules.Scope;
import io.omerta.protocol.session.Engine;
import io.omerta.protocol.transaction.ChangedTransactions;
import io.omerta.protocol.transaction.TransactionRules;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.session.wire.NetworkAttacker;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Sessions of the protocol itself: the machines that a live node runs.
 *
 * @param roles who may do what
 * @param balanceMicros what each node has when the run begins
 * @param arrivals sessions that begin by themselves
 * @param locks sessions that begin at given times
 * @param reach how far a session goes
 * @param sessionNanos how long a consumer uses the provider's machine
 * @param signing how peers sign
 * @param protocol the transactions, with the scenario's parameters
 * @param faulty nodes that do not keep to the protocol; of two entries that select a node, the first counts
 * @param checkedOneIn of how many sessions one is checked against the properties of the protocol files; the cheap checks
 *     see every session
 * @param engine how the nodes run their sessions
 * @param trace what the trace hashes of a message
 * @param wire what somebody does who has the network
 * @param openingsGiveWay whether full nodes forget a session that was only opened to take a new one; not to is a control
 * @param eclipse whose neighbours are all an adversary's, or null
 * @param delivery what becomes of a message that the network loses
 * @param daily sessions that are drawn day by day
 * @param metered the members, their locks and their machines
 * @param ledger who holds its offices, and whom it trusts
 */
@API(status = API.Status.STABLE)
public record SessionsSpec(
        Roles roles,
        long balanceMicros,
        Arrivals arrivals,
        List<Lock> locks,
        Reach reach,
        long sessionNanos,
        Signing signing,
        SessionProtocol protocol,
        List<Faulty> faulty,
        int checkedOneIn,
        Engine engine,
        Traced trace,
        NetworkAttacker.Plan wire,
        boolean openingsGiveWay,
        @Nullable Eclipse eclipse,
        Delivery delivery,
        Daily daily,
        Metered metered,
        @API(status = API.Status.INTERNAL) LedgerSpec ledger)
        implements WorkloadSpec, Ruled {
    @API(status = API.Status.INTERNAL)
    public SessionsSpec {
        locks = List.copyOf(locks);
        faulty = List.copyOf(faulty);
    }

    @Override
    public boolean hasRecoveryPhase() {
        return true;
    }

    @API(status = API.Status.INTERNAL)
    @Override
    public Scope scope() {
        return Scope.SESSIONS;
    }

    @API(status = API.Status.INTERNAL)
    @Override
    public RuleSet ruleSet() {
        return TransactionRules.of(
                ledger.rules().with(ProtocolRule.GRACE, TimeUnit.DAYS.toMillis(metered.graceDays())), protocol.known());
    }

    /** The same with other transactions. */
    public SessionsSpec with(SessionProtocol other) {
        return new SessionsSpec(
                roles,
                balanceMicros,
                arrivals,
                locks,
                reach,
                sessionNanos,
                signing,
                other,
                faulty,
                checkedOneIn,
                engine,
                trace,
                wire,
                openingsGiveWay,
                eclipse,
                delivery,
                daily,
                metered,
                ledger);
    }

    /**
     * Who may do what; a node may have all roles.
     * @param providersKnown providers that each consumer deals with
     * @param communities groups of nodes that know nobody of another group; a node in none knows people in all
     * @param shuffledMax among up to so many candidates, providers are drawn by shuffling all
     */
    public record Roles(
            NodeSelector consumers,
            NodeSelector providers,
            int providersKnown,
            List<NodeSelector> communities,
            int shuffledMax) {
        /** Of a scenario that does not say it. */
        public static final int SHUFFLED_MAX = 100_000;

        public Roles {
            communities = List.copyOf(communities);
        }
    }

    /**
     * Sessions that begin by themselves, each between a consumer and a provider that it knows.
     *
     * @param sessions how many
     * @param law how the times between them spread
     * @param intervalNanos mean time between two, of all nodes together
     * @param amountMicros locked for each
     * @param hourlyRateMicros agreed with the provider
     */
    public record Arrivals(
            int sessions, WorkloadSpec.Arrivals law, long intervalNanos, long amountMicros, long hourlyRateMicros) {}

    /**
     * Sessions that are drawn each midnight, for runs of months and years.
     *
     * @param perConsumer how many of them a consumer begins on a day, on average
     * @param days on which there are any
     */
    public record Daily(double perConsumer, int days) {}

    /**
     * The members, their locks and their machines, which are paid for by the second.
     *
     * @param dealtMicros what peers have dealt before with each that they know; for so much they believe it
     * @param strangers consumers whom nobody has dealt with
     * @param lockNanos from its start until a lock's provider serves no longer
     * @param laptops nodes that sleep
     * @param awakeHours of a day, from an hour that each laptop has for itself
     * @param absence what consumers leave to others, or null if they stay
     * @param without rules of trust limits that nobody keeps, for controls
     * @param machines how providers' machines live, or null if they are there at once and never fail
     * @param job what one consumer has to do, or null
     * @param graceDays for which claims on a lock are still confirmed after its service has ended
     * @param members who founds, who joins, and when they are online
     * @param requiredProperties ids of properties that are inconclusive, instead of omitted, if the run never reaches them
     */
    public record Metered(
            long dealtMicros,
            NodeSelector strangers,
            long lockNanos,
            NodeSelector laptops,
            int awakeHours,
            @Nullable Absence absence,
            Set<MoneyRule> without,
            @Nullable Machines machines,
            @Nullable Job job,
            int graceDays,
            MembersSpec members,
            List<String> requiredProperties) {
        private static final NodeSelector NOBODY = new NodeSelector.Fraction(0);

        /** Of a scenario that says nothing of it. */
        public static final Metered USUAL = new Metered(
                20_000_000,
                NOBODY,
                TimeUnit.HOURS.toNanos(2),
                NOBODY,
                8,
                null,
                Collections.emptySet(),
                null,
                null,
                Grace.DAYS,
                MembersSpec.USUAL,
                List.of());

        public Metered {
            without = Collections.unmodifiableSet(new TreeSet<>(without));
            requiredProperties = List.copyOf(requiredProperties);
        }
    }

    /**
     * Consumers leave, and their machines run on.
     *
     * @param meters five nodes that sign in the consumer's place
     * @param afterNanos from when the machine serves until the consumer leaves
     * @param limitMicros up to what they may sign
     */
    public record Absence(NodeSelector meters, long afterNanos, long limitMicros) {}

    /**
     * Machines as real ones are; each is also gone when its computer crashes.
     *
     * @param bootNanos from when it is wanted until it serves
     * @param bootFailures share that never comes up
     * @param lifeNanos mean time until one breaks by itself; 0 for never
     */
    public record Machines(long bootNanos, double bootFailures, long lifeNanos) {}

    /**
     * Many tasks that one consumer has done, on as many machines at once as it wants and can have.
     *
     * @param consumer id of the node
     * @param workNanos that a task takes on a machine
     * @param machines most at once
     * @param checkpointNanos of work, after each of which its state is saved; 0 for never
     * @param savingNanos that this takes
     * @param spread by which a task's work differs from the mean at most, as a share of it
     */
    public record Job(
            String consumer,
            int tasks,
            long workNanos,
            int machines,
            long checkpointNanos,
            long savingNanos,
            double spread,
            JobRules rules,
            BadProviders badProviders) {}

    /**
     * A lock that begins at a time, whether the consumer can afford it or not.
     *
     * @param consumer id of the node
     * @param provider id of the node
     */
    public record Lock(long atNanos, String consumer, String provider, long amountMicros) {}

    /** How far a session goes. */
    public enum Reach {
        /** Funds are locked; no machine starts, so that the lock is closed without payment. */
        LOCK,
        /** The provider's machine runs, and the consumer ends the session. */
        ATTESTATION,
        /** A whole life: what was used is paid, and the rest of the lock is free again. */
        SETTLEMENT
    }

    /** How peers sign. */
    public enum Signing {
        /** By keyed hashes, which nobody in the simulation can forge. */
        SIMULATION,
        /** As live nodes do. */
        ED25519,
        /** As in the simulation, but nobody looks at signatures: the control of attacks that those stop. */
        UNVERIFIED
    }

    /**
     * Peers whose table of neighbours an adversary has filled.
     *
     * @param by nodes of the adversary; victims are left out
     */
    public record Eclipse(NodeSelector victims, NodeSelector by) {}

    /**
     * Nodes that do not keep to the protocol.
     *
     * @param protocol what they run; null if it is what everybody runs
     */
    public record Faulty(
            NodeSelector nodes,
            Behaviour behaviour,
            @Nullable SessionProtocol protocol) {}

    /** What the trace hashes of a message. */
    public enum Traced {
        /** Its bytes, which have to be made and signed for that. */
        BYTES,
        /** The values that they would be made from. */
        VALUES
    }

    /** What becomes of a message that the network loses. */
    public enum Delivery {
        /** It is lost. */
        ONCE,
        /** It is sent again until it has arrived, for a minute, as live nodes do. */
        REPEATED
    }

    @Override
    public String type() {
        return "sessions";
    }

    /** Whether there are sessions that no agent has to begin. */
    public boolean beginsByItself() {
        return arrivals.sessions() > 0 || !locks.isEmpty() || daily.perConsumer() > 0 || metered.job() != null;
    }

    /** Whether anything may read a chain below its head. The shipped transactions only append. */
    @API(status = API.Status.INTERNAL)
    public boolean readsOldBlocks() {
        return !faulty.isEmpty() || !protocol.changes().equals(ChangedTransactions.NONE);
    }

    /** Peers never fall silent. */
    @Override
    public boolean isEndless() {
        return true;
    }
}
