package io.omerta.reports.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class RecordingTest {
    private static final long MICRO = 1_000;
    private static final int ROOM = Recording.EVENTS_MAX;
    private static final Recording.Stage STAGE =
            new Recording.Stage("", "", List.of("here"), List.of("here"), new int[2], List.of("a", "b"));

    /** A message every microsecond and a step every tenth, three times as long as there is room. */
    private static Recording ofLongRun(Stretch stretch) {
        Recording recording = new Recording(STAGE, stretch);
        for (int i = 0; i < 3 * ROOM; i++) {
            recording.message(i * MICRO, i * MICRO, 0, 1, "more", 1, "");
            if (i % 10 == 0) {
                step(recording, i, "");
            }
        }
        return recording;
    }

    private static void step(Recording recording, int micros, String content) {
        recording.step(micros * MICRO, 1, "5e55", "00 Seller", "ASK", 0, content, "IDLE", "");
    }

    /** Messages that say three times as much as there is room for; each is heard twice. */
    private static Recording ofLongTalk(Stretch stretch) {
        Recording recording = new Recording(STAGE, stretch);
        for (int i = 0; i < 3 * Contents.CHARACTERS_MAX / 1_000; i++) {
            step(recording, i, word(i));
            step(recording, i, word(i));
        }
        return recording;
    }

    private static String word(int number) {
        return (100_000 + number) + "x".repeat(994);
    }

    private static String said(Recording recording, int micros) {
        int place = recording.columns().get("received").get(2 * micros);
        return place == Contents.NONE ? null : recording.contents().get(place);
    }

    @Test
    void messagesAndStepsEndTogetherAndTheRestIsCounted() {
        Recording recording = ofLongRun(Stretch.from(0));

        assertEquals(ROOM, recording.messages());
        assertEquals(ROOM / 10, recording.steps());
        assertEquals(2 * ROOM + 2 * ROOM / 10, recording.leftOut());
        assertEquals((ROOM - 1) * MICRO, recording.endNanos());
        assertTrue(recording.reaches(recording.endNanos()));
        assertFalse(recording.reaches(recording.endNanos() + MICRO));
    }

    @Test
    void anotherRecordingHoldsALateTimeAndMostOfItsRoomBeforeIt() {
        long late = 2_500_000 * MICRO;

        Recording again = ofLongRun(ofLongRun(Stretch.from(0)).around(late));

        assertTrue(again.reaches(late));
        assertEquals(750_000, (late - again.fromNanos()) / (double) MICRO, 5_000);
        assertEquals(again.fromNanos() / MICRO, again.message(0).sentMicros());
    }

    @Test
    void whatMessagesSayIsKeptOnceAndAroundTheTimeThatMatters() {
        Recording first = ofLongTalk(Stretch.from(0));
        assertEquals(word(23_000), said(first, 23_000));
        assertNull(said(first, 25_000));
        assertFalse(first.reaches(50_000 * MICRO));

        Recording again = ofLongTalk(first.around(50_000 * MICRO));

        assertEquals(0, again.leftOut());
        assertNull(said(again, 31_000));
        assertEquals(word(33_000), said(again, 33_000));
        assertEquals(word(55_000), said(again, 55_000));
        assertNull(said(again, 57_000));
    }
}
