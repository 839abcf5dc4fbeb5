package io.omerta.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ResultWritingTest {
    private final List<String> said = new ArrayList<>();

    @Test
    void anInterruptionWaitsBeyondItsPatienceWhileResultsAreWritten() throws InterruptedException {
        CountDownLatch written = new CountDownLatch(3);
        try (ResultWriting writing = new ResultWriting(said::add, 30_000)) {
            Interruption.awaitEnd(written, Duration.ZERO, line -> {
                said.add(line);
                written.countDown();
            });
        }

        assertEquals("writing the results of 30,000 replications", said.get(0));
        assertEquals(4, said.size(), said::toString);
        assertTrue(said.get(3).startsWith("still writing"), said::toString);
    }

    @Test
    void itGivesUpOnARunThatDoesNotEnd() throws InterruptedException {
        new ResultWriting(said::add, 3).close();

        Interruption.awaitEnd(new CountDownLatch(1), Duration.ZERO, said::add);

        assertTrue(said.get(said.size() - 1).endsWith("its results are lost"), said::toString);
        assertFalse(said.get(0).startsWith("writing"), said::toString);
    }
}
