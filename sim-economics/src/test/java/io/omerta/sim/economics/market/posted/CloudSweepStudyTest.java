package io.omerta.sim.economics.market.posted;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.economics.market.Figures;
import io.omerta.sim.economics.market.HostSessions;
import io.omerta.sim.economics.market.Hosts;
import io.omerta.sim.economics.market.MachineClass;
import io.omerta.sim.economics.study.Replicated;
import java.util.List;
import org.junit.jupiter.api.Test;

class CloudSweepStudyTest {
    @Test
    void aCellIsTheMarketThatIsStudiedAloneElsewhere() {
        Replicated sweep = new Replicated(
                new CloudSweepStudy(Figures.MACHINE, Figures.HOSTS, 10, 20, List.of(6.0, 30.0), List.of(0.5), 40), 3);
        Replicated alone = new Replicated(
                new CloudImpactStudy(
                        Figures.MACHINE, Figures.HOSTS, 10, 20, 30, TaskValues.MIXED, 0.5, 40, PriceFloor.ALONE),
                3);
        assertEquals(8, sweep.mean("cells"));
        for (String metric : List.of("cost", "hours", "datacentre_profit", "surplus", "surplus_all")) {
            assertArrayEquals(alone.values(metric + ".change"), sweep.values(metric + ".c30.h0.5.mixed"), metric);
        }
    }

    @Test
    void everyCellIsInOneOfThreeClasses() {
        Replicated sweep = new Replicated(
                new CloudSweepStudy(Figures.MACHINE, Figures.HOSTS, 10, 20, List.of(6.0, 30.0), List.of(0.5), 40), 3);
        assertEquals(
                8, sweep.mean("cells.creation") + sweep.mean("cells.neutral") + sweep.mean("cells.cannibalisation"));
    }

    @Test
    void aSmallerLossIsARiseOfSurplus() {
        // A hundred data centres for six consumers: idle capital makes a loss. Homes that cost little and stay on
        // lessen it.
        MachineClass machine =
                new MachineClass("m", "m", 1, new MachineClass.OperatorCosts(300_000, 200_000, 0), 1_000, 1, 1);
        Hosts hosts = new Hosts(0.998, HostSessions.memoryless(0.999999, 5));
        Replicated sweep =
                new Replicated(new CloudSweepStudy(machine, hosts, 100, 20, List.of(6.0), List.of(0.5), 40), 1);
        assertEquals(4, sweep.mean("cells.surplus_all"));
    }

    @Test
    void datacentresThatNobodyCanAffordEarnAsBeforeWhileSurplusRises() {
        MachineClass dear =
                new MachineClass("m", "m", 800_000, new MachineClass.OperatorCosts(6_000_000, 0, 0), 80_000, 1, 1);
        Replicated sweep =
                new Replicated(new CloudSweepStudy(dear, Figures.HOSTS, 10, 20, List.of(6.0), List.of(0.5), 40), 1);
        assertEquals(4, sweep.mean("cells.creation"));
        assertEquals(0, sweep.mean("cells.neutral"));
        assertEquals(4, sweep.mean("cells.surplus"));
    }
}
