package io.omerta.node.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.omerta.node.service.TestNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RecurringTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @Test
    void anActionThatBlocksStopsNoOtherAndClosingInterruptsItAlone() throws Exception {
        AtomicInteger begun = new AtomicInteger();
        CountDownLatch interrupted = new CountDownLatch(1);
        BlockingQueue<Boolean> interrupts = new LinkedBlockingQueue<>();
        Recurring blocking = new Recurring("blocking", SECOND, SECOND, () -> {
            begun.incrementAndGet();
            try {
                new Semaphore(0).acquire();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                interrupted.countDown();
            }
        });
        try (Recurring other = new Recurring(
                "other",
                SECOND,
                SECOND,
                () -> interrupts.add(Thread.currentThread().isInterrupted()))) {
            assertFalse(interrupts.take());
            assertFalse(interrupts.take());
            blocking.close();
            interrupted.await();

            assertFalse(interrupts.take());
            assertEquals(1, begun.get());
        }
    }

    @Test
    void oneThatIsDoneEndsAndOneThatThrowsIsLoggedOnceAndGoesOn() throws Exception {
        List<String> logged = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(Recurring.class.getName());
        log.setFilter(record ->
                !logged.add(record.getMessage() + ": " + record.getThrown().getMessage()));
        AtomicInteger tries = new AtomicInteger();
        AtomicInteger failures = new AtomicInteger();
        CountDownLatch beats = new CountDownLatch(4);
        try (Recurring done = Recurring.until("done", SECOND, () -> tries.incrementAndGet() == 2);
                Recurring failing = new Recurring("failing", Duration.ZERO, SECOND, () -> {
                    failures.incrementAndGet();
                    throw new IllegalStateException("broken");
                });
                Recurring counting = new Recurring("counting", Duration.ZERO, SECOND, beats::countDown)) {
            TestNodes.await(() -> tries.get() >= 2 && failures.get() >= 3);
            beats.await();

            assertEquals(2, tries.get());
            assertEquals(
                    List.of("the periodic task \"failing\" has failed, and is tried again: broken"),
                    logged.stream().filter(line -> line.contains("failing")).toList());
        } finally {
            log.setFilter(null);
        }
    }
}
