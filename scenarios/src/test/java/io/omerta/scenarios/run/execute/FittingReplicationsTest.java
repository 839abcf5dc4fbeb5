package io.omerta.scenarios.run.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.replication.Replication;
import io.omerta.sim.replication.ReplicationContext;
import io.omerta.sim.replication.ReplicationFailure;
import io.omerta.sim.replication.ReplicationResults;
import java.time.Clock;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class FittingReplicationsTest {
    private static final long SEED = 7;

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final CancellationToken cancellation = new CancellationToken();
    private final AtomicLong readings = new AtomicLong();
    private volatile boolean full;

    /** A full heap is collected all the time. */
    private HeapWatch watch() {
        full = false;
        return new HeapWatch(() -> {
            long count = readings.incrementAndGet();
            return full ? new HeapWatch.Reading(0.99, 0, count, 1000 * count, 1000 * count) : null;
        });
    }

    private FittingReplications onThreads(int threads) {
        RunContext.RunProgress progress = new RunContext.RunProgress() {
            @Override
            public void progress(String variant, int completed, int total, long events) {}

            @Override
            public void warn(String sentence) {
                warnings.add(sentence);
            }
        };
        RunCommandLine command = new RunCommandLine(List.of(), "", "", List.of());
        return new FittingReplications(
                new RunContext(
                        threads,
                        command,
                        "",
                        false,
                        Clock.systemUTC(),
                        progress,
                        cancellation,
                        variant -> ScenarioReplication.UNWATCHED),
                this::watch);
    }

    private ReplicationResults<Long> run(int threads, boolean repeatable, Replication<Long> body) {
        return onThreads(threads).run(SEED, 0, 10, body, () -> repeatable, (completed, total, events) -> {});
    }

    private void fillTheHeap(ReplicationContext context) {
        while (true) { // ends by the cancellation only
            full = true;
            context.checkCancelled();
            Thread.onSpinWait();
        }
    }

    private static List<Long> seeds() {
        return IntStream.range(0, 10)
                .mapToObj(index -> RandomStreams.replicationSeed(SEED, index))
                .toList();
    }

    @Test
    void aCrowdedHeapHalvesTheThreadsAndWhatHasFinishedIsKept() {
        Queue<Integer> ended = new ConcurrentLinkedQueue<>();
        ReplicationResults<Long> results = run(8, true, context -> {
            if (context.index() >= 2 && warnings.size() < 2) {
                fillTheHeap(context);
            }
            ended.add(context.index());
            return context.seed();
        });

        assertEquals(seeds(), results.values());
        assertTrue(results.complete());
        assertEquals(10, ended.size());
        assertEquals(2, warnings.size());
        assertTrue(warnings.get(0).contains("for 8 replications")
                && warnings.get(1).contains("--threads 2"));
    }

    @Test
    void soDoesALackOfMemoryThatNobodySawComing() {
        ReplicationResults<Long> results = run(2, true, context -> {
            if (warnings.isEmpty()) {
                throw new IllegalStateException("in an event", new OutOfMemoryError());
            }
            return context.seed();
        });

        assertEquals(seeds(), results.values());
        assertEquals(1, warnings.size());
    }

    @Test
    void whatDoesNotFitAloneFails() {
        ReplicationFailure failure = assertThrows(
                ReplicationFailure.class,
                () -> run(1, true, context -> {
                    if (context.index() == 3) {
                        fillTheHeap(context);
                    }
                    return context.seed();
                }));

        assertEquals(seeds().get(3), failure.seed());
        assertInstanceOf(OutOfMemoryError.class, failure.getCause());
    }

    @Test
    void whatLeavesSomethingBehindIsNotBegunAgain() {
        Queue<Integer> begun = new ConcurrentLinkedQueue<>();
        assertThrows(
                ReplicationFailure.class,
                () -> run(4, false, context -> {
                    begun.add(context.index());
                    fillTheHeap(context);
                    return 0L;
                }));

        assertEquals(begun.stream().distinct().count(), begun.size());
        assertEquals(List.of(), warnings);
    }

    @Test
    void otherFailuresAndInterruptionsEndTheRun() {
        assertThrows(
                ReplicationFailure.class,
                () -> run(4, true, context -> {
                    throw new IllegalStateException("broken");
                }));
        assertFalse(run(4, true, context -> {
                    cancellation.cancel();
                    fillTheHeap(context);
                    return 0L;
                })
                .complete());
        assertEquals(List.of(), warnings);
    }
}
