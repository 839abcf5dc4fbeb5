package io.omerta.scenarios.run.verdict;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.model.Expectation;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.Occurrences;
import io.omerta.scenarios.run.model.UnmeasuredMetric;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Metric;
import io.omerta.sim.schema.Quantities;
import io.omerta.sim.stats.Tally;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What the values of an expectation's metric have to lie in, and which replications do so. */
final class ExpectedRanges {
    /** Stands for the mean where the number of a replication is asked for. */
    private static final int MEAN = -1;

    private final Map<String, Metric> metrics;

    /** Metrics in another unit than their own, by name and that unit. */
    private final Map<List<String>, Metric> converted = new LinkedHashMap<>();

    /** @param metrics by name, in their order */
    ExpectedRanges(Map<String, Metric> metrics) {
        this.metrics = metrics;
    }

    /** @throws InvalidInputException if the scenario does not measure such a metric */
    Metric metric(String name, Expectation expectation) {
        @Nullable Metric metric = metrics.get(name);
        if (metric == null) {
            throw UnmeasuredMetric.named(name, UnmeasuredMetric.place(expectation), metrics.keySet());
        }
        return metric;
    }

    /** The metric that another is to equal, in the unit of that other if both are of one kind. */
    Metric reference(Expectation.OtherMetric other, Expectation expectation) {
        Metric reference = metric(other.metric(), expectation);
        String unit = metric(expectation.metric(), expectation).unit();
        return unit.equals(reference.unit())
                ? reference
                : converted.computeIfAbsent(List.of(reference.name(), unit), any -> in(unit, reference));
    }

    private static Metric in(String unit, Metric metric) {
        Quantities both = Quantities.of(List.of("1 " + metric.unit(), "1 " + unit));
        if (both == null) {
            return metric;
        }
        BigDecimal from = BigDecimal.valueOf(both.values().get(0));
        BigDecimal to = BigDecimal.valueOf(both.values().get(1));
        // In decimals, so that 0.9 s are exactly 900 ms.
        UnaryOperator<Double> scaled = value -> Double.isFinite(value)
                ? BigDecimal.valueOf(value)
                        .multiply(from)
                        .divide(to, MathContext.DECIMAL128)
                        .doubleValue()
                : value;
        Estimate mean = metric.estimate();
        return new Metric(
                metric.name(),
                metric.label(),
                unit,
                metric.perReplication().stream().map(scaled).toList(),
                new Estimate(
                        scaled.apply(mean.value()),
                        scaled.apply(mean.low()),
                        scaled.apply(mean.high()),
                        mean.level(),
                        mean.method(),
                        mean.count()),
                metric.unfinished());
    }

    /** Those of the mean. */
    List<ExpectedRange> ofMean(Expectation expectation, Metric metric) {
        return of(expectation, metric, MEAN);
    }

    /** The bounds among the ranges of an expectation. */
    static List<ExpectedRange> withoutTarget(Expectation expectation, List<ExpectedRange> ranges) {
        return expectation.target() == null ? ranges : ranges.subList(0, ranges.size() - 1);
    }

    private List<ExpectedRange> of(Expectation expectation, Metric metric, int replication) {
        List<ExpectedRange> ranges = new ArrayList<>();
        if (expectation.atLeast() != null) {
            ranges.add(new ExpectedRange(
                    expectation.atLeast(),
                    Double.POSITIVE_INFINITY,
                    "is at least " + MeasuredText.written(expectation.atLeast(), metric)));
        }
        if (expectation.atMost() != null) {
            ranges.add(new ExpectedRange(
                    Double.NEGATIVE_INFINITY,
                    expectation.atMost(),
                    "is at most " + MeasuredText.written(expectation.atMost(), metric)));
        }
        if (expectation.target() != null) {
            ranges.add(around(expectation.target(), expectation, metric, replication));
        }
        return ranges;
    }

    private ExpectedRange around(Expectation.Target target, Expectation expectation, Metric metric, int replication) {
        double value;
        String words;
        if (target.value() instanceof Expectation.OtherMetric other) {
            Metric reference = reference(other, expectation);
            value = replication == MEAN
                    ? reference.estimate().value()
                    : reference.perReplication().get(replication);
            words = (reference.label().startsWith("the ") ? "equals " : "equals the ")
                    + reference.label()
                    + (replication == MEAN && !ExpectationVerdict.isOfReplications(expectation.over())
                            ? ", " + MeasuredText.quantity(value, reference) + ","
                            : "");
        } else {
            value = ((Expectation.Constant) target.value()).value();
            words = "equals " + MeasuredText.written(value, metric);
        }
        Expectation.Tolerance tolerance = target.tolerance();
        if (tolerance instanceof Expectation.Absolute absolute) {
            double margin = absolute.difference();
            return ExpectedRange.around(
                    value,
                    margin,
                    words + (margin == 0 ? " exactly" : " to within " + MeasuredText.written(margin, metric)));
        }
        if (tolerance instanceof Expectation.Relative relative) {
            return ExpectedRange.around(
                    value,
                    Math.abs(value) * relative.fraction(),
                    words + " to within " + NumberText.percentWritten(relative.fraction()));
        }
        double count = ((Expectation.StandardErrors) tolerance).count();
        return ExpectedRange.around(
                value,
                count * standardError(metric),
                words + " to within " + NumberText.written(count)
                        + (count == 1 ? " standard error" : " standard errors"));
    }

    /** Of the mean over replications; NaN with fewer than two observations. */
    private static double standardError(Metric metric) {
        double[] values = Arrays.stream(MeasuredText.observed(metric))
                .filter(Double::isFinite)
                .toArray();
        return values.length < 2 ? Double.NaN : Tally.of(values).standardError();
    }

    /** The replications of which an expectation is true, or false; those that cannot tell are neither. */
    BitSet replications(Expectation expectation, boolean holding) {
        Metric metric = metric(expectation.metric(), expectation);
        BitSet found = new BitSet();
        for (int i = 0; i < metric.perReplication().size(); i++) {
            found.set(i, isCompared(expectation, metric, i) && holds(expectation, metric, i) == holding);
        }
        return found;
    }

    /** In how many of the replications that are compared an expectation holds, or does not. */
    Occurrences occurrences(Expectation expectation, boolean holding) {
        long times = replications(expectation, holding).cardinality();
        return new Occurrences(
                times, times + replications(expectation, !holding).cardinality());
    }

    /** Replications that did not observe the metric or what it is compared with, or too few of its cases: they speak for nothing. */
    int missing(Expectation expectation) {
        Metric metric = metric(expectation.metric(), expectation);
        int missing = 0;
        for (int i = 0; i < metric.perReplication().size(); i++) {
            missing += isCompared(expectation, metric, i) ? 0 : 1;
        }
        return missing;
    }

    private boolean holds(Expectation expectation, Metric metric, int replication) {
        double value = metric.perReplication().get(replication);
        return of(expectation, metric, replication).stream().allMatch(range -> range.holds(value));
    }

    private boolean isCompared(Expectation expectation, Metric metric, int replication) {
        return !Double.isNaN(metric.perReplication().get(replication))
                && of(expectation, metric, replication).stream().allMatch(ExpectedRange::isKnown)
                && !(ExpectationVerdict.isOfReplications(expectation.over())
                        && isOpen(expectation, metric, replication));
    }

    /** Whether the cases that the mean leaves out could change what is said of it. */
    boolean isOpen(Expectation expectation) {
        return isOpen(expectation, metric(expectation.metric(), expectation), MEAN);
    }

    /** The replications of which that is so. */
    int open(Expectation expectation) {
        Metric metric = metric(expectation.metric(), expectation);
        return (int) IntStream.range(0, metric.perReplication().size())
                .filter(replication -> isOpen(expectation, metric, replication))
                .count();
    }

    /** Of the metric and one that it is to equal, the one that leaves more cases out. */
    Metric mostUnfinished(Expectation expectation) {
        Metric metric = metric(expectation.metric(), expectation);
        Metric other = compared(expectation);
        return other != null && other.meanUnfinished() > metric.meanUnfinished() ? other : metric;
    }

    private @Nullable Metric compared(Expectation expectation) {
        Expectation.Target target = expectation.target();
        return target != null && target.value() instanceof Expectation.OtherMetric other
                ? metric(other.metric(), expectation)
                : null;
    }

    /** Unfinished cases would raise a value: what is too high stays so, and so does what only has to be high enough. */
    private boolean isOpen(Expectation expectation, Metric metric, int replication) {
        double value = replication == MEAN
                ? metric.estimate().value()
                : metric.perReplication().get(replication);
        Metric other = compared(expectation);
        boolean isTargetOpen = other != null && unfinished(other, replication) > expectation.unfinishedAtMost();
        if (Double.isNaN(value)
                || (!isTargetOpen && unfinished(metric, replication) <= expectation.unfinishedAtMost())) {
            return false;
        }
        List<ExpectedRange> ranges = of(expectation, metric, replication);
        List<ExpectedRange> firm = isTargetOpen ? withoutTarget(expectation, ranges) : ranges;
        return firm.stream().noneMatch(range -> value > range.high())
                && !ranges.stream().allMatch(range -> range.holds(value) && range.holds(Double.POSITIVE_INFINITY));
    }

    private static double unfinished(Metric metric, int replication) {
        return replication == MEAN ? metric.meanUnfinished() : metric.unfinishedIn(replication);
    }
}
