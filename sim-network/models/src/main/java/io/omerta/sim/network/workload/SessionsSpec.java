package io.omerta.sim.network.workload;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.session.Engine;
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
 * @param accounts what everybody has when the run begins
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
 * @param knowledge where nodes learn of each other
 * @param wire what somebody does who has the network
 * @param openingsGiveWay whether full nodes forget a session that was only opened to take a new one; not to is a control
 * @param eclipse whose neighbours are all an adversary's, or null
 * @param delivery what becomes of a message that the network loses
 * @param daily sessions that are drawn day by day
 * @param metered what sessions of versions 2 and 3 have beside that
 * @param ledger of protocol v3; null in the other versions
 */
@API(status = API.Status.STABLE)
public record SessionsSpec(
        Roles roles,
        Accounts accounts,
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
        Knowledge knowledge,
        NetworkAttacker.Plan wire,
        boolean openingsGiveWay,
        @Nullable Eclipse eclipse,
        Delivery delivery,
        Daily daily,
        Metered metered,
        @API(status = API.Status.INTERNAL) @Nullable LedgerSpec ledger)
        implements WorkloadSpec {
    @API(status = API.Status.INTERNAL)
    public SessionsSpec {
        locks = List.copyOf(locks);
        faulty = List.copyOf(faulty);
        if ((protocol.version() == 3) != (ledger != null)) {
            throw new IllegalArgumentException("protocol v3, and no other, needs the settings of its ledger");
        }
    }

    @Override
    public boolean hasRecoveryPhase() {
        return true;
    }

    /** Of protocol v1 or v2. */
    public SessionsSpec(
            Roles roles,
            Accounts accounts,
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
            Knowledge knowledge,
            NetworkAttacker.Plan wire,
            boolean openingsGiveWay,
            @Nullable Eclipse eclipse,
            Delivery delivery,
            Daily daily,
            Metered metered) {
        this(
                roles,
                accounts,
                arrivals,
                locks,
                reach,
                sessionNanos,
                signing,
                protocol,
                faulty,
                checkedOneIn,
                engine,
                trace,
                knowledge,
                wire,
                openingsGiveWay,
                eclipse,
                delivery,
                daily,
                metered,
                null);
    }

    /** With the engine, the trace and the metering of a scenario that names none. */
    public SessionsSpec(
            Roles roles,
            Accounts accounts,
            Arrivals arrivals,
            List<Lock> locks,
            Reach reach,
            long sessionNanos,
            Signing signing,
            SessionProtocol protocol,
            List<Faulty> faulty,
            int checkedOneIn,
            Knowledge knowledge,
            NetworkAttacker.Plan wire,
            boolean openingsGiveWay,
            @Nullable Eclipse eclipse,
            Delivery delivery,
            Daily daily) {
        this(
                roles,
                accounts,
                arrivals,
                locks,
                reach,
                sessionNanos,
                signing,
                protocol,
                faulty,
                checkedOneIn,
                Engine.FAST,
                Traced.BYTES,
                knowledge,
                wire,
                openingsGiveWay,
                eclipse,
                delivery,
                daily,
                Metered.USUAL);
    }

    /** The same with other transactions. */
    public SessionsSpec with(SessionProtocol other) {
        return new SessionsSpec(
                roles,
                accounts,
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
                knowledge,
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
     *
     * @param acquaintances witnesses that each provider has recorded on its chain, among whom its cabals are drawn
     * @param providersKnown providers that each consumer has recorded, and deals with
     * @param communities groups of nodes that have recorded nobody of another group; a node in none knows people in all
     * @param shuffledMax among up to so many candidates, acquaintances are drawn by shuffling all
     */
    public record Roles(
            NodeSelector consumers,
            NodeSelector providers,
            NodeSelector witnesses,
            int acquaintances,
            int providersKnown,
            List<NodeSelector> communities,
            int shuffledMax) {
        /** Of a scenario that does not say it. */
        public static final int SHUFFLED_MAX = 100_000;

        public Roles {
            communities = List.copyOf(communities);
        }

        /** Shuffled up to {@link #SHUFFLED_MAX}. */
        public Roles(
                NodeSelector consumers,
                NodeSelector providers,
                NodeSelector witnesses,
                int acquaintances,
                int providersKnown,
                List<NodeSelector> communities) {
            this(consumers, providers, witnesses, acquaintances, providersKnown, communities, SHUFFLED_MAX);
        }
    }

    /**
     * What everybody has when the run begins.
     *
     * @param balanceMicros micro-credits
     * @param ageNanos since a node's chain began; by then it had met those whom it knows
     */
    public record Accounts(long balanceMicros, long ageNanos) {}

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
     * @param compared whether the daily model of the economy lives through the same sessions
     */
    public record Daily(double perConsumer, int days, boolean compared) {}

    /**
     * Of version 2, where a machine is paid for by the second.
     *
     * @param dealtMicros what peers have dealt before with each that they know; for so much they believe it
     * @param strangers consumers whom nobody has dealt with
     * @param lockNanos from its start until a lock's provider serves no longer
     * @param laptops nodes that sleep
     * @param awakeHours of a day, from an hour that each laptop has for itself
     * @param companions of how many believed neighbours a peer must hear to be awake
     * @param absence what consumers leave to others, or null if they stay
     * @param fromNanos when version 2 begins: sessions that begin before are held by version 1, and end by it
     * @param without rules of money that nobody keeps, for controls
     * @param machines how providers' machines live, or null if they are there at once and never fail
     * @param job what one consumer has to do, or null
     * @param graceDays for which claims on a lock are still confirmed after its service has ended
     * @param members who founds, who joins, and when they are online
     * @param requiredProperties ids of properties that are inconclusive, instead of omitted, if the run never reaches them
     * @param gossip what nodes gossip
     */
    public record Metered(
            long dealtMicros,
            NodeSelector strangers,
            long lockNanos,
            NodeSelector laptops,
            int awakeHours,
            int companions,
            @Nullable Absence absence,
            long fromNanos,
            Set<MoneyRule> without,
            @Nullable Machines machines,
            @Nullable Job job,
            int graceDays,
            MembersSpec members,
            List<String> requiredProperties,
            NodeGossip gossip) {
        private static final NodeSelector NOBODY = new NodeSelector.Fraction(0);

        /** Of a scenario that says nothing of it. */
        public static final Metered USUAL = new Metered(
                20_000_000,
                NOBODY,
                TimeUnit.HOURS.toNanos(2),
                NOBODY,
                8,
                3,
                null,
                0,
                Collections.emptySet(),
                null,
                null);

        public Metered {
            without = Collections.unmodifiableSet(new TreeSet<>(without));
            requiredProperties = List.copyOf(requiredProperties);
        }

        /** With the default gossip. */
        public Metered(
                long dealtMicros,
                NodeSelector strangers,
                long lockNanos,
                NodeSelector laptops,
                int awakeHours,
                int companions,
                @Nullable Absence absence,
                long fromNanos,
                Set<MoneyRule> without,
                @Nullable Machines machines,
                @Nullable Job job,
                int graceDays,
                MembersSpec members,
                List<String> requiredProperties) {
            this(
                    dealtMicros,
                    strangers,
                    lockNanos,
                    laptops,
                    awakeHours,
                    companions,
                    absence,
                    fromNanos,
                    without,
                    machines,
                    job,
                    graceDays,
                    members,
                    requiredProperties,
                    NodeGossip.STATEMENTS);
        }

        /** With the default grace period, members and properties. */
        public Metered(
                long dealtMicros,
                NodeSelector strangers,
                long lockNanos,
                NodeSelector laptops,
                int awakeHours,
                int companions,
                @Nullable Absence absence,
                long fromNanos,
                Set<MoneyRule> without,
                @Nullable Machines machines,
                @Nullable Job job) {
            this(
                    dealtMicros,
                    strangers,
                    lockNanos,
                    laptops,
                    awakeHours,
                    companions,
                    absence,
                    fromNanos,
                    without,
                    machines,
                    job,
                    MoneyTerms.GRACE_DAYS,
                    MembersSpec.USUAL,
                    List.of(),
                    NodeGossip.STATEMENTS);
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
            BadProviders badProviders) {
        /** Equal tasks on good providers. */
        public Job(String consumer, int tasks, long workNanos, int machines, long checkpointNanos, long savingNanos) {
            this(
                    consumer,
                    tasks,
                    workNanos,
                    machines,
                    checkpointNanos,
                    savingNanos,
                    0,
                    JobRules.DEFAULT,
                    BadProviders.NONE);
        }
    }

    /**
     * A lock that begins at a time, whether the consumer can afford it or not.
     *
     * @param consumer id of the node
     * @param provider id of the node
     */
    public record Lock(long atNanos, String consumer, String provider, long amountMicros) {}

    /** How far a session goes. */
    public enum Reach {
        /** Funds are locked; no session begins, so that the lock expires and is released. */
        LOCK,
        /** The provider's machine runs, the consumer ends the session, the cabal attests it; nothing is paid. */
        ATTESTATION,
        /** A whole life: what was attested is paid, and what is left of the escrow goes back. */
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

    /** Where nodes learn of each other. */
    public enum Knowledge {
        /** The scenario tells them once, before the run; they run their sessions and nothing else. */
        GIVEN,
        /**
         * Everybody knows the chains of all as they are now, as if gossip took no time; money that was earned can be spent, and
         * trust is what settled sessions earn.
         */
        CURRENT,
        /** From what they take part in: whole peers without neighbours. */
        OWN,
        /** By gossip with their neighbours in the overlay, and from chains, like live nodes. */
        GOSSIP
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
     * @param inventedSessions settled sessions that never were, which each of them has written on its chain as a provider
     */
    public record Faulty(
            NodeSelector nodes, Behaviour behaviour, @Nullable SessionProtocol protocol, int inventedSessions) {
        /** Who invent no sessions. */
        public Faulty(NodeSelector nodes, Behaviour behaviour, @Nullable SessionProtocol protocol) {
            this(nodes, behaviour, protocol, 0);
        }
    }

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

    /** The version of the protocol: 1, 2 or 3. */
    public int version() {
        return protocol.version();
    }

    /** Whether VMs are paid by the second, as in versions 2 and 3 of the protocol. */
    public boolean isMetered() {
        return version() >= 2;
    }

    /** Whether nodes run the transactions of a version: that of the protocol, and the first until the second begins. */
    public boolean runsVersion(int version) {
        return version == version() || (version == 1 && metered.fromNanos() > 0);
    }

    /** Whether anything may read a chain below its head. The shipped transactions of protocol v2 only append. */
    @API(status = API.Status.INTERNAL)
    public boolean readsOldBlocks() {
        return runsVersion(1)
                || metered.gossip() != NodeGossip.STATEMENTS
                || knowledge == Knowledge.CURRENT
                || daily.compared()
                || !faulty.isEmpty()
                || !protocol.changes().filesOfVersion(2).isEmpty()
                || !protocol.changes().filesOfVersion(3).isEmpty();
    }

    /** Whether nodes start with the chain heads of the members that they have met. */
    public boolean startsWithHeads() {
        return runsVersion(1) || metered.gossip() == NodeGossip.LEGACY;
    }

    /** Whether nodes are whole peers, who never fall silent. */
    public boolean isOfWholePeers() {
        return isMetered() || knowledge == Knowledge.OWN || knowledge == Knowledge.GOSSIP;
    }

    /** Witnesses watch over a session until it is settled, whole peers never fall silent, and a job looks for machines until it is done. */
    @Override
    public boolean isEndless() {
        return reach == Reach.ATTESTATION || isOfWholePeers() || metered.job() != null;
    }

    @Override
    public boolean endsInSilence() {
        return true;
    }
}
