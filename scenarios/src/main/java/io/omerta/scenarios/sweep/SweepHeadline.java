package io.omerta.scenarios.sweep;

import io.omerta.reports.answer.Quantity;
import io.omerta.reports.text.Sentence;
import io.omerta.scenarios.model.Sweep;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Metric;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One sentence on a metric over a sweep: where it is lowest and highest, and where observations are missing. Both extremes are named, because only the reader knows which is the optimum. */
final class SweepHeadline {
    private static final int NAMED_MAX = 3;

    private final Quantity quantity;

    private SweepHeadline(Quantity quantity) {
        this.quantity = quantity;
    }

    static SweepHeadline of(Sweep sweep, List<Cell> cells, Metric shown) {
        List<Quantity.Value> values = new ArrayList<>();
        for (Cell cell : cells) {
            Metric metric = cell.metrics().get(shown.name());
            String place = settings(sweep, cell.point()) + (cell.variant().isEmpty() ? "" : " in " + cell.variant());
            values.add(
                    metric == null
                            ? new Quantity.Value(place, Estimate.point(Double.NaN, 0), 0, 0)
                            : new Quantity.Value(
                                    place,
                                    metric.estimate(),
                                    metric.perReplication().size(),
                                    metric.meanUnfinished()));
        }
        return new SweepHeadline(new Quantity(shown.name(), shown.label(), shown.unit(), values, shown.kind()));
    }

    private static String settings(Sweep sweep, int point) {
        if (sweep.axes().isEmpty()) {
            return sweep.points().get(point).name();
        }
        int[] positions = sweep.positions(point);
        return IntStream.range(0, positions.length)
                .mapToObj(axis -> sweep.axes().get(axis).label() + " = "
                        + sweep.axes().get(axis).values().get(positions[axis]))
                .collect(Collectors.joining(", "));
    }

    String metric() {
        return quantity.name();
    }

    boolean varies() {
        return !quantity.observed().isEmpty() && !quantity.isSame();
    }

    String sentence() {
        List<Quantity.Value> rising = quantity.observed().stream()
                .sorted(Comparator.comparingDouble(value -> value.estimate().value()))
                .toList();
        if (rising.isEmpty()) {
            return Sentence.of(List.of(quantity.label() + ": not observed at any point"));
        }
        Quantity.Value lowest = rising.get(0);
        Quantity.Value highest = Collections.max(
                rising, Comparator.comparingDouble(value -> value.estimate().value()));
        List<Quantity.Value> missing =
                quantity.values().stream().filter(value -> !value.isObserved()).toList();
        List<String> clauses = new ArrayList<>();
        if (lowest.equals(highest)) {
            clauses.add(quantity.label() + ": " + quantity.text(lowest) + " at "
                    + (missing.isEmpty() ? "every point" : places(rising)));
        } else {
            clauses.add(quantity.label() + ": lowest " + extreme(lowest));
            clauses.add("highest " + extreme(highest));
        }
        List<Quantity.Value> partial = rising.stream()
                .filter(value -> !value.among().isEmpty() && !value.equals(lowest) && !value.equals(highest))
                .toList();
        if (!partial.isEmpty()) {
            clauses.add("partly observed at " + places(partial));
        }
        if (!missing.isEmpty()) {
            clauses.add("not observed at " + places(missing));
        }
        return Sentence.of(clauses);
    }

    /** Says so when the extreme does not stand out from the sampling noise. */
    private String extreme(Quantity.Value extreme) {
        Estimate mean = extreme.estimate();
        long alike = quantity.observed().stream()
                        .mapToDouble(value -> value.estimate().value())
                        .filter(other -> other == mean.value() || other >= mean.low() && other <= mean.high())
                        .count()
                - 1;
        return quantity.text(extreme) + " at " + extreme.variant()
                + (alike == 0
                        ? ""
                        : " (about the same at " + alike + (alike == 1 ? " other point)" : " other points)"));
    }

    private String places(List<Quantity.Value> values) {
        return values.size() > NAMED_MAX
                ? values.size() + " of " + quantity.values().size() + " points"
                : values.stream().map(value -> value.variant() + value.among()).collect(Collectors.joining(" and "));
    }
}
