package io.omerta.sim.network.protocol;

import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.fault.SelectorSchema;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.network.workload.WorkloadSpec.Arrivals;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.EitherSchema.Form;
import io.omerta.sim.schema.EitherSchema.Shape;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.MapSchema;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Declares sessions of a protocol file of the user's own. */
public final class ProtocolSchema implements WorkloadKinds {
    /** A call is a number of six bits, see {@link ProtocolModel}. */
    private static final int CALLS_MAX = 64;

    private record CallDraft(String text, long afterNanos, long everyNanos) {}

    private static final SchemaNode<Long> DURATION = QuantitySchema.durationAtLeast(0);

    private static final Key<String> FILE = Key.required(
            "file",
            TextSchema.free("the path of a protocol file", "commit.omt"),
            "The protocol: an .omt file, relative to the scenario. \"omerta check\" model-checks the same file.");

    /** A number, a duration or the member of an enum; durations in milliseconds. */
    private static final SchemaNode<String> PARAMETER = new EitherSchema<>(List.of(
            new Form<>(Shape.NUMBER, new NumberSchema(Range.ANY).map(ProtocolSchema::plain)),
            new Form<>(
                    Shape.TEXT, TextSchema.free("a duration or a word", "30 s").refine((text, node, reading) -> {
                        if (text.matches("[A-Za-z_]\\w*")) {
                            return text;
                        }
                        SchemaNode.Bound<Long> nanos = DURATION.read(node, reading);
                        if (nanos != null && nanos.value() > 0 && nanos.value() < 1_000_000) {
                            reading.problem(
                                    node.span(),
                                    reading.label() + " is " + text + "; protocols count in whole milliseconds",
                                    "give 1 ms or more, or 0 s");
                            return null;
                        }
                        return nanos == null ? null : Long.toString(nanos.value() / 1_000_000);
                    }))));

    private static final Key<Map<String, String>> PARAMETERS = Key.optional(
            "parameters",
            new MapSchema<>(null, "PATIENCE", PARAMETER),
            "those of the file",
            "Overrides for the file's parameters.");

    private static final SchemaNode<Seats> SEATS = new EitherSchema<>(List.of(
            new Form<Seats>(
                    Shape.NUMBER,
                    new IntegerSchema(0, NodePopulation.MOST_NODES).map(count -> new Seats.Drawn(count.intValue()))),
            fixed(Shape.TEXT),
            fixed(Shape.LIST),
            fixed(Shape.MAPPING)));
    private static final Key<Map<String, Seats>> ROLES = Key.optional(
            "roles",
            new MapSchema<>(null, "Participant", SEATS),
            "one node for each role",
            "The nodes for each role: a number, drawn at random per session, or a fixed selection such"
                    + " as all or {region: europe}.");
    private static final Key<Long> SESSIONS =
            Key.withDefault("sessions", new IntegerSchema(1, 10_000_000), "1", "Number of sessions.");
    private static final Key<Long> INTERVAL =
            Key.withDefault("interval", QuantitySchema.durationAtLeast(1), "1 s", "Mean time between session starts.");
    private static final Key<Arrivals> ARRIVALS = Key.withDefault(
            "arrivals",
            ChoiceSchema.of(Arrivals.class),
            "poisson",
            "Times between sessions, and between repeated calls: exponential (poisson), or all equal (periodic).");

    private static final SchemaNode<String> CALL_TEXT =
            TextSchema.free("a call of a trigger", "Coordinator.begin(Participant)");
    private static final Key<String> CALL = Key.required("call", CALL_TEXT, "The trigger and its arguments.");
    private static final Key<Long> AFTER =
            Key.withDefault("after", DURATION, "0 s", "Time from the beginning of the session.");
    private static final Key<Long> EVERY =
            Key.optional("every", QuantitySchema.durationAtLeast(1), "once", "Mean time between repeated calls.");
    private static final Key<List<CallDraft>> CALLS = Key.withDefault(
            "calls",
            new ListSchema<>(
                    "calls",
                    new EitherSchema<>(List.of(
                            new Form<>(Shape.TEXT, CALL_TEXT.map(text -> new CallDraft(text, 0, 0))),
                            new Form<>(Shape.MAPPING, ObjectSchema.of("a call", List.of(CALL, AFTER, EVERY), fields -> {
                                Long every = fields.find(EVERY);
                                return new CallDraft(fields.get(CALL), fields.get(AFTER), every == null ? 0 : every);
                            })))),
                    0,
                    CALLS_MAX),
            "[]",
            "Triggers that are called in each session, with their arguments, written as for \"omerta check --trigger\":"
                    + " a role stands for the list of its members, Role[2] for the second of several; each member of a role"
                    + " makes the calls of the role.");
    private static final Key<List<String>> ON_RESTART = Key.optional(
            "on_restart",
            new ListSchema<>("calls", CALL_TEXT, 0, CALLS_MAX),
            "state machines keep all their state in a crash",
            "Triggers that a node calls when it restarts after a crash, before any other input. Their transitions clear the volatile state.");

    private static final Key<Long> FROM =
            Key.withDefault("from", new IntegerSchema(0, Long.MAX_VALUE), "0", "The minimum.");
    private static final Key<Long> TO = Key.required("to", new IntegerSchema(0, Long.MAX_VALUE), "The maximum.");
    private static final Key<Map<String, ProtocolSpec.Range>> DRAW = Key.optional(
            "draw",
            new MapSchema<>(
                    null,
                    "amount",
                    ObjectSchema.of(
                                    "a range",
                                    List.of(FROM, TO),
                                    fields -> new ProtocolSpec.Range(fields.get(FROM), fields.get(TO)))
                            .checking(fields -> {
                                Long from = fields.find(FROM);
                                Long to = fields.find(TO);
                                if (from != null && to != null && from > to) {
                                    fields.problem(TO, "the maximum is below the minimum", "");
                                }
                            })),
            "none",
            "Variables for use in calls. Each is a whole number, drawn uniformly per call.");
    private static final Key<Map<String, String>> ANSWERS = Key.optional(
            "answers",
            new MapSchema<>(
                    null,
                    "is_free",
                    new EitherSchema<>(List.of(
                            new Form<>(Shape.TEXT, TextSchema.free("a value", "known")),
                            new Form<>(Shape.NUMBER, new NumberSchema(Range.ANY).map(ProtocolSchema::plain)),
                            new Form<>(Shape.TRUTH, new BooleanSchema().map(String::valueOf))))),
            "none",
            "Return values of the file's native functions, by name.");
    private static final Key<Map<String, String>> COUNT = Key.optional(
            "count",
            new MapSchema<>(
                    null,
                    "committed",
                    TextSchema.free("a state, a number or a message of the protocol", "Participant.COMMITTED")),
            "the final states",
            "What to measure, by metric name after \"protocol.\": Role.STATE (state machines that entered it,"
                    + " when and for how long), MESSAGE (number sent) or Role.variable (mean at the end).");
    private static final Key<List<LieSchema.Draft>> LIARS =
            Key.withDefault("liars", LieSchema.LIST, "[]", "Byzantine nodes, which deviate from the protocol.");

    private static final UnionSchema.Kind<ProtocolSpec> KIND = new UnionSchema.Kind<>(
            "protocol",
            "Sessions of your own protocol file. Its properties are checked after every step. It needs a"
                    + " duration.",
            ObjectSchema.of(
                    "protocol",
                    List.of(
                            FILE,
                            PARAMETERS,
                            ROLES,
                            SESSIONS,
                            INTERVAL,
                            ARRIVALS,
                            CALLS,
                            ON_RESTART,
                            DRAW,
                            ANSWERS,
                            COUNT,
                            LIARS),
                    ProtocolSchema::spec));

    @Override
    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
        return List.of(KIND);
    }

    private static @Nullable ProtocolSpec spec(Fields fields) {
        Map<String, String> parameters = given(fields, PARAMETERS);
        Program program;
        try {
            program = ProgramText.read(fields.get(FILE), fields.span(FILE), fields.reading(), parameters);
        } catch (IllegalArgumentException wrongValue) {
            fields.problem(PARAMETERS, String.valueOf(wrongValue.getMessage()), "");
            return null;
        }
        if (program == null) {
            return null;
        }
        ProtocolNames names = new ProtocolNames(program.transaction());
        Map<String, Seats> roles = names.roles(fields, ROLES);
        Rehearsal cast =
                new Rehearsal(program.transaction(), roles, given(fields, DRAW).keySet());
        List<HostCall> calls = new ArrayList<>();
        for (CallDraft call : fields.get(CALLS)) {
            names.reporting(
                    fields,
                    CALLS,
                    () -> calls.add(HostCall.of(
                            program.transaction(), cast, call.text(), call.afterNanos(), call.everyNanos())));
        }
        List<HostCall> restartCalls = new ArrayList<>();
        for (String call : Objects.requireNonNullElse(fields.find(ON_RESTART), List.<String>of())) {
            names.reporting(
                    fields, ON_RESTART, () -> restartCalls.add(HostCall.of(program.transaction(), cast, call, 0, 0)));
        }
        Map<String, Value> answers = names.answers(fields, ANSWERS, cast);
        List<Count> counts = new ArrayList<>();
        given(fields, COUNT)
                .forEach((name, text) ->
                        names.reporting(fields, COUNT, () -> counts.add(Count.of(program.transaction(), name, text))));
        names.reporting(fields, COUNT, () -> Marks.requireDistinctMetrics(counts));
        return new ProtocolSpec(
                program,
                roles,
                fields.get(SESSIONS).intValue(),
                fields.get(INTERVAL),
                fields.get(ARRIVALS),
                calls,
                restartCalls,
                given(fields, DRAW),
                answers,
                names.lies(fields, LIARS),
                fields.isGiven(COUNT) ? counts : Count.ends(program.transaction()));
    }

    private static <T> Map<String, T> given(Fields fields, Key<Map<String, T>> key) {
        Map<String, T> given = fields.find(key);
        return given == null ? new LinkedHashMap<>() : given;
    }

    private static String plain(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }

    private static Form<Seats> fixed(Shape shape) {
        return new Form<>(shape, SelectorSchema.NODES.map(Seats.Fixed::new));
    }
}
