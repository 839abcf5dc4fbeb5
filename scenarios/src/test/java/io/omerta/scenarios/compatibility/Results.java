package io.omerta.scenarios.compatibility;

import io.omerta.scenarios.run.ScenarioFile;
import io.omerta.sim.record.RunResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a scenario gives today, by the ids of a {@link Corpus}. */
record Results(Map<String, Row> rows) {
    private static final String METRIC = "(metric) ";
    private static final Row ABSENT = new Row("ABSENT", "");

    /**
     * @param value an outcome, a trace hash or the values of a metric
     * @param text the statement of a verdict, or the reason of a change
     */
    record Row(String value, String text) {}

    static Results of(Path scenario, List<String> overrides) {
        RunResult result = ScenarioFile.run(scenario, overrides.toArray(String[]::new));
        Map<String, Row> rows = new TreeMap<>();
        rows.put("(run)", new Row(result.outcome().name(), ""));
        rows.put("(trace)", new Row(result.manifest().traceSha256(), ""));
        result.verdicts()
                .forEach(verdict ->
                        rows.put(verdict.id(), new Row(verdict.outcome().name(), verdict.statement())));
        result.metrics()
                .forEach(metric ->
                        rows.put(METRIC + metric.name(), new Row(text(metric.perReplication().stream()), "")));
        return new Results(rows);
    }

    Row row(String id) {
        return rows.getOrDefault(id, ABSENT);
    }

    boolean hasValue(String id, String expected) {
        // Java 19 changed the digits that it prints for some numbers, so stored ones are printed again.
        boolean areNumbers = id.startsWith(METRIC) && !expected.equals(ABSENT.value());
        return row(id).value()
                .equals(areNumbers ? text(Stream.of(expected.split(", ", -1)).map(Double::valueOf)) : expected);
    }

    private static String text(Stream<Double> numbers) {
        return numbers.map(String::valueOf).collect(Collectors.joining(", "));
    }
}
