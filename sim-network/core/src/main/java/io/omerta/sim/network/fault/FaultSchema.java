package io.omerta.sim.network.fault;

import io.omerta.sim.network.fault.Fault.InFlight;
import io.omerta.sim.network.fault.Fault.PartitionShape;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Declares the built-in faults, and the keys that a plug-in's fault shares with them. */
@API(status = API.Status.STABLE)
public final class FaultSchema implements FaultKinds {
    /** The start of a fault, in nanoseconds from the start of the run. */
    public static final Key<Long> AT =
            Key.required("at", QuantitySchema.durationAtLeast(0), "When it begins, from the start of the run.");

    /** The length of a fault in nanoseconds, or {@link Fault#FOREVER}. */
    public static final Key<Long> DURATION = Key.withDefault(
            "duration",
            QuantitySchema.durationOrForever(),
            "forever",
            "How long it lasts; by default until the run ends.");

    /** The nodes that a fault affects. */
    public static final Key<NodeSelector> NODES = Key.required(
            "nodes",
            SelectorSchema.NODES,
            "The affected nodes: all, a list of node ids and ranges such as node_3..node_9, or {region: ...}, {connection: ...},"
                    + " {fraction: ...}, {count: ...}.");

    static final Key<InFlight> IN_FLIGHT = Key.withDefault(
            "in_flight",
            ChoiceSchema.of(InFlight.class),
            "deliver",
            "What happens to messages in flight when it begins. With queues, deliver covers only those that have left their sender.");
    private static final Key<Double> PROBABILITY =
            Key.required("probability", ProbabilitySchema.probability(), "Probability that a message is affected.");

    private static final Key<PartitionShape> SHAPE = Key.withDefault(
            "shape",
            ChoiceSchema.of(PartitionShape.class),
            "symmetric",
            "Which traffic is blocked. symmetric: all between groups. one-way: from a group to any later"
                    + " one. bridge: all between groups, except with the last. ring: all except between"
                    + " neighbouring groups.");
    private static final Key<List<NodeSelector>> GROUPS = Key.required(
            "groups",
            new ListSchema<>("groups of nodes", SelectorSchema.GROUP, 2, 1000),
            "The groups; nodes in none reach and are reached by everyone. The word others takes every node that no"
                    + " earlier group holds.");
    private static final Key<Long> FLAP_PERIOD = Key.withDefault(
            "flap_period",
            QuantitySchema.durationAtLeast(0),
            "0 s",
            "Flapping period: the partition is in force for half of it and healed for the other half. 0"
                    + " s disables flapping.");
    static final Key<Boolean> LOSE_DURABLE_STATE =
            Key.withDefault("lose_durable_state", new BooleanSchema(), "false", "Whether the disk is lost too.");
    private static final Key<Long> PROCESSING_DELAY = Key.required(
            "processing_delay", QuantitySchema.durationAtLeast(1), "Delay added to every message that the node sends.");
    private static final Key<Long> OFFSET =
            Key.withDefault("offset", QuantitySchema.signedDuration(), "0 s", "Initial clock offset; may be negative.");
    private static final Key<Double> DRIFT = Key.withDefault(
            "drift_ppm",
            new NumberSchema(new Range(-1e6, false, 1e6, true)),
            "0",
            "Rate error in parts per million; positive runs fast.");
    private static final Key<Double> ENTER = Key.required(
            "enter", ProbabilitySchema.probability(), "Probability of going from the good to the bad state.");
    private static final Key<Double> LEAVE = Key.required(
            "leave", ProbabilitySchema.probability(), "Probability of going from the bad to the good state.");
    private static final Key<Double> BAD_PROBABILITY =
            Key.required("probability", ProbabilitySchema.probability(), "Loss probability in the bad state.");
    private static final Key<Fault.Burst> BURST = Key.optional(
            "burst",
            ObjectSchema.of(
                    "a burst",
                    List.of(ENTER, LEAVE, BAD_PROBABILITY),
                    fields -> new Fault.Burst(fields.get(ENTER), fields.get(LEAVE), fields.get(BAD_PROBABILITY))),
            "losses are independent",
            "Gilbert-Elliott bursts, advanced once for each message of a node.");
    private static final Key<Long> MAX_DELAY = Key.required(
            "max_delay", QuantitySchema.durationAtLeast(1), "The extra delay is uniform between 0 and this.");
    private static final Key<Double> FACTOR = Key.required(
            "factor",
            new ProbabilitySchema("a fraction", new Range(0, false, 1, true)),
            "Fraction of their rate at which links run; overlapping throttles multiply.");

    private static final List<Kind<? extends Fault>> KINDS = List.of(
            new Kind<>(
                    "partition",
                    "Groups of nodes cannot reach each other.",
                    ObjectSchema.<Fault>of(
                                    "a partition",
                                    List.of(AT, DURATION, SHAPE, GROUPS, FLAP_PERIOD, IN_FLIGHT),
                                    fields -> new Fault.Partition(
                                            fields.get(AT),
                                            fields.get(DURATION),
                                            fields.get(SHAPE),
                                            fields.get(GROUPS),
                                            fields.get(FLAP_PERIOD),
                                            fields.get(IN_FLIGHT)))
                            .checking(FaultSchema::checkGroups)),
            kind(
                    "crash",
                    "Nodes stop, lose their volatile state, and restart from their durable state at the end.",
                    List.of(LOSE_DURABLE_STATE, IN_FLIGHT),
                    fields -> new Fault.Crash(
                            fields.get(AT),
                            fields.get(DURATION),
                            fields.get(NODES),
                            fields.get(LOSE_DURABLE_STATE),
                            fields.get(IN_FLIGHT))),
            kind(
                    "pause",
                    "Nodes freeze. Their events are queued in order until they resume.",
                    List.of(),
                    fields -> new Fault.Pause(fields.get(AT), fields.get(DURATION), fields.get(NODES))),
            kind(
                    "slow",
                    "Nodes send every message late.",
                    List.of(PROCESSING_DELAY),
                    fields -> new Fault.Slow(
                            fields.get(AT), fields.get(DURATION), fields.get(NODES), fields.get(PROCESSING_DELAY))),
            kind(
                    "clock",
                    "Node clocks have an offset or drift.",
                    List.of(OFFSET, DRIFT),
                    fields -> new Fault.Clock(
                            fields.get(AT),
                            fields.get(DURATION),
                            fields.get(NODES),
                            fields.get(OFFSET),
                            fields.get(DRIFT))),
            kind(
                    "loss",
                    "Messages from or to nodes are lost.",
                    List.of(PROBABILITY, BURST),
                    fields -> new Fault.Loss(
                            fields.get(AT),
                            fields.get(DURATION),
                            fields.get(NODES),
                            fields.get(PROBABILITY),
                            fields.find(BURST))),
            kind(
                    "duplicate",
                    "Messages from or to nodes arrive twice.",
                    List.of(PROBABILITY),
                    fields -> new Fault.Duplicate(
                            fields.get(AT), fields.get(DURATION), fields.get(NODES), fields.get(PROBABILITY))),
            kind(
                    "reorder",
                    "Messages from or to nodes are held back, so that later ones overtake them.",
                    List.of(PROBABILITY, MAX_DELAY),
                    fields -> new Fault.Reorder(
                            fields.get(AT),
                            fields.get(DURATION),
                            fields.get(NODES),
                            fields.get(PROBABILITY),
                            fields.get(MAX_DELAY))),
            kind(
                    "corrupt",
                    "Messages from or to nodes arrive damaged and are discarded.",
                    List.of(PROBABILITY),
                    fields -> new Fault.Corrupt(
                            fields.get(AT), fields.get(DURATION), fields.get(NODES), fields.get(PROBABILITY))),
            kind(
                    "throttle",
                    "Links of nodes run at a fraction of their rate.",
                    List.of(FACTOR),
                    fields -> new Fault.Throttle(
                            fields.get(AT), fields.get(DURATION), fields.get(NODES), fields.get(FACTOR))),
            kind(
                    "clog",
                    "Messages to nodes are held and arrive in order when it ends.",
                    List.of(),
                    fields -> new Fault.Clog(fields.get(AT), fields.get(DURATION), fields.get(NODES))));

    @Override
    public List<Kind<? extends Fault>> kinds() {
        return KINDS;
    }

    /** Declares a fault type that has {@link #AT}, {@link #DURATION} and {@link #NODES} before its own keys. */
    public static Kind<Fault> kind(String name, String prose, List<Key<?>> keys, Function<Fields, Fault> binder) {
        List<Key<?>> all = Stream.concat(Stream.<Key<?>>of(AT, DURATION, NODES), keys.stream())
                .toList();
        return new Kind<>(name, prose, ObjectSchema.of("a fault", all, binder));
    }

    private static void checkGroups(Fields fields) {
        List<NodeSelector> groups = fields.find(GROUPS);
        if (groups == null) {
            return;
        }
        Set<String> seen = new LinkedHashSet<>();
        for (NodeSelector group : groups) {
            if (group instanceof NodeSelector.Ids ids) {
                ids.ids().stream()
                        .filter(id -> !seen.add(id))
                        .findFirst()
                        .ifPresent(id -> fields.problem(GROUPS, "node \"" + id + "\" is named twice in groups", ""));
            }
        }
        if (groups.stream().filter(NodeSelector.Others.class::isInstance).count() > 1) {
            fields.problem(GROUPS, "only one group can be the others", "");
        } else if (groups.subList(0, groups.size() - 1).stream()
                .anyMatch(group -> group instanceof NodeSelector.Others || group instanceof NodeSelector.All)) {
            fields.problem(GROUPS, "no node is left for a group after others or all", "make that the last group");
        }
    }
}
