package io.omerta.scenarios.run.execute;

import io.omerta.scenarios.run.RunContext;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.replication.ProgressListener;
import io.omerta.sim.replication.Replication;
import io.omerta.sim.replication.ReplicationContext;
import io.omerta.sim.replication.ReplicationFailure;
import io.omerta.sim.replication.ReplicationResults;
import io.omerta.sim.replication.Replications;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Runs as many replications at once as fit into the heap. What one of them needs shows only while it runs: so if memory becomes
 * short, those that are under way are begun again, half as many at once. Where that cannot help, the run fails before Java has
 * spent minutes on collections.
 */
final class FittingReplications {
    /** A look at the heap takes a lock that all threads share. */
    private static final long LOOK_NANOS = 10_000_000;

    private final RunContext run;
    private final Supplier<HeapWatch> watches;
    private int threads;

    FittingReplications(RunContext run) {
        this(run, HeapWatch::new);
    }

    FittingReplications(RunContext run, Supplier<HeapWatch> watches) {
        this.run = run;
        this.watches = watches;
        this.threads = run.threads();
    }

    /**
     * Runs replications {@code first} to {@code end - 1}, as {@link Replications} does. Later calls begin with as many threads as this
     * one has ended with.
     *
     * @param repeatable whether those that are under way have left nothing behind that a second run would add to
     * @throws ReplicationFailure also if one lacks memory that fewer threads cannot give it
     */
    <R> ReplicationResults<R> run(
            long seed, int first, int end, Replication<R> body, BooleanSupplier repeatable, ProgressListener progress) {
        Map<Integer, R> finished = new ConcurrentHashMap<>();
        while (true) {
            int atOnce = Math.max(1, Math.min(threads, end - first - finished.size()));
            Attempt<R> attempt = new Attempt<>(body, finished, () -> atOnce > 1 && repeatable.getAsBoolean());
            try {
                ReplicationResults<R> results = Replications.run(
                        seed, first, end, atOnce, attempt, progress, new CancellationToken(attempt::isOver));
                if (results.complete() || !attempt.isShort || run.cancellation().isCancelled()) {
                    return results;
                }
                throw choked(seed, first, finished);
            } catch (ReplicationFailure | OutOfMemoryError failure) {
                if (!HeapWatch.lacksMemory(failure) || !attempt.canBeFewer.getAsBoolean()) {
                    throw failure;
                }
            }
            threads = atOnce / 2;
            Warning warning = new Warning(
                    WarningId.LOW_MEMORY,
                    "not enough memory for " + atOnce + " replications at once: restarting the running ones, " + threads
                            + " at a time; --threads " + threads + " avoids this");
            run.progress().warn(warning.message());
            run.progress().warned(warning);
        }
    }

    /** As a failure of the first replication that has not finished. */
    private static ReplicationFailure choked(long seed, int first, Map<Integer, ?> finished) {
        int index = first;
        while (finished.containsKey(index)) {
            index++;
        }
        return new ReplicationFailure(
                index,
                RandomStreams.replicationSeed(seed, index),
                new OutOfMemoryError("the heap is so full that garbage collection takes nearly all the time"));
    }

    /** The replications with one number of threads. */
    private final class Attempt<R> implements Replication<R> {
        private final HeapWatch watch = watches.get();
        private final Replication<R> body;
        private final Map<Integer, R> finished;
        private final BooleanSupplier canBeFewer;
        private final AtomicInteger underWay = new AtomicInteger();
        private volatile long lookedNanos = System.nanoTime();
        private volatile boolean isShort;

        Attempt(Replication<R> body, Map<Integer, R> finished, BooleanSupplier canBeFewer) {
            this.body = body;
            this.finished = finished;
            this.canBeFewer = canBeFewer;
        }

        boolean isOver() {
            long nowNanos = System.nanoTime();
            if (!isShort && nowNanos - lookedNanos >= LOOK_NANOS) {
                lookedNanos = nowNanos;
                if (isTooFull()) {
                    isShort = true;
                }
            }
            return isShort || run.cancellation().isCancelled();
        }

        private boolean isTooFull() {
            try {
                return switch (watch.look()) {
                    case ROOMY -> false;
                    case CROWDED -> underWay.get() > 1 && canBeFewer.getAsBoolean();
                    case CHOKED -> true;
                };
            } catch (OutOfMemoryError evenForThat) {
                return true;
            }
        }

        @Override
        public R run(ReplicationContext context) throws Exception {
            R result = finished.get(context.index());
            if (result == null) {
                underWay.incrementAndGet();
                try {
                    result = body.run(context);
                } finally {
                    underWay.decrementAndGet();
                }
                finished.put(context.index(), result);
            }
            return result;
        }
    }
}
