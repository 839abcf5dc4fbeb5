package io.omerta.sim.economics.study;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.economics.doublespend.FinalityStudy;
import io.omerta.sim.economics.doublespend.Marking;
import io.omerta.sim.economics.doublespend.PartitionStudy;
import io.omerta.sim.economics.doublespend.Topology;
import io.omerta.sim.economics.market.Figures;
import io.omerta.sim.economics.market.TaskLadder;
import io.omerta.sim.economics.market.book.CloudResponse;
import io.omerta.sim.economics.market.book.ComputeMarketStudy;
import io.omerta.sim.economics.market.book.ReservedTerms;
import io.omerta.sim.economics.market.posted.ReliabilityEquilibriumStudy;
import io.omerta.sim.economics.market.posted.ReliabilityStudy;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.ReplicationModel;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A study that its duration cuts short tells what one planned so short would. */
class EarlyEndTest {

    private static void assertSameObservations(EconomicStudy planned, long nanos, EconomicStudy reached) {
        Replicated whole = new Replicated(reached, 1);
        for (Observation seen : Replicated.cut(planned, nanos).observations()) {
            assertEquals(whole.mean(seen.name()), seen.value(), seen.name());
        }
    }

    private static void assertCurvesEndAfterTwoOfFour(ReplicationModel model) {
        List<CurvePanel> panels = model.panels().stream()
                .filter(CurvePanel.class::isInstance)
                .map(CurvePanel.class::cast)
                .toList();
        assertTrue(!panels.isEmpty());
        for (CurvePanel panel : panels) {
            assertArrayEquals(new double[] {1, 2, 3, 4}, panel.at(), panel.id());
            for (CurvePanel.Curve curve : panel.curves()) {
                assertTrue(Double.isFinite(curve.y()[1]), curve.name());
                assertEquals(Double.NaN, curve.y()[2], curve.name());
            }
        }
    }

    private static FinalityStudy finality(int trials) {
        return new FinalityStudy(
                Topology.ERDOS_RENYI, 20, List.of(0.0, 0.5), List.of(0.5), trials, 5, Marking.FIRST_DISCOVERER);
    }

    private static PartitionStudy partition(int attackers) {
        return new PartitionStudy(20, 1, 0.5, attackers, PartitionStudy.Spread.ONE_HOP);
    }

    private static ReliabilityStudy reliability(int rounds) {
        return new ReliabilityStudy(20, ReliabilityStudy.Demand.ALL_TIERS.tiers(), rounds);
    }

    private static ReliabilityEquilibriumStudy equilibrium(int rounds) {
        return new ReliabilityEquilibriumStudy(rounds, ReliabilityEquilibriumStudy.Restarts.MIXED);
    }

    private static ComputeMarketStudy market() {
        return new ComputeMarketStudy(
                List.of(Figures.MACHINE),
                Figures.HOSTS,
                new TaskLadder(List.of(new TaskLadder.Task("dear", 5_000_000, 5_000_000))),
                4,
                10,
                40,
                2,
                new ReservedTerms(4, 0.3, 0.6),
                CloudResponse.NONE,
                4);
    }

    @Test
    void paymentsThatWereNeverMadeAreNotFinal() {
        assertSameObservations(finality(40), 3 * VirtualTime.SECOND - 1, finality(3));
    }

    @Test
    void attackersThatNeverSpentDoNotCount() {
        assertSameObservations(partition(100), 3 * VirtualTime.SECOND - 1, partition(3));
    }

    @Test
    void hoursPerRoundAreThoseOfTheRoundsThatWereRun() {
        assertSameObservations(reliability(10), 400 * VirtualTime.HOUR - 1, reliability(2));
    }

    @Test
    void theLastRoundIsTheLastThatWasRun() {
        assertSameObservations(equilibrium(4), 600 * VirtualTime.HOUR - 1, equilibrium(2));
    }

    @Test
    void curvesSayNothingOfWhatWasNotReached() {
        assertCurvesEndAfterTwoOfFour(Replicated.cut(reliability(4), 450 * VirtualTime.HOUR));
        assertCurvesEndAfterTwoOfFour(Replicated.cut(equilibrium(4), 700 * VirtualTime.HOUR));
        assertCurvesEndAfterTwoOfFour(Replicated.cut(market(), 50 * VirtualTime.HOUR));
    }

    @Test
    void workThatWaitsForItsCheckpointIsNotLostAndHasNoCostYet() {
        List<Double> seen = Replicated.cut(market(), 1).observations().stream()
                .filter(one ->
                        List.of("hours.useful", "hours.lost", "cost.machine").contains(one.name()))
                .map(Observation::value)
                .toList();
        assertEquals(List.of(0.0, 0.0, Double.NaN), seen);
    }
}
