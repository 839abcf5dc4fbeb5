package io.omerta.scenarios.sweep;

import io.omerta.scenarios.model.Sweep;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.RunResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The metrics of a sweep that its table and charts show.
 *
 * @param shown those of {@code report.lead}, of {@code sweep.metrics} and of the model's lead; without any, the first that vary
 * @param constant those of them that are the same at every point, and need no chart
 */
record MainMetrics(List<String> shown, List<String> constant) {
    private static final int UNNAMED_MAX = 6;

    /** @param lead the scenario's */
    static MainMetrics of(Sweep sweep, List<String> lead, List<Cell> cells, Collection<RunResult> points) {
        Map<String, List<List<Double>>> values = new LinkedHashMap<>();
        for (Cell cell : cells) {
            for (Metric metric : cell.metrics().values()) {
                values.computeIfAbsent(metric.name(), any -> new ArrayList<>()).add(metric.perReplication());
            }
        }
        List<String> constant = values.entrySet().stream()
                .filter(metric -> metric.getValue().size() == cells.size()
                        && metric.getValue().stream().distinct().count() == 1)
                .map(Map.Entry::getKey)
                .toList();
        Stream<String> ofModel = points.stream().flatMap(point -> point.highlights().lead().stream());
        List<String> shown = Stream.of(named(lead.stream(), values), sweep.metrics().stream(), named(ofModel, values))
                .flatMap(names -> names)
                .distinct()
                .toList();
        if (shown.isEmpty()) {
            shown = Stream.concat(values.keySet().stream().filter(name -> !constant.contains(name)), constant.stream())
                    .filter(name -> !isCopy(name, values.keySet(), values))
                    .limit(UNNAMED_MAX)
                    .toList();
        }
        List<String> all = shown;
        List<String> own =
                all.stream().filter(name -> !isCopy(name, all, values)).toList();
        return new MainMetrics(own, own.stream().filter(constant::contains).toList());
    }

    /** A lead may name a metric by one of its charts. */
    private static Stream<String> named(Stream<String> lead, Map<String, ?> metrics) {
        return lead.distinct()
                .flatMap(name -> metrics.keySet().stream().filter(metric -> Highlights.names(metric, name)));
    }

    /** Whether it is another one's share for the only group, such as trade.served.members. */
    private static boolean isCopy(String name, Collection<String> others, Map<String, List<List<Double>>> values) {
        String whole = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        List<List<Double>> own = values.get(name);
        return own != null && others.contains(whole) && own.equals(values.get(whole));
    }

    List<String> charted() {
        return shown.stream().filter(name -> !constant.contains(name)).toList();
    }
}
