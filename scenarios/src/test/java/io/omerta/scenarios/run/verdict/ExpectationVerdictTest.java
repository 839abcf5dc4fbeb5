package io.omerta.scenarios.run.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.Expectation;
import io.omerta.scenarios.model.Expectation.Absolute;
import io.omerta.scenarios.model.Expectation.Constant;
import io.omerta.scenarios.model.Expectation.OtherMetric;
import io.omerta.scenarios.model.Expectation.Over;
import io.omerta.scenarios.model.Expectation.Relative;
import io.omerta.scenarios.model.Expectation.StandardErrors;
import io.omerta.scenarios.model.Expectation.Target;
import io.omerta.scenarios.model.Expectation.Tolerance;
import io.omerta.scenarios.model.Expectation.Value;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.stats.MeanInterval;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ExpectationVerdictTest {
    private static final double NOTHING = Double.NaN;

    /** Mean 100, standard error 10 / sqrt 3 = 5.7735. */
    private static final double[] T50 = {90, 100, 110};

    @Test
    void aMeanOnTheBoundHolds() {
        assertEquals(Outcome.HELD, bounds(Over.MEAN, 100.0, null, T50));
        assertEquals(Outcome.HELD, bounds(Over.MEAN, null, 100.0, T50));
    }

    @Test
    void aMeanBeyondTheBoundViolates() {
        assertEquals(Outcome.VIOLATED, bounds(Over.MEAN, 100.001, null, T50));
        assertEquals(Outcome.VIOLATED, bounds(Over.MEAN, null, 99.999, T50));
    }

    @Test
    void everyBoundThatIsGivenMustHold() {
        assertEquals(Outcome.HELD, bounds(Over.MEAN, 99.0, 101.0, T50));
        assertEquals(Outcome.VIOLATED, bounds(Over.MEAN, 99.0, 99.5, T50));
        assertEquals(Outcome.VIOLATED, bounds(Over.MEAN, 100.5, 101.0, T50));
    }

    @Test
    void everyReplicationMustHoldOverEvery() {
        assertEquals(Outcome.HELD, bounds(Over.EVERY, 90.0, null, T50));
        assertEquals(Outcome.VIOLATED, bounds(Over.EVERY, 90.5, null, T50));
    }

    @Test
    void oneReplicationMustHoldOverAny() {
        assertEquals(Outcome.HELD, bounds(Over.ANY, 110.0, null, T50));
        assertEquals(Outcome.VIOLATED, bounds(Over.ANY, 110.5, null, T50));
    }

    /** Bounds at 95 %: 100 - 16.86 and 100 + 16.86, by t(0.95, 2) = 2.920. */
    @Test
    void anIntervalHoldsOnceItsOneSidedBoundIsOnTheRightSide() {
        assertEquals(Outcome.HELD, bounds(Over.INTERVAL, null, 116.9, T50));
        assertEquals(Outcome.INCONCLUSIVE, bounds(Over.INTERVAL, null, 116.8, T50));
        assertEquals(Outcome.INCONCLUSIVE, bounds(Over.INTERVAL, null, 83.2, T50));
        assertEquals(Outcome.VIOLATED, bounds(Over.INTERVAL, null, 83.1, T50));
    }

    @Test
    void anIntervalNamesTheBoundThatDecides() {
        assertTrue(interval(116.9).contains(", at most 116.86 at 95 %"), interval(116.9));
        assertTrue(interval(83.1).contains(", at least 83.141 at 95 %"), interval(83.1));
        assertTrue(interval(100).contains(", at least 83.141 and at most 116.86, each at 95 %"), interval(100));
    }

    @Test
    void equalReplicationsClaimNoConfidenceInTheirMean() {
        String measured = verdicts(Map.of("t50", metric("t50", 0, 0, 0)))
                .of(expect(Over.INTERVAL, null, 0.001, null))
                .measured();
        assertEquals(
                "mean 0 ms over 3 replications; the same in all, taken as exact: another value has a probability below"
                        + " 63.2 %, with 95 % confidence",
                measured);
    }

    private static String interval(double atMost) {
        return verdicts(Map.of("t50", metric("t50", T50)))
                .of(expect(Over.INTERVAL, null, atMost, null))
                .measured();
    }

    @Test
    void oneReplicationHasNoIntervalToJudge() {
        assertEquals(Outcome.INCONCLUSIVE, bounds(Over.INTERVAL, null, 1000.0, 1));
    }

    /** After no occurrence in three the probability is at most 1 - 0.05^(1/3) = 0.632 at 95 %. */
    @Test
    void aRateHoldsOnceItsBoundIsBelowTheLimit() {
        assertEquals(Outcome.HELD, rate(111.0, 0.64));
        assertEquals(Outcome.INCONCLUSIVE, rate(111.0, 0.63));
    }

    /** After three of three it is at least 0.05^(1/3) = 0.368. */
    @Test
    void aRateIsViolatedOnceItsBoundIsAboveTheLimit() {
        assertEquals(Outcome.VIOLATED, rate(90.0, 0.36));
        assertEquals(Outcome.INCONCLUSIVE, rate(90.0, 0.37));
    }

    @Test
    void aRateThatIsTooHighNamesAReplicationToLookAt() {
        Verdict verdict =
                verdicts(Map.of("t50", metric("t50", 1, 100, 100))).of(rateOf(90.0, new Expectation.Share(null, 0.01)));

        assertEquals(Outcome.VIOLATED, verdict.outcome());
        assertEquals("replay 701", verdict.replay());
    }

    @Test
    void aShareThatMustBeLargeIsJudgedByTheOtherBound() {
        assertEquals(Outcome.HELD, outcome(rateOf(90.0, new Expectation.Share(0.36, null)), "t50", T50));
        assertEquals(Outcome.INCONCLUSIVE, outcome(rateOf(90.0, new Expectation.Share(0.37, null)), "t50", T50));
        assertEquals(Outcome.VIOLATED, outcome(rateOf(111.0, new Expectation.Share(0.64, null)), "t50", T50));
    }

    @Test
    void whatHeldInEveryReplicationSaysHowProbableAFailureMayStillBe() {
        Verdict verdict = verdicts(Map.of("t50", metric("t50", T50))).of(expect(Over.EVERY, 90.0, null, null));

        assertTrue(
                verdict.measured().endsWith("fails in 0 of 3 seeds: probability below 63.2 %, with 95 % confidence"),
                verdict.measured());
    }

    /** The difference from 97 lies between 3 - 16.86 and 3 + 16.86, by t(0.95, 2) = 2.920. */
    @Test
    void equalityHoldsOnceTheWholeIntervalIsWithinTheTolerance() {
        assertEquals(Outcome.HELD, target(new Constant(97), new Absolute(19.9)));
        assertEquals(Outcome.INCONCLUSIVE, target(new Constant(97), new Absolute(19.8)));
        assertEquals(Outcome.INCONCLUSIVE, target(new Constant(103), new Absolute(3)));
    }

    @Test
    void equalityIsViolatedOnceTheWholeIntervalIsBeyondTheTolerance() {
        assertEquals(Outcome.INCONCLUSIVE, target(new Constant(80), new Absolute(3.2)));
        assertEquals(Outcome.VIOLATED, target(new Constant(80), new Absolute(3.1)));
        assertEquals(Outcome.VIOLATED, target(new Constant(120), new Absolute(3.1)));
    }

    @Test
    void noiseNeverMakesAMeanEqual() {
        Expectation expectation = expect(Over.MEAN, null, null, new Target(new Constant(100), new Absolute(1)));

        assertEquals(Outcome.HELD, outcome(expectation, "t50", 99.9, 100, 100.1));
        assertEquals(Outcome.INCONCLUSIVE, outcome(expectation, "t50", 0, 100, 200));
    }

    @Test
    void aRelativeToleranceIsAFractionOfTheTarget() {
        Expectation expectation = expect(Over.MEAN, null, null, new Target(new Constant(125), new Relative(0.2)));

        assertEquals(Outcome.HELD, outcome(expectation, "t50", 100));
        assertEquals(Outcome.VIOLATED, outcome(expectation, "t50", 99.9));
    }

    @Test
    void aThresholdIsPrintedAsItIsWritten() {
        Verdict verdict = verdicts(Map.of("t50", metric("t50", 0.99999))).of(expect(Over.MEAN, 0.999996, null, null));

        assertTrue(verdict.statement().endsWith(" is at least 0.999996 ms"), verdict.statement());
        assertTrue(verdict.measured().startsWith("mean 0.99999 ms"), verdict.measured());
    }

    @Test
    void aRelativeToleranceOfANegativeTargetReachesBothWays() {
        Expectation expectation = expect(Over.MEAN, null, null, new Target(new Constant(-10), new Relative(0.1)));

        assertEquals(Outcome.HELD, outcome(expectation, "t50", -9));
        assertEquals(Outcome.HELD, outcome(expectation, "t50", -11));
        assertEquals(Outcome.VIOLATED, outcome(expectation, "t50", -11.1));
    }

    /** One standard error has the probability 0.6827; after three replications that is 1.321 of them, or 7.627. */
    @Test
    void standardErrorsAreWidenedByStudentsTForFewReplications() {
        assertEquals(Outcome.HELD, target(new Constant(105.77), new StandardErrors(1)));
        assertEquals(Outcome.INCONCLUSIVE, target(new Constant(107.6), new StandardErrors(1)));
        assertEquals(Outcome.VIOLATED, target(new Constant(107.7), new StandardErrors(1)));
    }

    @Test
    void threeReplicationsCannotConfirmToWithinThreeStandardErrors() {
        assertEquals(Outcome.INCONCLUSIVE, target(new Constant(100), new StandardErrors(3)));
    }

    /** Three standard errors have the probability 0.0027; nine equal signs have 0.0039, and ten 0.0020. */
    @Test
    void replicationsThatAreAllEqualShowADifferenceInStandardErrorsOnlyIfTheyAreMany() {
        Expectation expectation = expect(Over.MEAN, null, null, new Target(new Constant(0.5), new StandardErrors(3)));

        Verdict ofTwo = verdicts(Map.of("t50", metric("t50", 3, 3))).of(expectation);

        assertEquals(Outcome.INCONCLUSIVE, ofTwo.outcome());
        assertTrue(
                ofTwo.measured().endsWith("all are equal, which may be chance with fewer than 10"), ofTwo.measured());
        assertEquals(Outcome.INCONCLUSIVE, outcome(expectation, "t50", new double[9]));
        assertEquals(Outcome.VIOLATED, outcome(expectation, "t50", new double[10]));
    }

    @Test
    void standardErrorsOfOneReplicationAreUnknown() {
        Expectation expectation = expect(Over.MEAN, null, null, new Target(new Constant(100), new StandardErrors(3)));

        assertEquals(Outcome.INCONCLUSIVE, outcome(expectation, "t50", 100));
    }

    @Test
    void theMeanOfAnotherMetricIsATarget() {
        Target target = new Target(new OtherMetric("t90"), new Absolute(1));

        assertEquals(Outcome.HELD, both(Over.MEAN, target, T50, new double[] {90.5, 100.6, 110.4}));
        assertEquals(Outcome.INCONCLUSIVE, both(Over.MEAN, target, T50, new double[] {80, 110, 113}));
        assertEquals(Outcome.VIOLATED, both(Over.MEAN, target, T50, new double[] {92, 102, 112}));
    }

    @Test
    void overEveryEachReplicationIsComparedWithItsOwnValueOfTheOtherMetric() {
        Target target = new Target(new OtherMetric("t90"), new Absolute(1));

        assertEquals(Outcome.HELD, both(Over.EVERY, target, T50, new double[] {91, 99, 110}));
        assertEquals(Outcome.VIOLATED, both(Over.EVERY, target, T50, new double[] {100, 100, 100}));
        assertEquals(Outcome.HELD, both(Over.ANY, target, T50, new double[] {0, 0, 110}));
    }

    @Test
    void aReplicationWithoutTheOtherMetricIsNotCompared() {
        Target target = new Target(new OtherMetric("t90"), new Absolute(1));

        assertEquals(Outcome.INCONCLUSIVE, both(Over.EVERY, target, T50, new double[] {90, NOTHING, 110}));
        assertEquals(Outcome.VIOLATED, both(Over.EVERY, target, T50, new double[] {90, NOTHING, 100}));
        assertEquals(Outcome.INCONCLUSIVE, both(Over.EVERY, target, T50, new double[] {NOTHING, NOTHING, NOTHING}));
        assertEquals(Outcome.INCONCLUSIVE, both(Over.ANY, target, T50, new double[] {NOTHING, NOTHING, NOTHING}));
        assertEquals(Outcome.INCONCLUSIVE, both(Over.MEAN, target, T50, new double[] {NOTHING, NOTHING, NOTHING}));
    }

    @Test
    void aMetricThatNoReplicationObservedIsInconclusive() {
        for (Over over : Over.values()) {
            Expectation expectation =
                    over == Over.RATE ? rateOf(0.0, new Expectation.Share(0.5, 0.6)) : expect(over, 0.0, null, null);
            assertEquals(Outcome.INCONCLUSIVE, outcome(expectation, "t50", NOTHING, NOTHING), over.name());
        }
    }

    @Test
    void aReplicationThatObservedNothingMayHaveBeenAnything() {
        assertEquals(Outcome.INCONCLUSIVE, bounds(Over.EVERY, 90.0, null, NOTHING, 100, 100));
        assertEquals(Outcome.VIOLATED, bounds(Over.EVERY, 90.0, null, NOTHING, 100, 80));
        assertEquals(Outcome.INCONCLUSIVE, bounds(Over.ANY, 110.0, null, NOTHING, 100, 100));
        assertEquals(Outcome.HELD, bounds(Over.ANY, 110.0, null, NOTHING, 100, 110));
        assertEquals(Outcome.INCONCLUSIVE, bounds(Over.MEAN, 90.0, null, NOTHING, 100, 100));
        assertEquals(Outcome.INCONCLUSIVE, bounds(Over.INTERVAL, 90.0, null, NOTHING, 100, 100));
        assertEquals(
                Outcome.INCONCLUSIVE,
                outcome(rateOf(90.0, new Expectation.Share(0.1, null)), "t50", NOTHING, 100, 100));
    }

    @Test
    void aVerdictSaysInHowManyReplicationsItsMetricWasObserved() {
        Verdict verdict =
                verdicts(Map.of("t50", metric("t50", NOTHING, 100, 100))).of(expect(Over.EVERY, 90.0, null, null));

        assertTrue(verdict.measured().endsWith("; observed in 2 of 3 replications"), verdict.measured());
    }

    @Test
    void theFirstReplicationThatViolatesIsNamedWithItsReplayCommand() {
        Verdict verdict = verdicts(Map.of("t50", metric("t50", 100, 89, 88))).of(expect(Over.EVERY, 90.0, null, null));

        assertEquals("replication 1, seed 701", verdict.evidence());
        assertEquals("replay 701", verdict.replay());
        assertTrue(verdict.measured().startsWith("89"), verdict.measured());
    }

    @Test
    void aMeanThatViolatesHasNoReplicationToBlame() {
        Verdict verdict = verdicts(Map.of("t50", metric("t50", T50))).of(expect(Over.MEAN, 200.0, null, null));

        assertEquals(Outcome.VIOLATED, verdict.outcome());
        assertEquals("", verdict.evidence());
        assertEquals("", verdict.replay());
    }

    @Test
    void theVerdictSaysWhatWasExpectedAndMeasured() {
        Verdict verdict = verdicts(Map.of("t50", metric("t50", T50))).of(expect(Over.MEAN, 95.0, null, null));

        assertEquals("some-id", verdict.id());
        assertEquals("stat", verdict.kind());
        assertTrue(verdict.statement().contains("label of t50 is at least 95"), verdict.statement());
        assertTrue(verdict.measured().contains("mean 100"), verdict.measured());
    }

    @Test
    void anUnknownMetricIsRefusedWithTheOnesThereAre() {
        ExpectationVerdict verdicts = verdicts(Map.of("t90", metric("t90", 1)));

        InvalidInputException refused =
                assertThrows(InvalidInputException.class, () -> verdicts.of(expect(Over.MEAN, 0.0, null, null)));
        String message = String.valueOf(refused.getMessage());
        assertTrue(message.contains("\"t50\"") && message.contains("t90") && message.contains("some-id"), message);
    }

    @Test
    void anUnknownMetricToCompareWithIsRefused() {
        ExpectationVerdict verdicts = verdicts(Map.of("t50", metric("t50", 1)));
        Target target = new Target(new OtherMetric("t99"), new Absolute(1));

        assertThrows(InvalidInputException.class, () -> verdicts.of(expect(Over.MEAN, null, null, target)));
    }

    @Test
    void aMeanOnItsBoundIsNotRoundedToTheOtherSide() {
        assertEquals(Outcome.HELD, bounds(Over.MEAN, 0.8, null, 0.7, 0.7, 1));
    }

    @Test
    void aValueAtTheEdgeOfItsToleranceIsWithinIt() {
        Target one = new Target(new Constant(1), new Absolute(0.1));
        Target less = new Target(new Constant(0.8), new Absolute(0.1));

        assertEquals(Outcome.HELD, outcome(expect(Over.MEAN, null, null, one), "t50", 1.1, 1.1, 1.1));
        assertEquals(Outcome.HELD, outcome(expect(Over.EVERY, null, null, less), "t50", 0.7, 0.7, 0.7));
        assertEquals(Outcome.VIOLATED, outcome(expect(Over.MEAN, null, null, one), "t50", 1.1001, 1.1001, 1.1001));
    }

    @Test
    void anInfiniteMeanEqualsNoNumber() {
        for (Tolerance tolerance : List.of(new Absolute(1), new StandardErrors(1))) {
            Expectation hundred = expect(Over.MEAN, null, null, new Target(new Constant(100), tolerance));

            assertEquals(Outcome.VIOLATED, outcome(hundred, "t50", 100, 100, Double.POSITIVE_INFINITY));
        }
    }

    @Test
    void anotherMetricIsComparedInTheSameUnit() {
        Map<String, Metric> metrics = Map.of(
                "t50", metric("t50", 900, 1100, 1500),
                "same", metric("same", "the same in seconds", "s", 0.9, 1.1, 1.5),
                "longer", metric("longer", "longer time", "s", 900, 1100, 1500));

        for (Over over : List.of(Over.MEAN, Over.EVERY, Over.INTERVAL)) {
            assertEquals(
                    Outcome.HELD, equal(metrics, over, "same", new Absolute(0)).outcome());
            assertEquals(
                    Outcome.VIOLATED,
                    equal(metrics, over, "longer", new Absolute(0)).outcome());
        }
    }

    @Test
    void anIntervalCountsTheNoiseOfTheOtherMetric() {
        Target other = new Target(new OtherMetric("t90"), new Absolute(1));

        assertEquals(Outcome.INCONCLUSIVE, both(Over.INTERVAL, other, new double[] {100, 100, 100}, T50));
        assertEquals(Outcome.HELD, both(Over.INTERVAL, other, T50, T50));
    }

    @Test
    void manyStandardErrorsCanStillShowADifference() {
        double[] values = IntStream.range(0, 30).mapToDouble(i -> i % 3).toArray();
        Target far = new Target(new Constant(100), new StandardErrors(10));

        assertEquals(Outcome.VIOLATED, outcome(expect(Over.MEAN, null, null, far), "t50", values));
    }

    @Test
    void aComparisonWithATheoryReadsAsASentence() {
        Map<String, Metric> metrics = Map.of(
                "t50", metric("t50", T50),
                "theory", metric("theory", "the same by Erlang", "ms", 100.123456, 100.123456, 100.123456));

        Verdict verdict = equal(metrics, Over.MEAN, "theory", new Relative(0.05));

        assertTrue(verdict.statement().contains("t50 equals the same by Erlang"), verdict.statement());
        assertTrue(verdict.measured().endsWith("where 5.01 ms is allowed"), verdict.measured());
    }

    private static Verdict equal(Map<String, Metric> metrics, Over over, String other, Tolerance tolerance) {
        return verdicts(metrics).of(expect(over, null, null, new Target(new OtherMetric(other), tolerance)));
    }

    private static Outcome bounds(Over over, @Nullable Double atLeast, @Nullable Double atMost, double... values) {
        return outcome(expect(over, atLeast, atMost, null), "t50", values);
    }

    /** Of the three values, as many as are at least so large. */
    private static Outcome rate(double atLeast, double inAtMost) {
        return outcome(rateOf(atLeast, new Expectation.Share(null, inAtMost)), "t50", T50);
    }

    private static Expectation rateOf(double atLeast, Expectation.Share share) {
        return new Expectation("some-id", "t50", null, Over.RATE, atLeast, null, null, share);
    }

    private static Outcome target(Value value, Tolerance tolerance) {
        return outcome(expect(Over.MEAN, null, null, new Target(value, tolerance)), "t50", T50);
    }

    private static Outcome outcome(Expectation expectation, String name, double... values) {
        return verdicts(Map.of(name, metric(name, values))).of(expectation).outcome();
    }

    private static Outcome both(Over over, Target target, double[] t50, double[] t90) {
        Map<String, Metric> metrics = new LinkedHashMap<>();
        metrics.put("t50", metric("t50", t50));
        metrics.put("t90", metric("t90", t90));
        return verdicts(metrics).of(expect(over, null, null, target)).outcome();
    }

    private static ExpectationVerdict verdicts(Map<String, Metric> metrics) {
        List<ReplicationTrace> replications = List.of(
                new ReplicationTrace(0, 700, 1, ""),
                new ReplicationTrace(1, 701, 1, ""),
                new ReplicationTrace(2, 702, 1, ""));
        return new ExpectationVerdict(metrics, replications, seed -> "replay " + seed, 0.95);
    }

    private static Expectation expect(
            Over over, @Nullable Double atLeast, @Nullable Double atMost, @Nullable Target target) {
        return new Expectation("some-id", "t50", null, over, atLeast, atMost, target);
    }

    private static Metric metric(String name, double... values) {
        return metric(name, "label of " + name, "ms", values);
    }

    private static Metric metric(String name, String label, String unit, double... values) {
        return new Metric(
                name, label, unit, Arrays.stream(values).boxed().toList(), MeanInterval.studentT(values, 0.95));
    }
}
