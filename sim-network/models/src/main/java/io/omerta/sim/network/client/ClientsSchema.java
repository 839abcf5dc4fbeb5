package io.omerta.sim.network.client;

import io.omerta.sim.history.Call;
import io.omerta.sim.history.Checker;
import io.omerta.sim.history.HistoryTable;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.client.ClientsSpec.Planned;
import io.omerta.sim.network.client.StandardService.Type;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.EitherSchema.Form;
import io.omerta.sim.schema.EitherSchema.Shape;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.Span;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Declares a workload's key {@code clients}. */
@API(status = API.Status.STABLE)
public final class ClientsSchema {
    private static final long EXACT_MAX = 1L << 52;
    private static final long KEYS_DEFAULT = 3;
    private static final int NODES_MAX = 1_000_000;

    private static final SchemaNode<Object> DATUM = new EitherSchema<>(List.of(
            new Form<>(Shape.NUMBER, new IntegerSchema(-EXACT_MAX, EXACT_MAX)),
            new Form<>(Shape.TEXT, TextSchema.free("text", "x"))));

    private static final Key<Long> ID =
            Key.required("id", new IntegerSchema(0, EXACT_MAX), "Tells it from all other operations.");
    private static final Key<Long> AT = Key.required(
            "at", QuantitySchema.durationAtLeast(0), "When it is called, or later if its client is still waiting.");
    private static final Key<Long> CLIENT =
            Key.required("client", new IntegerSchema(0, NODES_MAX), "The number of the node that calls it.");
    private static final Key<Long> SERVER =
            Key.required("server", new IntegerSchema(0, NODES_MAX), "The number of the node that is asked.");
    private static final Key<String> OP =
            Key.required("op", TextSchema.free("an operation", "write"), "One of the service's operations.");
    private static final Key<Object> STORE_KEY = Key.optional("key", DATUM, "none", "The key in a key-value store.");
    private static final Key<Object> VALUE =
            Key.optional("value", DATUM, "none", "What is written, added or broadcast.");
    private static final Key<Object> EXPECTED =
            Key.optional("expected", DATUM, "null, the first value", "The value that cas replaces.");

    private record Listed(Planned planned, Span span) {}

    private static final SchemaNode<Listed> OPERATION = ObjectSchema.of(
            "an operation", List.of(ID, AT, CLIENT, SERVER, OP, STORE_KEY, VALUE, EXPECTED), ClientsSchema::listed);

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
            "Time for replicas to catch up, from the end of the last operation and fault to the final reads.");
    private static final Key<Boolean> FINAL_READS = Key.withDefault(
            "final_reads", new BooleanSchema(), "true", "Whether the run ends with a read of each key at each server.");
    private static final Key<List<Listed>> OPERATIONS = Key.optional(
            "operations",
            new ListSchema<>("operations", OPERATION, 0, 100_000),
            "drawn at random",
            "The operations to call, as hunt lists them in a minimal failure.");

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
                    OPERATIONS),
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
        boolean listsFinal = !spec.service().isEventuallyConsistent();
        Map<String, String> keys = new LinkedHashMap<>();
        keys.put(
                OPERATIONS.name(),
                history.stream()
                        .filter(row -> listsFinal || !row.isFinal())
                        .map(ClientsSchema::yaml)
                        .collect(Collectors.joining(", ", "[", "]")));
        if (listsFinal) {
            keys.put(FINAL_READS.name(), "false");
        }
        return keys;
    }

    private static String yaml(HistoryTable.Row row) {
        return "{id: " + row.id() + ", at: " + Dimension.DURATION.format(row.calledNanos()) + ", client: "
                + row.client()
                + ", server: " + row.server() + ", op: " + row.op() + entry(STORE_KEY, row.key())
                + entry(VALUE, row.value())
                + entry(EXPECTED, row.expected()) + "}";
    }

    private static String entry(Key<?> key, String json) {
        return json.isEmpty() || json.equals("null") ? "" : ", " + key.name() + ": " + json;
    }

    private static Listed listed(Fields fields) {
        Call call = new Call(fields.get(OP), fields.find(STORE_KEY), fields.find(VALUE), fields.find(EXPECTED));
        Request request = new Request(
                fields.get(ID),
                fields.get(CLIENT).intValue(),
                fields.get(SERVER).intValue(),
                call);
        return new Listed(new Planned(fields.get(AT), request), fields.span());
    }

    private static ClientsSpec bind(Fields fields) {
        Type type = fields.get(TYPE);
        onlyFor(fields, KEYS, KEYS_DEFAULT, Type.KEY_VALUE);
        onlyFor(fields, CAS, false, Type.REGISTER, Type.KEY_VALUE);
        onlyFor(fields, DECREMENTS, false, Type.COUNTER);
        int count = fields.get(COUNT).intValue();
        int nodes = fields.reading().names().nodes();
        List<Listed> listed = fields.find(OPERATIONS);
        if (nodes >= 0 && count >= nodes) {
            fields.problem(
                    COUNT,
                    "with " + count + " clients, none of the " + nodes + " nodes is a server",
                    "network.nodes counts servers and clients; for three servers, set it to " + (count + 3));
        } else if (listed != null) {
            checkListed(fields, listed, nodes < 0 ? -1 : nodes - count);
        }
        if (!fields.isGiven(UNTIL) && !fields.isGiven(OPERATIONS)) {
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
                listed == null ? null : listed.stream().map(Listed::planned).toList());
    }

    private static <T> void onlyFor(Fields fields, Key<T> key, T usual, Type... types) {
        if (!fields.get(key).equals(usual) && !List.of(types).contains(fields.get(TYPE))) {
            fields.problem(
                    key,
                    "the service " + ChoiceSchema.word(fields.get(TYPE)) + " has no use for \"" + key.name() + "\"",
                    "remove it, or choose the type " + ChoiceSchema.word(types[0]));
        }
    }

    /** @param servers negative if the network has a problem of its own */
    private static void checkListed(Fields fields, List<Listed> listed, int servers) {
        Set<Long> ids = new LinkedHashSet<>();
        for (Listed each : listed) {
            Request request = each.planned().request();
            String problem = ids.add(request.id())
                    ? problem(request.call(), fields.get(TYPE))
                    : "an earlier operation has the id " + request.id();
            long lastClient = servers + fields.get(COUNT) - 1;
            if (servers >= 0
                    && (request.server() >= servers || request.client() < servers || request.client() > lastClient)) {
                problem = "the servers are the nodes 0 to " + (servers - 1) + ", and the clients " + servers + " to "
                        + lastClient;
            }
            if (problem != null) {
                fields.reading().problem(each.span(), "this operation cannot be called", problem);
            }
        }
    }

    private static @Nullable String problem(Call call, Type type) {
        List<String> known = type.checker().operations();
        if (!known.contains(call.op())) {
            return "the service " + ChoiceSchema.word(type) + " has the operations " + String.join(", ", known);
        }
        boolean takesValue = !call.is(Call.READ) && !call.is(Call.GENERATE);
        if (takesValue == (call.value() == null)) {
            return call.op() + (takesValue ? " needs a value" : " takes no value");
        }
        if (takesValue && type == Type.COUNTER && !(call.value() instanceof Long)) {
            return "a counter adds whole numbers";
        }
        if ((type == Type.KEY_VALUE) == (call.key() == null)) {
            return "operations have a key if, and only if, the service is key-value";
        }
        return call.expected() != null && !call.is(Call.CAS) ? "only cas has an expected value" : null;
    }
}
