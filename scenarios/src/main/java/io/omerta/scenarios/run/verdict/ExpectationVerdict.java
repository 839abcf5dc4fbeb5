package io.omerta.scenarios.run.verdict;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.model.Expectation;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.Occurrences;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.stats.EqualObservations;
import io.omerta.sim.stats.MeanInterval;
import io.omerta.sim.stats.ReplicationSummary;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Compares what was measured with what a scenario expects. */
public final class ExpectationVerdict {
    private final Map<String, Metric> metrics;
    private final ExpectedRanges expected;
    private final List<ReplicationTrace> replications;
    private final LongFunction<String> replay;
    private final double level;

    /**
     * @param metrics by name, in their order
     * @param replications the replications whose values the metrics hold
     * @param replay command that reproduces the replication of a seed
     * @param level confidence level of one-sided bounds
     */
    public ExpectationVerdict(
            Map<String, Metric> metrics,
            List<ReplicationTrace> replications,
            LongFunction<String> replay,
            double level) {
        this.metrics = metrics;
        this.expected = new ExpectedRanges(metrics);
        this.replications = replications;
        this.replay = replay;
        this.level = level;
    }

    /** Judges by some of the replications alone. */
    ExpectationVerdict among(BitSet some) {
        Map<String, Metric> narrowed = new LinkedHashMap<>();
        metrics.forEach((name, metric) -> {
            List<Double> values =
                    some.stream().mapToObj(metric.perReplication()::get).toList();
            Estimate estimate = ReplicationSummary.estimate(
                    values.stream().mapToDouble(Double::doubleValue).toArray(), level, metric.kind());
            List<Double> unfinished =
                    some.stream().mapToObj(metric::unfinishedIn).toList();
            narrowed.put(
                    name,
                    new Metric(
                            metric.name(), metric.label(), metric.unit(), values, estimate, unfinished, metric.kind()));
        });
        return new ExpectationVerdict(
                narrowed, some.stream().mapToObj(replications::get).toList(), replay, level);
    }

    /** Whether a statement is true or false of each replication, and not of their mean. */
    static boolean isOfReplications(Expectation.Over over) {
        return switch (over) {
            case EVERY, ANY, RATE -> true;
            case MEAN, INTERVAL -> false;
        };
    }

    /** The replications of which a statement about replications is true, or false; those that cannot tell are neither. */
    BitSet replications(Expectation stated, boolean holding) {
        return expected.replications(
                stated.in(expected.metric(stated.metric(), stated).unit()), holding);
    }

    /**
     * @throws InvalidInputException if the scenario does not measure such a metric
     */
    public Verdict of(Expectation stated) {
        Metric metric = expected.metric(stated.metric(), stated);
        Expectation expectation = stated.in(metric.unit());
        List<ExpectedRange> ranges = expected.ofMean(expectation, metric);
        String statement = words(expectation) + metric.label() + " "
                + String.join(" and ", ranges.stream().map(ExpectedRange::words).toList());
        return switch (expectation.over()) {
            case MEAN -> ofMean(expectation, statement, metric, ranges);
            case INTERVAL -> ofInterval(expectation, statement, metric, ranges);
            case RATE -> ofRate(expectation, statement);
            case EVERY -> ofEvery(expectation, statement, metric);
            case ANY -> {
                Occurrences holding = expected.occurrences(expectation, true);
                // One that observed nothing may be the one of which it is true.
                Outcome outcome = holding.times() > 0
                        ? Outcome.HELD
                        : holding.of() == 0 || expected.missing(expectation) > 0
                                ? Outcome.INCONCLUSIVE
                                : Outcome.VIOLATED;
                yield verdict(expectation, statement, outcome, MeasuredText.spread(metric), -1);
            }
        };
    }

    /**
     * Bounds are compared with the mean itself. A target is a claim of equality, for which the whole interval of the difference
     * has to be within the tolerance.
     */
    private Verdict ofMean(Expectation expectation, String statement, Metric metric, List<ExpectedRange> ranges) {
        List<ExpectedRange> bounds = ExpectedRanges.withoutTarget(expectation, ranges);
        Outcome outcome = ofMean(exactMean(metric), bounds);
        String measured = MeasuredText.mean(metric, bounds);
        TargetDifference difference = difference(expectation, metric);
        if (difference != null) {
            outcome = worse(outcome, difference.outcome());
            measured += difference.words(MeasuredText.unit(metric), outcome);
        }
        return verdict(expectation, statement, outcome, measured, -1);
    }

    /** Summed in decimals: a mean that is on its bound must not be rounded to the other side of it. */
    private static double exactMean(Metric metric) {
        double[] values = MeasuredText.observed(metric);
        return values.length == 0 || !Arrays.stream(values).allMatch(Double::isFinite)
                ? metric.estimate().value()
                : Arrays.stream(values)
                        .mapToObj(BigDecimal::valueOf)
                        .reduce(BigDecimal.ZERO, BigDecimal::add)
                        .divide(BigDecimal.valueOf(values.length), MathContext.DECIMAL128)
                        .doubleValue();
    }

    private static Outcome ofMean(double mean, List<ExpectedRange> ranges) {
        if (Double.isNaN(mean) || !ranges.stream().allMatch(ExpectedRange::isKnown)) {
            return Outcome.INCONCLUSIVE;
        }
        return ranges.stream().allMatch(range -> range.holds(mean)) ? Outcome.HELD : Outcome.VIOLATED;
    }

    /** How far a metric is from the target of an expectation, or null if it has none. */
    private @Nullable TargetDifference difference(Expectation expectation, Metric metric) {
        Expectation.Target target = expectation.target();
        if (target == null) {
            return null;
        }
        return target.value() instanceof Expectation.OtherMetric other
                ? TargetDifference.of(metric, expected.reference(other, expectation), target.tolerance(), level)
                : TargetDifference.of(
                        metric, ((Expectation.Constant) target.value()).value(), target.tolerance(), level);
    }

    private static Outcome worse(Outcome one, Outcome two) {
        return one == Outcome.VIOLATED || two == Outcome.VIOLATED
                ? Outcome.VIOLATED
                : one == Outcome.INCONCLUSIVE ? one : two;
    }

    private Verdict ofEvery(Expectation expectation, String statement, Metric metric) {
        Occurrences failures = expected.occurrences(expectation, false);
        if (failures.of() == 0) {
            return verdict(expectation, statement, Outcome.INCONCLUSIVE, MeasuredText.spread(metric), -1);
        }
        int failing = expected.replications(expectation, false).nextSetBit(0);
        return verdict(
                expectation,
                statement,
                failing < 0 ? Outcome.HELD : Outcome.VIOLATED,
                (failing < 0
                                ? MeasuredText.spread(metric)
                                : MeasuredText.quantity(metric.perReplication().get(failing), metric))
                        + "; fails in " + failures.words(level),
                failing);
    }

    /** Held if it is true of every value that the mean may have, violated if of none. */
    private Verdict ofInterval(Expectation expectation, String statement, Metric metric, List<ExpectedRange> ranges) {
        Estimate mean = MeanInterval.oneSidedBounds(MeasuredText.observed(metric), level, metric.kind());
        if (!mean.hasInterval() || !ranges.stream().allMatch(ExpectedRange::isKnown)) {
            return verdict(
                    expectation,
                    statement,
                    Outcome.INCONCLUSIVE,
                    MeasuredText.mean(metric, ranges) + "; too few for a confidence interval",
                    -1);
        }
        List<ExpectedRange> limits = ExpectedRanges.withoutTarget(expectation, ranges);
        boolean holds = limits.stream().allMatch(range -> range.holds(mean.low()) && range.holds(mean.high()));
        boolean fails = limits.stream().anyMatch(range -> mean.high() < range.low() || mean.low() > range.high());
        Outcome outcome = holds ? Outcome.HELD : fails ? Outcome.VIOLATED : Outcome.INCONCLUSIVE;
        // Another metric has noise of its own, which a range around its mean does not know.
        TargetDifference difference = difference(expectation, metric);
        if (difference != null) {
            outcome = worse(outcome, difference.outcome());
        }
        String bounds = EqualObservations.areIn(mean)
                ? ""
                : ", " + bounds(mean, ranges, outcome) + " at " + MeasuredText.percent(level);
        return verdict(
                expectation,
                statement,
                outcome,
                "mean " + MeasuredText.quantity(mean.value(), metric) + bounds + " over "
                        + MeasuredText.replications(mean.count())
                        + (difference == null
                                ? MeasuredText.ifAllEqual(mean)
                                : difference.words(MeasuredText.unit(metric), outcome)),
                -1);
    }

    /** The bound that decides: from the side of the limit if the statement holds, and from the other if it fails. */
    private static String bounds(Estimate mean, List<ExpectedRange> ranges, Outcome outcome) {
        boolean limitedBelow = ranges.stream().anyMatch(range -> range.low() > Double.NEGATIVE_INFINITY);
        boolean limitedAbove = ranges.stream().anyMatch(range -> range.high() < Double.POSITIVE_INFINITY);
        String low = "at least " + MeasuredText.number(mean.low());
        String high = "at most " + MeasuredText.number(mean.high());
        if (outcome == Outcome.INCONCLUSIVE || limitedBelow == limitedAbove) {
            return low + " and " + high + ", each";
        }
        return limitedBelow == (outcome == Outcome.HELD) ? low : high;
    }

    private Verdict ofRate(Expectation expectation, String statement) {
        Expectation.Share limits = Objects.requireNonNull(expectation.share());
        Occurrences occurrences = expected.occurrences(expectation, true);
        double high = occurrences.atMost(level);
        double low = occurrences.atLeast(level);
        boolean tooOften = limits.atMost() != null && low > limits.atMost();
        boolean tooRarely = limits.atLeast() != null && high < limits.atLeast();
        boolean holds = (limits.atMost() == null || high <= limits.atMost())
                && (limits.atLeast() == null || low >= limits.atLeast());
        return verdict(
                expectation,
                statement,
                tooOften || tooRarely ? Outcome.VIOLATED : holds ? Outcome.HELD : Outcome.INCONCLUSIVE,
                "true in "
                        + (limits.atMost() != null && !tooOften
                                ? occurrences.wordsFromAbove(level)
                                : occurrences.words(level)),
                tooOften || tooRarely
                        ? expected.replications(expectation, tooOften).nextSetBit(0)
                        : -1);
    }

    private Verdict verdict(
            Expectation expectation, String statement, Outcome outcome, String measured, int replication) {
        String kind =
                switch (expectation.over()) {
                    case MEAN, INTERVAL, RATE -> "stat";
                    case EVERY -> "always";
                    case ANY -> "sometimes";
                };
        int all = replications.size();
        int missing = expected.missing(expectation);
        // What was not observed may have been anything: it can speak against a statement about all, and never for it.
        boolean isUnseen = outcome == Outcome.HELD && missing > 0 && expectation.over() != Expectation.Over.ANY;
        boolean ofEach = isOfReplications(expectation.over());
        boolean isOpen = !ofEach && expected.isOpen(expectation);
        Outcome certain = isUnseen || isOpen ? Outcome.INCONCLUSIVE : outcome;
        int open = ofEach ? expected.open(expectation) : 0;
        int unobserved = missing - open;
        boolean named = outcome == Outcome.VIOLATED && replication >= 0;
        return new Verdict(
                expectation.id(),
                kind,
                statement,
                certain,
                measured + MeasuredText.observedIn(all - unobserved, all) + unfinished(expectation, isOpen, open),
                named
                        ? "replication " + replications.get(replication).index() + ", seed "
                                + replications.get(replication).seed()
                        : "",
                named ? replay.apply(replications.get(replication).seed()) : "");
    }

    /**
     * @param isOpen whether unfinished cases keep the verdict on the mean open
     * @param open replications that say nothing because of theirs
     */
    private String unfinished(Expectation expectation, boolean isOpen, int open) {
        Metric metric = expected.mostUnfinished(expectation);
        double allowed = expectation.unfinishedAtMost();
        String limit = ", where unfinished_at_most allows " + NumberText.percentWritten(allowed);
        if (open > 0) {
            return "; too many cases are unfinished in " + MeasuredText.replications(open) + limit;
        }
        return isOpen
                ? MeasuredText.unfinished(metric, allowed) + limit
                : MeasuredText.unfinished(metric, Metric.HARMLESS_UNFINISHED);
    }

    private static String words(Expectation expectation) {
        return switch (expectation.over()) {
            case MEAN -> "on average, ";
            case EVERY -> "in every replication, ";
            case ANY -> "in some replication, ";
            case INTERVAL -> "on average, by its confidence bounds, ";
            case RATE -> "in " + words(Objects.requireNonNull(expectation.share())) + " of replications, ";
        };
    }

    private static String words(Expectation.Share share) {
        String atLeast = share.atLeast() == null ? "" : "at least " + NumberText.percentWritten(share.atLeast());
        String atMost = share.atMost() == null ? "" : "at most " + NumberText.percentWritten(share.atMost());
        return atLeast + (atLeast.isEmpty() || atMost.isEmpty() ? "" : " and ") + atMost;
    }
}
