package io.omerta.sim.economics.market.book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.economics.market.Figures;
import io.omerta.sim.economics.market.MachineClass;
import io.omerta.sim.economics.study.Replicated;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClassMarketTest {
    private static final int HOURS = 24 * 42;
    private static final ReservedTerms NOTHING_RESERVED = new ReservedTerms(4, 0, 0);
    private static final ReservedTerms RESERVED = new ReservedTerms(4, 0.4, 0.7);

    private static ClassMarket after(int hours, int homes, ReservedTerms terms, CloudResponse response, long seed) {
        ComputeMarketStudy study = new ComputeMarketStudy(
                List.of(Figures.MACHINE), Figures.HOSTS, Figures.TASKS, 6, homes, 100, 2, terms, response, 42);
        ClassMarket market = new ClassMarket(study, Figures.MACHINE, 1, new RandomStreams(seed));
        for (int hour = 0; hour < hours; hour++) {
            market.hour();
        }
        return market;
    }

    @Test
    void everyHourPaymentsBalanceCapacitySufficesAndSurplusIsValueLessCost() {
        for (CloudResponse response : CloudResponse.values()) {
            for (int seed = 0; seed < 10; seed++) {
                String at = response + ", seed " + seed;
                ClassMarket market = after(HOURS, 30, RESERVED, response, seed);
                assertEquals(0, market.unbalancedHours(), at);
                assertEquals(0, market.overcommittedHours(), at);
                assertEquals(market.valueLessCostMicros(), market.surplus().totalMicros(), at);
                ClassMarket.Volume volume = market.volume();
                assertTrue(volume.homeHours() > 0 && volume.firmHours() > 0, "nothing was traded, " + at);
            }
        }
    }

    @Test
    void machinesAreReservedAndPaidForEvenWhileIdle() {
        long reserved = 0;
        long idle = 0;
        for (int seed = 0; seed < 10; seed++) {
            ClassMarket.Volume volume =
                    after(HOURS, 0, RESERVED, CloudResponse.NONE, seed).volume();
            reserved += volume.reservedHours();
            idle += volume.reservedIdleHours();
            ClassMarket.Volume without =
                    after(HOURS, 0, NOTHING_RESERVED, CloudResponse.NONE, seed).volume();
            assertEquals(0, without.reservedHours(), "seed " + seed);
        }
        assertTrue(idle > 0 && reserved > idle, reserved + " hours reserved, " + idle + " idle");
    }

    @Test
    void operatorsThatAnswerWithADiscountReserveMore() {
        long answered = 0;
        long unanswered = 0;
        for (int seed = 0; seed < 10; seed++) {
            answered += after(HOURS, 60, RESERVED, CloudResponse.RESERVED_DISCOUNT, seed)
                    .volume()
                    .reservedHours();
            unanswered += after(HOURS, 60, RESERVED, CloudResponse.NONE, seed)
                    .volume()
                    .reservedHours();
        }
        assertTrue(answered > unanswered, answered + " <= " + unanswered);
    }

    @Test
    void anIdleDatacentreIsChargedForCapitalAndIdleHours() {
        // Six data centres of five machines: whatever is sold, all thirty are paid for.
        ClassMarket market = after(1, 0, NOTHING_RESERVED, CloudResponse.NONE, 1);
        long sold = market.volume().firmHours();
        long cost = 30 * 300_000 + sold * 200_000 + (30 - sold) * 50_000;
        assertEquals(market.volume().datacentreMicros() - cost, market.surplus().datacentreMicros());
    }

    @Test
    void volunteersRaiseTheSurplusOfAllAndLowerThatOfDatacentres() {
        long withHomes = 0;
        long without = 0;
        for (int seed = 0; seed < 10; seed++) {
            Surplus mixed = after(HOURS, 60, RESERVED, CloudResponse.NONE, seed).surplus();
            Surplus alone = after(HOURS, 0, RESERVED, CloudResponse.NONE, seed).surplus();
            withHomes += mixed.totalMicros();
            without += alone.totalMicros();
            assertTrue(mixed.datacentreMicros() < alone.datacentreMicros(), "seed " + seed);
        }
        assertTrue(withHomes > without, withHomes + " <= " + without);
    }

    @Test
    void hoursOfDatacentresAtTheLowestPriceAreNotThoseOfVolunteers() {
        MachineClass free = new MachineClass("free", "free", 1, new MachineClass.OperatorCosts(0, 0, 0), 0, 1, 1);
        Replicated market = new Replicated(
                new ComputeMarketStudy(
                        List.of(free), Figures.HOSTS, Figures.TASKS, 4, 0, 10, 2, RESERVED, CloudResponse.NONE, 2),
                1);
        assertEquals(0, market.mean("hours.home"));
    }

    @Test
    void everyConsumerBelongsToAClass() {
        List<MachineClass> thirds = Stream.of("a", "b", "c")
                .map(key -> new MachineClass(key, key, 800_000, Figures.MACHINE.datacentre(), 80_000, 1 / 3.0, 1 / 3.0))
                .toList();
        for (int consumers = 1; consumers <= 3; consumers++) {
            ComputeMarket market = new ComputeMarket(
                    new ComputeMarketStudy(
                            thirds, Figures.HOSTS, Figures.TASKS, 4, 0, consumers, 2, RESERVED, CloudResponse.NONE, 7),
                    new RandomStreams(1));
            for (int hour = 0; hour < 7 * 24; hour++) {
                market.hour();
            }
            assertEquals(consumers, market.count(one -> one.usefulHours() > 0 ? 1 : 0));
        }
    }

    @Test
    void anAnswerToVolunteersIsNeverASmallerDiscount() {
        Datacentres idle =
                new Datacentres(Figures.MACHINE, 1, CloudResponse.RESERVED_DISCOUNT, new ReservedTerms(4, 0.7, 0.6));
        idle.endHour(true);
        assertEquals(idle.reservedAsk(idle.all()[0], false), idle.reservedAsk(idle.all()[0], true));
    }
}
