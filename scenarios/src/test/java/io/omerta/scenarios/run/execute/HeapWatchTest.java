package io.omerta.scenarios.run.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.scenarios.run.execute.HeapWatch.Reading;
import io.omerta.scenarios.run.execute.HeapWatch.State;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HeapWatchTest {
    /** @param readings the first is taken when the watch is made */
    private static List<State> states(@Nullable Reading... readings) {
        Iterator<@Nullable Reading> next = Arrays.asList(readings).iterator();
        HeapWatch watch = new HeapWatch(next::next);
        List<State> states = new ArrayList<>();
        while (next.hasNext()) {
            states.add(watch.look());
        }
        return states;
    }

    @Test
    void aHeapIsCrowdedByWhatSurvives() {
        assertEquals(
                List.of(State.ROOMY, State.ROOMY, State.CROWDED, State.ROOMY),
                states(
                        null,
                        null,
                        new Reading(0.8, 0, 1, 0, 0),
                        new Reading(0.9, 0, 2, 0, 0),
                        new Reading(0.5, 0, 3, 0, 0)));
    }

    @Test
    void whatAnEarlierRunHasLeftDoesNotCount() {
        assertEquals(
                List.of(State.ROOMY, State.CROWDED),
                states(new Reading(0.99, 0, 7, 0, 0), new Reading(0.99, 0, 7, 0, 9), new Reading(0.9, 0, 8, 0, 20)));
    }

    @Test
    void itIsChokedWhenSeveralCollectionsLeaveHardlyAnyTime() {
        assertEquals(
                List.of(State.CROWDED, State.CROWDED, State.CHOKED),
                states(
                        null,
                        new Reading(0.9, 0, 1, 0, 0),
                        new Reading(0.95, 0, 11, 50_000, 100_000),
                        new Reading(0.99, 0, 16, 59_600, 110_000)));
    }

    @Test
    void orWhenWhatSurvivesFillsTheRoomForNewObjectsToo() {
        assertEquals(
                List.of(State.CROWDED, State.CHOKED),
                states(null, new Reading(0.99, 0.5, 1, 0, 0), new Reading(0.99, 0.95, 2, 0, 1)));
    }

    @Test
    void neitherOneLongCollectionNorAFewShortOnesChokeIt() {
        assertEquals(
                List.of(State.CROWDED, State.CROWDED),
                states(null, new Reading(0.9, 0, 1, 0, 0), new Reading(0.91, 0, 2, 60_000, 60_001)));
        assertEquals(
                List.of(State.CROWDED, State.CROWDED),
                states(null, new Reading(0.9, 0, 1, 0, 0), new Reading(0.91, 0, 9, 400, 401)));
    }
}
