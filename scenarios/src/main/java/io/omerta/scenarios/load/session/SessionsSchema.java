package io.omerta.scenarios.load.session;

import io.omerta.protocol.session.Engine;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.SelectorSchema;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.session.wire.NetworkAttacker;
import io.omerta.sim.network.session.wire.Tampering;
import io.omerta.sim.network.workload.LedgerSpec;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.SessionsSpec.Faulty;
import io.omerta.sim.network.workload.SessionsSpec.Lock;
import io.omerta.sim.network.workload.SessionsSpec.Reach;
import io.omerta.sim.network.workload.SessionsSpec.Roles;
import io.omerta.sim.network.workload.SessionsSpec.Signing;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Declares the sessions workload. */
public final class SessionsSchema {

    private static final Key<NodeSelector> CONSUMERS =
            Key.withDefault("consumers", SelectorSchema.NODES, "all", "Nodes that start random sessions.");
    private static final Key<NodeSelector> PROVIDERS =
            Key.withDefault("providers", SelectorSchema.NODES, "all", "Nodes that provide VMs.");
    private static final Key<Long> PROVIDERS_KNOWN = Key.withDefault(
            "providers_known",
            new IntegerSchema(1, 200),
            "3",
            "Providers that each consumer deals with, beside those that a lock names.");
    private static final Key<List<NodeSelector>> COMMUNITIES = Key.withDefault(
            "communities",
            new ListSchema<>("groups of nodes", SelectorSchema.NODES, 0, 100),
            "[]",
            "Groups of nodes that know no member of another group. A node in no group may know any node.");
    private static final Key<Long> SHUFFLED = Key.withDefault(
            "shuffled_up_to",
            new IntegerSchema(0, NodePopulation.MOST_NODES),
            Integer.toString(Roles.SHUFFLED_MAX),
            "Up to this many candidates, providers are drawn by shuffling; above it, by"
                    + " constant-time sampling. The distribution is the same, but the trace differs.");
    private static final Key<Roles> ROLES = Key.withDefault(
            "roles",
            ObjectSchema.of(
                    "roles",
                    List.of(CONSUMERS, PROVIDERS, PROVIDERS_KNOWN, COMMUNITIES, SHUFFLED),
                    fields -> new Roles(
                            fields.get(CONSUMERS),
                            fields.get(PROVIDERS),
                            fields.get(PROVIDERS_KNOWN).intValue(),
                            fields.get(COMMUNITIES),
                            fields.get(SHUFFLED).intValue())),
            "{}",
            "The roles of nodes; a node may have all of them.");

    private static final Key<Long> BALANCE =
            Key.withDefault("balance", QuantitySchema.moneyAtLeast(0), "100 cr", "Initial balance of each node.");

    static final Key<Long> SESSIONS = Key.withDefault(
            "sessions",
            new IntegerSchema(0, 10_000_000),
            "0",
            "Number of sessions between random consumers and providers.");
    private static final Key<WorkloadSpec.Arrivals> LAW = Key.withDefault(
            "arrivals",
            ChoiceSchema.of(WorkloadSpec.Arrivals.class),
            "poisson",
            "Times between them: exponential (poisson), or all equal (periodic).");
    private static final Key<Long> INTERVAL = Key.withDefault(
            "interval",
            QuantitySchema.durationAtLeast(1),
            "1 s",
            "Mean time between generated sessions, network-wide.");
    static final Key<Long> AMOUNT = Key.withDefault(
            "amount", QuantitySchema.moneyAtLeast(1), "10 cr", "Amount locked for each generated session.");
    static final Key<Long> HOURLY_RATE =
            Key.withDefault("hourly_rate", QuantitySchema.moneyAtLeast(1), "1 cr", "Price of a VM per hour.");

    private static final Key<Long> AT =
            Key.required("at", QuantitySchema.durationAtLeast(0), "When the consumer asks for it.");
    private static final Key<String> CONSUMER =
            Key.required("consumer", TextSchema.reference(Names.Kind.NODE, "node_0"), "The node that locks its funds.");
    private static final Key<String> PROVIDER =
            Key.required("provider", TextSchema.reference(Names.Kind.NODE, "node_1"), "The provider.");
    private static final Key<Long> LOCK_AMOUNT = Key.required(
            "amount", QuantitySchema.moneyAtLeast(1), "Amount to lock, whether or not the consumer has it.");
    static final Key<List<Lock>> LOCKS = Key.withDefault(
            "locks",
            new ListSchema<>(
                    "locks",
                    ObjectSchema.of(
                                    "a lock",
                                    List.of(AT, CONSUMER, PROVIDER, LOCK_AMOUNT),
                                    fields -> new Lock(
                                            fields.get(AT),
                                            fields.get(CONSUMER),
                                            fields.get(PROVIDER),
                                            fields.get(LOCK_AMOUNT)))
                            .checking(SessionsSchema::checkParties),
                    0,
                    100_000),
            "[]",
            "Sessions that begin at given times between given nodes.");

    static final Key<Reach> REACH = Key.withDefault(
            "until",
            ChoiceSchema.of(Reach.class),
            "settlement",
            "The last stage of a session: the lock, which is then closed without payment, or the settlement. With attestation, progress asks only for the end of service.");
    static final Key<Long> SESSION_DURATION = Key.withDefault(
            "session_duration", QuantitySchema.durationAtLeast(1), "10 min", "How long a consumer uses a VM.");
    private static final Key<Signing> SIGNER = Key.withDefault(
            "signer",
            ChoiceSchema.of(Signing.class),
            "simulation",
            "How peers sign: by keyed hashes that nobody in the simulation can forge, or with ed25519 as live nodes do."
                    + " Unverified is a control: signatures are not checked.");
    private static final Key<ProtocolChanges.Changed> CHANGES = Key.optional(
            "changes",
            ProtocolChanges.SCHEMA,
            "none",
            "Text replacements in the protocol files, for example to remove a rule. Every node"
                    + " runs the changed files.");

    private static final Key<NodeSelector> FAULTY_NODES = Key.required("nodes", SelectorSchema.NODES, "Which nodes.");
    private static final Key<Behaviour> BEHAVIOUR = Key.withDefault(
            "behaviour",
            ChoiceSchema.of(Behaviour.class),
            "as-written",
            "How they deviate from the protocol; as-written only follows their own protocol files.");
    private static final Key<ProtocolChanges.Changed> FAULTY_CHANGES = Key.optional(
            "changes",
            ProtocolChanges.SCHEMA,
            "the same protocol files as other nodes",
            "Text replacements in the built-in protocol files that these nodes run.");

    /** Nodes as written; what they run depends on the parameters of the scenario. */
    private record FaultyNodes(NodeSelector nodes, Behaviour behaviour, ProtocolChanges.@Nullable Changed changed) {}

    private static final Key<List<FaultyNodes>> FAULTY = Key.withDefault(
            "faulty",
            new ListSchema<>(
                    "groups of nodes",
                    ObjectSchema.of(
                            "faulty nodes",
                            List.of(FAULTY_NODES, BEHAVIOUR, FAULTY_CHANGES),
                            fields -> new FaultyNodes(
                                    fields.get(FAULTY_NODES), fields.get(BEHAVIOUR), fields.find(FAULTY_CHANGES))),
                    0,
                    100),
            "[]",
            "Byzantine nodes; properties do not judge them. The first group that has a node" + " counts.");
    private static final Key<Long> CHECK_ONE_IN = Key.withDefault(
            "check_one_in",
            new IntegerSchema(1, 1_000_000),
            "1",
            "One in this many sessions is checked against the invariants of the protocol files, which verify many"
                    + " signatures; the session's id decides. The other properties are checked in every session.");

    private static final Key<Engine> ENGINE = Key.withDefault(
            "engine",
            ChoiceSchema.of(Engine.class),
            "fast",
            "How sessions are run; the trace is the same with each. fast: cached results, and messages as objects; one session in 128 (in a large run, 1,024) is"
                    + " compared with the reference. reference: no caches, and every message is read from its bytes. compared: both, for every step and message.");

    private static final Key<SessionsSpec.Traced> TRACE = Key.withDefault(
            "trace",
            ChoiceSchema.of(SessionsSpec.Traced.class),
            "bytes",
            "What the trace hashes of a message: its encoded and signed bytes, or its values, which is faster."
                    + " Only the trace hash differs.");
    private static final Key<List<Tampering>> WAYS = Key.required(
            "ways",
            new ListSchema<>("ways", ChoiceSchema.of(Tampering.class), 1, 100),
            "How captured messages are resent: unchanged (replay), to other nodes (redirect), with a new"
                    + " number (renumber), in another session (transplant), with a flipped bit (alter), shortened"
                    + " (truncate) or with extra bytes (extend). noise sends random bytes. Listing one twice"
                    + " doubles its weight.");
    private static final Key<Double> SHARE = Key.withDefault(
            "share", ProbabilitySchema.share(), "0.2", "Share of messages that also get a tampered copy.");
    private static final Key<NetworkAttacker.Plan> WIRE = Key.optional(
            "wire",
            ObjectSchema.of(
                    "a network attacker",
                    List.of(WAYS, SHARE),
                    fields -> new NetworkAttacker.Plan(fields.get(WAYS), fields.get(SHARE))),
            "nobody",
            "A network attacker without a node or key. It reads all traffic and sends tampered messages with"
                    + " spoofed senders.");

    private static final Key<Boolean> OPENINGS_GIVE_WAY = Key.withDefault(
            "openings_give_way",
            new BooleanSchema(),
            "true",
            "Whether a node at its session limit evicts a merely opened session to accept a new one."
                    + " False is a control: then it refuses the new one.");

    private static final Key<NodeSelector> VICTIMS =
            Key.required("victims", SelectorSchema.NODES, "The eclipsed peers.");
    private static final Key<NodeSelector> BY =
            Key.required("by", SelectorSchema.NODES, "Their only neighbours; victims are excluded.");
    private static final Key<SessionsSpec.Eclipse> ECLIPSE = Key.optional(
            "eclipse",
            ObjectSchema.of(
                    "an eclipse",
                    List.of(VICTIMS, BY),
                    fields -> new SessionsSpec.Eclipse(fields.get(VICTIMS), fields.get(BY))),
            "nobody",
            "An eclipse attack, which replaces the victims' overlay links. Configure the attackers' behaviour separately.");

    private static final Key<SessionsSpec.Delivery> DELIVERY = Key.withDefault(
            "delivery",
            ChoiceSchema.of(SessionsSpec.Delivery.class),
            "repeated",
            "Whether a message is sent once, or retransmitted for up to a minute as on live nodes (repeated).");
    static final Key<Double> PER_DAY = Key.withDefault(
            "per_day",
            new NumberSchema(new Range(0, true, 100, true)),
            "0",
            "Sessions that each consumer begins on a day, on average: drawn at midnight, and settled by the next. For"
                    + " runs of months and years.");
    private static final Key<Long> DAYS =
            Key.withDefault("days", new IntegerSchema(1, 36_500), "30", "Number of days with such sessions.");

    static final UnionSchema.Kind<SessionsSpec> KIND = new UnionSchema.Kind<>(
            "sessions",
            "Sessions of the protocol: the state machines that a live node runs. Properties are checked after every event.",
            ObjectSchema.of(
                            "sessions",
                            List.of(
                                    MeteredSchema.VERSION,
                                    ROLES,
                                    BALANCE,
                                    SESSIONS,
                                    LAW,
                                    INTERVAL,
                                    AMOUNT,
                                    HOURLY_RATE,
                                    LOCKS,
                                    REACH,
                                    SESSION_DURATION,
                                    SIGNER,
                                    ProtocolParameters.KEY,
                                    CHANGES,
                                    FAULTY,
                                    CHECK_ONE_IN,
                                    ENGINE,
                                    TRACE,
                                    WIRE,
                                    OPENINGS_GIVE_WAY,
                                    ECLIPSE,
                                    DELIVERY,
                                    PER_DAY,
                                    DAYS,
                                    MeteredSchema.METERED,
                                    LedgerSchema.LEDGER),
                            SessionsSchema::bind)
                    .checking(SessionsSchema::checkSteward)
                    .checking(OverriddenSettings::check));

    private SessionsSchema() {}

    private static void checkParties(Fields fields) {
        String consumer = fields.find(CONSUMER);
        if (consumer != null && consumer.equals(fields.find(PROVIDER))) {
            fields.problem(PROVIDER, "a consumer cannot be its own provider", "");
        }
    }

    private static void checkSteward(Fields fields) {
        List<FaultyNodes> faulty = Objects.requireNonNullElse(fields.find(FAULTY), List.of());
        LedgerSpec ledger = Objects.requireNonNullElse(fields.find(LedgerSchema.LEDGER), LedgerSpec.USUAL);
        int nodes = fields.reading().names().nodes();
        boolean areAllFaulty = faulty.stream()
                .map(FaultyNodes::nodes)
                .anyMatch(some -> some instanceof NodeSelector.All
                        || (some instanceof NodeSelector.Fraction part && part.of(nodes) == nodes)
                        || (some instanceof NodeSelector.Count first && first.count() == nodes)
                        || (some instanceof NodeSelector.Ids named
                                && named.ids().stream().distinct().count() == nodes));
        if (nodes > 0 && areAllFaulty && ledger.steward() == null) {
            fields.problem(
                    FAULTY, "all nodes are faulty, so none is the steward", "name one in workload.ledger.steward");
        }
    }

    /** How many transactions, from 00 on, nodes take part in. */
    private static int transactions(Reach reach) {
        return switch (reach) {
            case LOCK -> 1;
            case ATTESTATION -> 2;
            case SETTLEMENT -> ProtocolChanges.TRANSACTIONS.size();
        };
    }

    private static SessionsSpec bind(Fields fields) {

        Reach reach = fields.get(REACH);
        Map<String, ProtocolParameters.Given> given = ProtocolParameters.given(fields);

        SessionProtocol protocol = ProtocolParameters.compile(fields.find(CHANGES), given, transactions(reach));
        List<Faulty> faulty = new ArrayList<>();
        for (FaultyNodes each : fields.get(FAULTY)) {
            ProtocolChanges.Changed changed = each.changed();
            faulty.add(new Faulty(
                    each.nodes(),
                    each.behaviour(),
                    changed == null ? null : ProtocolParameters.compile(changed, given, transactions(reach))));
        }
        AgentNames.define(protocol, fields.reading().names(), fields.span());
        NetworkAttacker.Plan wire = fields.find(WIRE);
        return new SessionsSpec(
                fields.get(ROLES),
                fields.get(BALANCE),
                new SessionsSpec.Arrivals(
                        fields.get(SESSIONS).intValue(),
                        fields.get(LAW),
                        fields.get(INTERVAL),
                        fields.get(AMOUNT),
                        fields.get(HOURLY_RATE)),
                fields.get(LOCKS),
                reach,
                fields.get(SESSION_DURATION),
                fields.get(SIGNER),
                protocol,
                faulty,
                fields.get(CHECK_ONE_IN).intValue(),
                fields.get(ENGINE),
                fields.get(TRACE),
                wire == null ? NetworkAttacker.Plan.NONE : wire,
                fields.get(OPENINGS_GIVE_WAY),
                fields.find(ECLIPSE),
                fields.get(DELIVERY),
                new SessionsSpec.Daily(fields.get(PER_DAY), fields.get(DAYS).intValue()),
                fields.get(MeteredSchema.METERED),
                Objects.requireNonNullElse(fields.find(LedgerSchema.LEDGER), LedgerSpec.USUAL)
                        .with(RulesSchema.given(fields)));
    }
}
