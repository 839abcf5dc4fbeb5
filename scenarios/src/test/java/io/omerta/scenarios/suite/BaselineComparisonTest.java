package io.omerta.scenarios.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.suite.AttackResult.Measure;
import io.omerta.scenarios.suite.AttackResult.Trial;
import io.omerta.sim.record.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class BaselineComparisonTest {
    @Test
    void theSameResultAgainIsNoChange() {
        assertEquals(
                List.of(), compare(attack(0, days(100)), attack(0, days(100))).lines());
    }

    @Test
    void aFallOfTheBreakEvenByMoreThanATenthIsARegression() {
        BaselineComparison comparison = compare(attack(0, days(100)), attack(0, days(89)));

        assertEquals(1, comparison.verdicts().size());
        assertEquals(Outcome.VIOLATED, comparison.verdicts().get(0).outcome());
    }

    @Test
    void aSmallerFallIsNone() {
        assertEquals(
                List.of(), compare(attack(0, days(100)), attack(0, days(91))).verdicts());
    }

    @Test
    void anAttackThatNeverPaidOffAndNowDoesIsARegression() {
        assertEquals(
                1,
                compare(attack(0, days(Double.NaN)), attack(0, days(5000)))
                        .verdicts()
                        .size());
    }

    @Test
    void aReturnOutsideTheIntervalsOfBothRunsIsAChange() {
        BaselineComparison near = compare(attack(0, gain(10, 2)), attack(0, gain(11, 2)));
        BaselineComparison far = compare(attack(0, gain(10, 2)), attack(0, gain(13, 2)));

        assertEquals(List.of(), near.lines());
        assertEquals(List.of("A1 defended: return was 10.0 ± 2.0 cr, is 13.0 ± 2.0 cr"), far.lines());
        assertEquals(List.of(), far.verdicts());
    }

    @Test
    void aSuccessInSoManyMoreSeedsThatChanceDoesNotExplainItIsAChange() {
        // 0 of 100 leaves up to 2.95 %; 5 of 100 is at least 1.99 %, 7 of 100 at least 3.33 %.
        assertEquals(List.of(), compare(attack(0, days(1)), attack(5, days(1))).lines());
        assertEquals(1, compare(attack(0, days(1)), attack(7, days(1))).lines().size());
    }

    @Test
    void anAttackThatTheBaselineDoesNotKnowIsAChange() {
        AttackRecord empty = new AttackRecord("unknown", List.of());
        String line = BaselineComparison.of("before", empty, List.of(attack(0, days(1))), any -> false)
                .lines()
                .get(0);

        assertTrue(line.contains("absent"), line);
    }

    @Test
    void aMeasureThatIsObservedInOneRunOnlyIsAChange() {
        AttackResult seen = attack(0, gain(10, 2));
        AttackResult unseen = attack(0, gain(Double.NaN, 0));

        assertEquals(1, compare(seen, unseen).lines().size());
        assertEquals(1, compare(unseen, seen).lines().size());
        assertEquals(List.of(), compare(unseen, unseen).lines());
    }

    @Test
    void anAttackThatIsFoundAsSoonButSeldomIsAChange() {
        assertEquals(
                List.of(), compare(attack(0, found(100)), attack(0, found(97))).lines());
        assertEquals(
                List.of("A1 defended: detection was 5.0 ± 1.0 s, is 5.0 ± 1.0 s (in 10 of 100)"),
                compare(attack(0, found(100)), attack(0, found(10))).lines());
    }

    @Test
    void soIsOneOfWhichFewerCasesAreFinishedIfTheBaselineKnowsThat() {
        assertEquals(
                List.of("A1 defended: detection was 5.0 ± 1.0 s, is 5.0 ± 1.0 s (60 % unfinished)"),
                compare(attack(0, found(100)), attack(0, found(100, 0.6))).lines());
        assertEquals(
                List.of(),
                compare(attack(0, found(100, Double.NaN)), attack(0, found(100, 0.6)))
                        .lines());
    }

    private static Measure found(int times) {
        return found(times, 0);
    }

    private static Measure found(int times, double unfinished) {
        return new Measure(Measure.DETECTION, "defended", "detection", "s", 5, 4, 6, List.of(), times, 100, unfinished);
    }

    private static BaselineComparison compare(AttackResult before, AttackResult now) {
        return BaselineComparison.of(
                "before", new AttackRecord("unknown", List.of(before)), List.of(now), any -> false);
    }

    private static AttackResult attack(int succeeded, Measure measure) {
        return new AttackResult(
                "A1",
                "economy",
                "a01",
                "Some attack",
                Outcome.HELD,
                true,
                0.95,
                List.of(new Trial("defended", List.of(), Outcome.HELD, succeeded, 100, succeeded + " of 100")),
                List.of(measure));
    }

    private static Measure days(double value) {
        return new Measure(Measure.BREAK_EVEN, "defended", "break-even", "d", value, value, value, List.of(), 0, 0, 0);
    }

    private static Measure gain(double value, double halfWidth) {
        return new Measure(
                Measure.RETURN,
                "defended",
                "return",
                "cr",
                value,
                value - halfWidth,
                value + halfWidth,
                List.of(),
                0,
                0,
                0);
    }
}
