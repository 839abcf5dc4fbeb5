package io.omerta.node.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DetainedTest {
    private final Detained detained = new Detained();
    private final List<Integer> passed = new ArrayList<>();

    private void add(int number, long nowNanos, int bytes) {
        detained.add(nowNanos, bytes, () -> passed.add(number));
    }

    @Test
    void theLatestPassOnceAndInOrder() {
        IntStream.range(0, Detained.MESSAGES_MAX + 2).forEach(number -> add(number, 0, 1));
        detained.release(0);
        detained.release(0);
        assertEquals(IntStream.range(2, Detained.MESSAGES_MAX + 2).boxed().toList(), passed);
    }

    @Test
    void longOnesTakeTheRoomOfMany() {
        IntStream.range(0, 3).forEach(number -> add(number, 0, Detained.BYTES_MAX / 2));
        detained.release(0);
        assertEquals(List.of(1, 2), passed);
    }

    @Test
    void whatHasWaitedTooLongIsLost() {
        add(0, 0, 1);
        add(1, 1, 1);
        detained.release(Detained.LIFETIME_NANOS + 1);
        assertEquals(List.of(1), passed);
    }
}
