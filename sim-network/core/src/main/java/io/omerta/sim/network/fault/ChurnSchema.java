package io.omerta.sim.network.fault;

import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.Role;
import io.omerta.sim.network.measured.SessionTable;
import io.omerta.sim.network.measured.TableOptions;
import io.omerta.sim.network.measured.Unit;
import io.omerta.sim.random.law.Weibull;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Declares nodes that come and go. */
public final class ChurnSchema implements FaultKinds {
    private static final Key<Long> SESSION =
            Key.required("session", QuantitySchema.durationAtLeast(1), "Mean time that a node is up.");
    private static final Key<Long> ABSENCE =
            Key.required("absence", QuantitySchema.durationAtLeast(1), "Mean time that it is down.");
    private static final Key<Double> SHAPE = Key.withDefault(
            "shape",
            new NumberSchema(new Range(0.1, true, 100, true)),
            "1",
            "Shape of both Weibull distributions: 1 is exponential; measured sessions have about 0.4 to 0.6"
                    + " (Stutzbach and Rejaie, 2006).");
    private static final Key<Churn.Start> START = Key.optional(
            "start",
            ChoiceSchema.of(Churn.Start.class),
            "online",
            "Whether all nodes begin online, or in the stationary state, with the long-run share online from the first moment.");
    private static final Key<Boolean> LOSE_DURABLE_STATE = Key.withDefault(
            "lose_durable_state",
            new BooleanSchema(),
            "false",
            "Whether a node loses its durable state each time it leaves.");

    private static final Key<String> FILE = Key.required(
            "file",
            TextSchema.free("a path", "sessions.csv"),
            "Table relative to the scenario: a row for each session of a host, with its name, start, and end or duration; or a row for each join and leave. Times are relative, Unix times or ISO 8601 dates.");
    private static final Key<Unit> UNIT = Key.optional(
            "unit",
            Unit.choice("s", "ms", "min", "h", "d", "us", "ns"),
            "as the file says; none is assumed",
            "Unit of times that the file gives without one.");
    private static final Key<Map<String, String>> COLUMNS = TableOptions.columnsKey(
            "columns", "the trace", Role.HOST, Role.START, Role.END, Role.DURATION, Role.TIME, Role.EVENT);
    private static final Key<String> ORIGIN = Key.optional(
            "origin",
            TextSchema.free("a time", "first"),
            "0 for relative times, first for Unix times and dates",
            "The time in the file at which the fault begins: such as 2 h, a date, or the word first for the earliest start.");
    private static final Key<Boolean> BY_NAME = Key.optional(
            "match",
            ChoiceSchema.of("name", true, "order", false),
            "name if any host of the file is in the network, else order",
            "Whether a node follows the host of its own name or region, or the first node the first host and so on.");

    private static @Nullable Fault recorded(Fields fields) {
        String path = fields.get(FILE);
        Reading reading = fields.reading();
        String text = reading.files().read(path, SessionTable.FILE, fields.span(FILE), reading);
        if (text == null) {
            return null;
        }
        try {
            FileNotes notes = new FileNotes();
            List<SessionTable.History> hosts = SessionTable.read(
                    text,
                    TableOptions.of(fields, COLUMNS, fields.find(UNIT))
                            .withNumbers(fields.find(TableOptions.DECIMAL), null),
                    fields.find(ORIGIN),
                    notes);
            TraceHosts matched = TraceHosts.match(path, hosts, fields.find(BY_NAME), reading.names());
            notes.say(FileNotes.count(hosts.size(), "host") + ", " + matched.description());
            notes.report("Churn, " + reading.label(), path, reading);
            return new RecordedChurn(
                    fields.get(FaultSchema.AT),
                    fields.get(FaultSchema.DURATION),
                    fields.get(FaultSchema.NODES),
                    hosts.stream().map(SessionTable.History::sessions).toList(),
                    fields.get(LOSE_DURABLE_STATE),
                    matched);
        } catch (DataError e) {
            e.report(path, fields.span(FILE), reading);
            return null;
        }
    }

    @Override
    public List<UnionSchema.Kind<? extends Fault>> kinds() {
        return List.of(
                FaultSchema.kind(
                        "churn",
                        "Nodes alternate between online and offline periods of random length.",
                        List.of(SESSION, ABSENCE, SHAPE, START, LOSE_DURABLE_STATE),
                        fields -> {
                            double shape = fields.get(SHAPE);
                            Weibull sessions = new Weibull(fields.get(SESSION), shape);
                            Weibull absences = new Weibull(fields.get(ABSENCE), shape);
                            return new Churn(
                                    fields.get(FaultSchema.AT),
                                    fields.get(FaultSchema.DURATION),
                                    fields.get(FaultSchema.NODES),
                                    sessions,
                                    absences,
                                    fields.get(LOSE_DURABLE_STATE),
                                    fields.find(START));
                        }),
                FaultSchema.kind(
                        "recorded-churn",
                        "Nodes go online and offline as in a recorded trace. Each node follows one host.",
                        List.of(
                                FILE,
                                UNIT,
                                COLUMNS,
                                TableOptions.HEADER,
                                TableOptions.DECIMAL,
                                ORIGIN,
                                BY_NAME,
                                LOSE_DURABLE_STATE),
                        ChurnSchema::recorded));
    }
}
