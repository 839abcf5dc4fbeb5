package io.omerta.sim.network.client;

import io.omerta.sim.history.Checker;
import io.omerta.sim.history.HistoryTable;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.client.ClientsSpec.Planned;
import io.omerta.sim.network.client.StandardService.Type;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** Declares a workload's key {@code clients}. */
@API(status = API.Status.STABLE)
public final class ClientsSchema {
    private static final long KEYS_DEFAULT = 3;

    /** The key {@code type}, also for a model that records its own history. */
    public static final Key<Type> TYPE = Key.required(
            "type", ChoiceSchema.of(Type.class), "The service. It decides the operations and the property to check.");

    /** The key {@code check_steps}, likewise. */
    public static final Key<Long> CHECK_STEPS = Key.withDefault(
            "check_steps",
            new IntegerSchema(0, 1_000_000_000),
            Long.toString(Checker.STEPS_DEFAULT),
            "Limits the checker's search for each key, in addition to 20 steps for each operation. Beyond it the verdict is inconclusive.");

    private static final Key<Long> COUNT = Key.withDefault(
            "count",
            new IntegerSchema(1, 10_000),
            "3",
            "The last so many of network.nodes are clients, the others servers.");
    private static final Key<Long> UNTIL = Key.optional(
            "until",
            QuantitySchema.durationAtLeast(1),
            "required, unless operations are listed",
            "Clients call operations until then. The run ends after the last phase, and needs no duration.");
    private static final Key<Long> INTERVAL = Key.withDefault(
            "interval",
            QuantitySchema.durationAtLeast(VirtualTime.MICROSECOND),
            "100 ms",
            "A client's mean pause before each operation, exponentially distributed.");
    private static final Key<Long> TIMEOUT = Key.withDefault(
            "timeout",
            QuantitySchema.durationAtLeast(VirtualTime.MICROSECOND),
            "1 s",
            "How long a client waits for a reply. Then the outcome is unknown, and it goes on.");
    private static final Key<Long> KEYS = Key.withDefault(
            "keys", new IntegerSchema(1, 1_000_000), Long.toString(KEYS_DEFAULT), "For key-value: the number of keys.");
    private static final Key<Boolean> CAS = Key.withDefault(
            "cas", new BooleanSchema(), "false", "For register and key-value: also call compare-and-set.");
    private static final Key<Boolean> DECREMENTS =
            Key.withDefault("decrements", new BooleanSchema(), "false", "For counter: also add negative numbers.");
    private static final Key<Long> SETTLE = Key.withDefault(
            "settle",
            QuantitySchema.durationAtLeast(0),
            "2 s",
            "Time for the service to recover and for replicas to catch up, from the end of the last operation and fault to the final reads.");

    /** The key {@code final_reads}, which the minimiser writes. */
    @API(status = API.Status.INTERNAL)
    public static final Key<Boolean> FINAL_READS = Key.withDefault(
            "final_reads",
            new BooleanSchema(),
            "true",
            "Whether the run has a last phase: a read of each key at each server, and the check of progress.");

    public static final SchemaNode<ClientsSpec> SCHEMA = ObjectSchema.of(
            "clients",
            List.of(
                    TYPE,
                    COUNT,
                    UNTIL,
                    INTERVAL,
                    TIMEOUT,
                    KEYS,
                    CAS,
                    DECREMENTS,
                    SETTLE,
                    FINAL_READS,
                    CHECK_STEPS,
                    ListedOperations.KEY),
            ClientsSchema::bind);

    /** The key of a plug-in's workload. */
    public static final Key<ClientsSpec> KEY =
            Key.required("clients", SCHEMA, "Ready-made clients that send requests to the servers.");

    private ClientsSchema() {}

    /**
     * The keys under {@code clients}, with their values as YAML, that list the operations of a run. With them, the run is the same up to
     * its last operation.
     */
    public static Map<String, String> listing(ClientsSpec spec, List<HistoryTable.Row> history) {
        // Where every read must be up to date, a final one is like any other, and a failure need not keep it.
        return listing(history, !spec.service().isEventuallyConsistent());
    }

    /** @param listsFinal whether the last phase is replaced by its operations; then progress is not checked */
    @API(status = API.Status.INTERNAL)
    public static Map<String, String> listing(List<HistoryTable.Row> history, boolean listsFinal) {
        Map<String, String> keys = new LinkedHashMap<>();
        keys.put(
                ListedOperations.KEY.name(),
                history.stream()
                        .filter(row -> listsFinal || !row.isFinal())
                        .map(ListedOperations::yaml)
                        .collect(Collectors.joining(", ", "[", "]")));
        if (listsFinal) {
            keys.put(FINAL_READS.name(), "false");
        }
        return keys;
    }

    private static ClientsSpec bind(Fields fields) {
        Type type = fields.get(TYPE);
        onlyFor(fields, KEYS, KEYS_DEFAULT, Type.KEY_VALUE);
        onlyFor(fields, CAS, false, Type.REGISTER, Type.KEY_VALUE);
        onlyFor(fields, DECREMENTS, false, Type.COUNTER);
        int count = fields.get(COUNT).intValue();
        int nodes = fields.reading().names().nodes();
        List<Planned> listed = null;
        if (nodes >= 0 && count >= nodes) {
            fields.problem(
                    COUNT,
                    "with " + count + " clients, none of the " + nodes + " nodes is a server",
                    "network.nodes counts servers and clients; for three servers, set it to " + (count + 3));
        } else {
            listed = ListedOperations.read(
                    fields, nodes - count, count, ChoiceSchema.word(type), type.checker(), type == Type.KEY_VALUE);
        }
        if (!fields.isGiven(UNTIL) && !fields.isGiven(ListedOperations.KEY)) {
            fields.problem(
                    UNTIL, "clients need the key \"until\"", "say how long they call operations, such as until: 10 s");
        }
        return new ClientsSpec(
                new StandardService(type, fields.get(KEYS).intValue(), fields.get(CAS), fields.get(DECREMENTS)),
                count,
                Objects.requireNonNullElse(fields.find(UNTIL), 0L),
                fields.get(INTERVAL),
                fields.get(TIMEOUT),
                fields.get(SETTLE),
                fields.get(FINAL_READS),
                fields.get(CHECK_STEPS),
                listed);
    }

    private static <T> void onlyFor(Fields fields, Key<T> key, T usual, Type... types) {
        if (!fields.get(key).equals(usual) && !List.of(types).contains(fields.get(TYPE))) {
            fields.problem(
                    key,
                    "the service " + ChoiceSchema.word(fields.get(TYPE)) + " has no use for \"" + key.name() + "\"",
                    "remove it, or choose the type " + ChoiceSchema.word(types[0]));
        }
    }
}
