package io.omerta.sim.history;

import io.omerta.sim.study.Records;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A history as a table of a replication's findings. The run folder, the viewer and the minimiser all read it from there. */
public final class HistoryTable {
    public static final String NAME = "history";

    /** Rows of all replications stay in memory until the run is written. */
    static final int ROWS_MAX = 100_000;

    /** Of a result. Each read of a set is as long as the history, so whole results would make the table quadratic. */
    private static final int RESULT_LENGTH_MAX = 1_000;

    private static final List<String> NUMBERS =
            List.of("id", "client", "server", "called_s", "ended_s", "final", "conflicts");
    private static final List<String> TEXTS = List.of("op", "key", "value", "expected", "outcome", "result");

    /**
     * One operation. Its key, value, expected value and result are JSON, or empty if it has none.
     *
     * @param server {@link Operation#NO_SERVER} if it is not known
     * @param endedNanos negative if it never ended
     * @param outcome "ok", "failed" or "unknown"
     * @param conflicts whether it belongs to the witness of a violation
     */
    public record Row(
            long id,
            int client,
            int server,
            long calledNanos,
            long endedNanos,
            String op,
            String key,
            String value,
            String expected,
            String outcome,
            String result,
            boolean isFinal,
            boolean conflicts) {
        static Row of(Operation operation, boolean conflicts) {
            Call call = operation.call();
            String result =
                    operation.isOk() && call.is(Call.READ) ? Values.json(operation.result()) : json(operation.result());
            return new Row(
                    operation.id(),
                    operation.client(),
                    operation.server(),
                    operation.called().nanos(),
                    operation.ended().nanos(),
                    call.op(),
                    json(call.key()),
                    json(call.value()),
                    call.is(Call.CAS) ? Values.json(call.expected()) : "",
                    operation.outcome().toString(),
                    result.length() > RESULT_LENGTH_MAX && !conflicts && !operation.isFinal()
                            ? Values.shortened(result)
                            : result,
                    operation.isFinal(),
                    conflicts);
        }

        /** Such as "write(7)", "read(key 2) = 7" or "cas(7, 9), outcome unknown". */
        public String text() {
            String arguments = Stream.of(key.isEmpty() ? "" : "key " + key, expected, value)
                    .filter(argument -> !argument.isEmpty())
                    .map(Values::shortened)
                    .collect(Collectors.joining(", "));
            String end =
                    switch (outcome) {
                        case "ok" -> result.isEmpty() ? "" : " = " + Values.shortened(result);
                        case "failed" -> ", failed";
                        default -> ", outcome unknown";
                    };
            return (isFinal ? "final " : "") + op + "(" + arguments + ")" + end;
        }

        private double[] numbers() {
            return new double[] {
                (double) id,
                client,
                server < 0 ? Double.NaN : server,
                calledNanos / 1e9,
                endedNanos < 0 ? Double.NaN : endedNanos / 1e9,
                isFinal ? 1 : 0,
                conflicts ? 1 : 0
            };
        }
    }

    private HistoryTable() {}

    static Records of(List<Operation> operations, List<Operation> witness) {
        Set<Long> conflicting =
                witness.stream().map(Operation::id).collect(Collectors.toCollection(LinkedHashSet::new));
        List<Row> rows = new ArrayList<>();
        for (Operation operation : operations) {
            boolean conflicts = conflicting.contains(operation.id());
            if (conflicts || rows.size() < ROWS_MAX) {
                rows.add(Row.of(operation, conflicts));
            }
        }
        Records table =
                new Records(NAME, NUMBERS, rows.stream().map(Row::numbers).toArray(double[][]::new));
        List<Function<Row, String>> cells =
                List.of(Row::op, Row::key, Row::value, Row::expected, Row::outcome, Row::result);
        for (int column = 0; column < TEXTS.size(); column++) {
            table = table.withText(
                    TEXTS.get(column), rows.stream().map(cells.get(column)).toList());
        }
        return table;
    }

    /** The operations in a replication's tables, in the order of their calls; none if it has no history. */
    public static List<Row> rows(List<Records> tables) {
        List<String> columns = Stream.concat(NUMBERS.stream(), TEXTS.stream()).toList();
        return tables.stream()
                .filter(table -> table.name().equals(NAME) && table.columns().equals(columns))
                .flatMap(table -> Stream.of(table.rows()).map(cells -> row(table, cells)))
                .toList();
    }

    private static Row row(Records table, double[] cells) {
        Function<String, String> text = name -> {
            int column = table.columns().indexOf(name);
            return table.text(column, cells[column]).orElseThrow();
        };
        return new Row(
                (long) cells[0],
                (int) cells[1],
                Double.isNaN(cells[2]) ? Operation.NO_SERVER : (int) cells[2],
                Math.round(cells[3] * 1e9),
                Double.isNaN(cells[4]) ? -1 : Math.round(cells[4] * 1e9),
                text.apply("op"),
                text.apply("key"),
                text.apply("value"),
                text.apply("expected"),
                text.apply("outcome"),
                text.apply("result"),
                cells[5] == 1,
                cells[6] == 1);
    }

    private static String json(@Nullable Object value) {
        return value == null ? "" : Values.json(value);
    }
}
