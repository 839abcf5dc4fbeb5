package io.omerta.sim.economics.doublespend;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.economics.study.Replicated;
import java.util.List;
import org.junit.jupiter.api.Test;

class BoundariesTest {

    private static Replicated penalty(int people, double attackers) {
        return new Replicated(new PenaltyStudy(people, attackers, 50, List.of(0.5), List.of(1.0)), 1);
    }

    @Test
    void twentyNineInAHundredAreTwentyNineAttackers() {
        String inflation = "inflation.detection0.5.penalty1";
        assertEquals(penalty(100, 0.295).mean(inflation), penalty(100, 0.29).mean(inflation));
    }

    @Test
    void aPartThatIsWholeOnPaperIsNotRoundedDownFurther() {
        // 0.58 of 50 are 29, as 0.59 of them are
        Replicated finality = new Replicated(
                new FinalityStudy(
                        Topology.ERDOS_RENYI, 51, List.of(1.0), List.of(0.58, 0.59), 3, 5, Marking.FIRST_DISCOVERER),
                1);
        assertEquals(
                finality.mean("finality.median.peers0.59.connectivity1"),
                finality.mean("finality.median.peers0.58.connectivity1"));
        assertArrayEquals(accepted(0.59), accepted(0.58));
    }

    private static double[] accepted(double firstPart) {
        return new Replicated(new PartitionStudy(50, 0.5, firstPart, 100, PartitionStudy.Spread.ONE_HOP), 3)
                .values("spends.accepted");
    }

    @Test
    void sevenOfTwentyFivePeersAreTwentyEightInAHundred() {
        assertEquals(acceptedAsking(0.27), acceptedAsking(0.28));
    }

    private static double acceptedAsking(double confirmations) {
        return new Replicated(
                        new RaceStudy(
                                26, 1, 1, 0.02, 0.02, 0.45, 1, RaceStudy.Relay.BOTH, List.of(1.0), confirmations, 100),
                        1)
                .mean("accepted.asking.1");
    }

    @Test
    void anEconomyWithoutAttackersIsStable() {
        assertEquals(100, penalty(10, 0.05).mean("stable.detection0.5.penalty1"));
    }

    @Test
    void aWeightAtTheLimitOfAClassIsInTheHigherOne() {
        assertEquals(2, WeightStudy.weightClass(WeightStudy.weight(0.9, 0.9, 0.7, 0)));
    }

    @Test
    void paymentsThatNeverBecomeFinalWeighAsTheSlowest() {
        Replicated apart = new Replicated(new WeightStudy(0, 1, 0.5, 0, WeightStudy.Inputs.SIMULATED), 1);
        assertEquals(0.3 + 0.3 + 0.1 + 0.2, apart.mean("currency.weight"), 1e-12);
    }
}
