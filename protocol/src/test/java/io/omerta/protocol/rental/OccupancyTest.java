package io.omerta.protocol.rental;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.rental.Notice.Reason;
import io.omerta.protocol.rental.Occupancy.Rules;
import io.omerta.protocol.rental.Occupancy.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OccupancyTest {
    private static final long TURN = 20_000;
    private static final long LONG_NOTICE = 3_600_000;
    private static final Rules TURNS = new Rules(25_000, TURN, LONG_NOTICE, false);
    private static final Rules OWNER_FIRST = new Rules(25_000, 0, LONG_NOTICE, true);

    private final Occupancy places = new Occupancy("bob");

    private void run(String vm, String consumer, long nowMillis) {
        places.taken(vm, consumer);
        places.runs(vm, nowMillis);
    }

    private static List<Step> give(String vm, String consumer, Reason reason, long endMillis) {
        return List.of(new Step.Give(vm, consumer, new Notice(reason, endMillis)));
    }

    @Test
    void aNoticeIsGivenOnceIsNeverPutOffAndEndsItsVmOnce() {
        run("a", "ann", 0);
        places.reclaim("a", Reason.OWNER, 25_000);
        assertEquals(give("a", "ann", Reason.OWNER, 25_000), places.decide(0, 0, Rules.DEFAULT));
        places.reclaim("a", Reason.STOP, 40_000);
        assertEquals(List.of(), places.decide(24_999, 0, Rules.DEFAULT));
        assertEquals(List.of(new Step.End("a", "ann", Reason.OWNER)), places.decide(25_000, 0, Rules.DEFAULT));
        assertEquals(List.of(), places.decide(26_000, 0, Rules.DEFAULT));
    }

    @Test
    void aVmThatBootsOrWhoseConsumerCannotBeToldEndsAtOnce() {
        places.taken("a", "ann");
        run("l", "lab", 0);
        places.reclaim("a", Reason.STOP, 25_000);
        places.reclaim("l", Reason.STOP, 25_000);
        places.unheard("l");
        assertEquals(
                List.of(new Step.End("a", "ann", Reason.STOP), new Step.End("l", "lab", Reason.STOP)),
                places.decide(0, 2, Rules.DEFAULT));
    }

    @Test
    void byDefaultNobodyCanWait() {
        run("a", "ann", 0);
        assertFalse(places.waits("bob", 0, Rules.DEFAULT));
        assertFalse(places.waits("lab", 0, OWNER_FIRST));
        assertEquals(List.of(), places.decide(0, 1, OWNER_FIRST));
    }

    @Test
    void theOwnerGetsTheNewestVmOfWhoeverHasMostAndOnlyOne() {
        run("a1", "ann", 0);
        run("a2", "ann", 1);
        run("l", "lab", 2);
        assertTrue(places.waits("bob", 5, OWNER_FIRST));
        assertEquals(give("a2", "ann", Reason.OWN_USE, 25_005), places.decide(5, 3, OWNER_FIRST));
        assertEquals(List.of(), places.decide(6, 3, OWNER_FIRST));
        places.gone("a2");
        assertEquals(List.of(0, 1), List.of(places.free("ann", 3), places.free("bob", 3)));
        assertEquals(List.of(), places.decide(7, 3, OWNER_FIRST));
    }

    @Test
    void aFreedPlaceIsHeldForTheNextMemberAlthoughItsLastHolderWaitedFirst() {
        run("a", "ann", 0);
        places.waits("ann", 0, TURNS);
        places.waits("lab", 1, TURNS);
        assertEquals(List.of(), places.decide(TURN - 1, 1, TURNS));
        assertEquals(give("a", "ann", Reason.TURN, TURN + LONG_NOTICE), places.decide(TURN, 1, TURNS));
        places.unheard("a");
        assertEquals(List.of(), places.decide(TURN + 1, 1, TURNS), "a consumer that knows no turns keeps its VM");
        places.gone("a");
        assertEquals(List.of("lab", "ann"), places.waiting());
        assertEquals(List.of(1, 0, 0), List.of(places.free("lab", 1), places.free("ann", 1), places.free("old", 1)));
    }

    @Test
    void aTurnIsWithdrawnWhenNobodyWaitsAnyMore() {
        run("a", "ann", 0);
        places.waits("lab", TURN, TURNS);
        assertEquals(1, places.decide(TURN, 1, TURNS).size());
        assertEquals(List.of(new Step.Withdraw("a", "ann")), places.decide(TURN + Occupancy.WAIT_MILLIS + 1, 1, TURNS));
    }

    @Test
    void anotherVmIsAskedWhenTheFirstStaysForAWholeTurn() {
        run("a", "ann", 0);
        run("c", "cyd", 1);
        places.waits("lab", 2 * TURN, TURNS);
        assertEquals(give("a", "ann", Reason.TURN, 2 * TURN + LONG_NOTICE), places.decide(2 * TURN, 2, TURNS));
        assertEquals(give("c", "cyd", Reason.TURN, 3 * TURN + LONG_NOTICE), places.decide(3 * TURN, 2, TURNS));
    }

    @Test
    void aMemberThatWaitsWithoutRentingCannotKeepThePlaceEmpty() {
        for (long now = 0; now <= Occupancy.HOLD_MILLIS + 1_000; now += 1_000) {
            assertTrue(places.waits("lab", now, TURNS));
            assertEquals(0, places.free("ann", 1));
            places.decide(now, 1, TURNS);
        }
        assertFalse(places.waits("lab", 2 * Occupancy.HOLD_MILLIS, TURNS));
        assertEquals(1, places.free("ann", 1));
    }

    @Test
    void theQueueIsBoundedButHasRoomForTheOwner() {
        Rules both = new Rules(25_000, TURN, LONG_NOTICE, true);
        for (int i = 0; i < Occupancy.WAITING_MAX; i++) {
            assertTrue(places.waits("m" + i, 0, both));
        }
        assertFalse(places.waits("late", 0, both));
        assertTrue(places.waits("bob", 0, both));
        assertEquals("bob", places.waiting().get(0));
    }

    /** Every member always wants more, and gives up a VM up to 30 s after it is asked. */
    @Test
    void noMemberWaitsLongerThanOneTurnAndTaskForEachOfTheOthers() {
        for (int seed = 0; seed < 60; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int count = 1 + random.nextInt(4);
            int members = 2 + random.nextInt(6);
            Occupancy shared = new Occupancy("bob");
            Map<String, Long> leaving = new TreeMap<>();
            List<String> held = new ArrayList<>();
            long[] servedMillis = new long[members];
            for (long now = 0; now < 1_000_000; now += 2_000) {
                for (int member = 0; member < members; member++) {
                    String name = "m" + member;
                    if (shared.free(name, count) > 0) {
                        held.add(name + "-" + now);
                        shared.taken(name + "-" + now, name);
                        shared.runs(name + "-" + now, now);
                    }
                    shared.waits(name, now, TURNS);
                    if (held.stream().anyMatch(vm -> vm.startsWith(name))) {
                        servedMillis[member] = now;
                    }
                    assertTrue(now - servedMillis[member] <= (members - 1) * (TURN + 36_000), "seed " + seed);
                }
                assertTrue(held.size() <= count);
                for (Step step : shared.decide(now, count, TURNS)) {
                    if (step instanceof Step.Give give) {
                        leaving.putIfAbsent(give.vm(), now + random.nextInt(30_000));
                    }
                }
                for (String vm : List.copyOf(held)) {
                    if (leaving.getOrDefault(vm, Long.MAX_VALUE) <= now) {
                        held.remove(vm);
                        shared.gone(vm);
                    }
                }
            }
        }
    }
}
