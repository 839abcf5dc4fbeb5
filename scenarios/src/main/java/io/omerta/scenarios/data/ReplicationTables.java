package io.omerta.scenarios.data;

import io.omerta.reports.data.CsvInBlocks;
import io.omerta.reports.data.CsvRows;
import io.omerta.reports.data.CsvWriter;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.ReplicationFindings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes what each replication has seen: the points that charts are drawn from, and a table for each kind of thing. */
public final class ReplicationTables {
    private static final String ENDING = ".csv.gz";
    private static final List<String> ORIGIN = List.of("scenario", "variant", "replication", "seed");
    private static final List<String> SERIES = List.of("chart", "series", "x", "x_unit", "y", "y_unit");

    private ReplicationTables() {}

    /** A replication, with the fields that begin its rows. */
    private record Source(List<String> origin, ReplicationFindings found) {}

    /**
     * @param findings by variant, "" for a scenario without variants
     */
    static void write(Path directory, String scenario, Map<String, List<ReplicationFindings>> findings)
            throws IOException {
        List<Source> sources = new ArrayList<>();
        findings.forEach((variant, all) -> all.forEach(found -> sources.add(
                new Source(List.copyOf(origin(scenario, variant, found.trace()).values()), found))));
        CsvInBlocks.write(
                directory.resolve("series" + ENDING), joined(ORIGIN, SERIES), sources, ReplicationTables::points);
        Map<String, List<String>> tables = new LinkedHashMap<>();
        sources.forEach(source ->
                source.found().records().forEach(records -> tables.putIfAbsent(records.name(), records.columns())));
        for (Map.Entry<String, List<String>> table : tables.entrySet()) {
            CsvInBlocks.write(
                    directory.resolve(table.getKey() + ENDING),
                    joined(ORIGIN, table.getValue()),
                    sources,
                    (source, rows) -> source.found().records().stream()
                            .filter(records -> records.name().equals(table.getKey()))
                            .forEach(records -> write(rows, source.origin(), records)));
        }
    }

    /** The fields that begin each row of a replication, by column. */
    public static Map<String, String> origin(String scenario, String variant, ReplicationTrace trace) {
        List<String> fields = List.of(scenario, variant, Integer.toString(trace.index()), Long.toString(trace.seed()));
        Map<String, String> origin = new LinkedHashMap<>();
        ORIGIN.forEach(column -> origin.put(column, fields.get(origin.size())));
        return origin;
    }

    private static void points(Source source, CsvRows rows) {
        for (Panel panel : source.found().panels()) {
            panel.points((name, x, xUnit, y, yUnit) -> {
                source.origin().forEach(rows::text);
                rows.text(panel.id()).text(name).number(x).text(xUnit).number(y).text(yUnit);
            });
        }
    }

    private static void write(CsvRows table, List<String> origin, Records records) {
        for (double[] row : records.rows()) {
            List<String> cells = new ArrayList<>(origin);
            for (int column = 0; column < row.length; column++) {
                double value = row[column];
                cells.add(records.text(column, value)
                        .orElseGet(() -> value == Math.rint(value) && Math.abs(value) < 1e15
                                ? Long.toString((long) value)
                                : CsvWriter.number(value)));
            }
            table.row(cells);
        }
    }

    private static List<String> joined(List<String> first, List<String> second) {
        List<String> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
