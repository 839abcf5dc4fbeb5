package io.omerta.protocol.money.books;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class TimeQueueTest {
    @Test
    void entriesLeaveInTheOrderOfTheirTimes() {
        SplittableRandom random = new SplittableRandom(1);
        TimeQueue<Long> queue = new TimeQueue<>();
        PriorityQueue<Long> expected = new PriorityQueue<>();
        for (int step = 0; step < 5_000 || !expected.isEmpty(); step++) {
            if (expected.isEmpty() || (step < 5_000 && random.nextInt(5) < 3)) {
                long seconds = step / 10 + random.nextLong(50);
                queue.add(seconds, seconds);
                expected.add(seconds);
            } else {
                assertEquals(expected.element(), queue.firstSeconds());
                assertEquals(expected.remove(), queue.removeFirst());
            }
        }
        assertEquals(OnlineIntervals.NEVER, queue.firstSeconds());
        assertFalse(queue.isDueBy(Long.MAX_VALUE));
    }
}
