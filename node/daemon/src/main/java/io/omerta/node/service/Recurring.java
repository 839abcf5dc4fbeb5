package io.omerta.node.service;

import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Does something again and again, until it is closed or throws. Times are whole seconds.
 *
 * <p>All actions share one beat and run in turn, so an idle process wakes once a second for all of them. One that blocks delays the
 * others until the next beat, which gives each a thread.
 */
final class Recurring implements AutoCloseable {
    private static final ThreadFactory DAEMONS =
            Thread.ofPlatform().daemon().name("recurring").factory();
    private static final ExecutorService WORKERS = Executors.newCachedThreadPool(DAEMONS);
    private static final Set<Recurring> OPEN = new CopyOnWriteArraySet<>();
    private static final Queue<Recurring> DUE = new ConcurrentLinkedQueue<>();

    static {
        var unused = Executors.newSingleThreadScheduledExecutor(DAEMONS)
                .scheduleWithFixedDelay(Recurring::beat, 1, 1, TimeUnit.SECONDS);
    }

    private final String name;
    private final long periodBeats;
    private final BooleanSupplier isDone;

    /** 0 while it is due or runs. */
    private long beatsLeft;

    private @Nullable Thread runner;

    /** @param first the least time before the first run */
    Recurring(String name, Duration first, Duration period, Runnable action) {
        this(name, first, period, () -> {
            action.run();
            return false;
        });
    }

    private Recurring(String name, Duration first, Duration period, BooleanSupplier isDone) {
        this.name = name;
        this.periodBeats = Math.max(1, period.toSeconds());
        this.isDone = isDone;
        // The next beat may come at once.
        this.beatsLeft = first.isZero() ? 0 : first.toSeconds() + 1;
        OPEN.add(this);
        if (first.isZero()) {
            WORKERS.execute(this::run);
        }
    }

    /** Begins at once, and ends by itself when it is done. */
    static Recurring until(String name, Duration period, BooleanSupplier isDone) {
        return new Recurring(name, Duration.ZERO, period, isDone);
    }

    private static void beat() {
        boolean isHeldUp = !DUE.isEmpty();
        for (Recurring each : OPEN) {
            if (each.becomesDue()) {
                DUE.add(each);
            }
        }
        for (int workers = isHeldUp ? DUE.size() : Math.min(1, DUE.size()); workers > 0; workers--) {
            try {
                WORKERS.execute(Recurring::runDue);
            } catch (OutOfMemoryError noThread) {
                return; // the next beat tries again, which it would not after an error
            }
        }
    }

    private static void runDue() {
        for (Recurring next = DUE.poll(); next != null; next = DUE.poll()) {
            next.run();
        }
    }

    private synchronized boolean becomesDue() {
        return beatsLeft > 0 && --beatsLeft == 0;
    }

    private void run() {
        synchronized (this) {
            if (!OPEN.contains(this)) {
                return;
            }
            runner = Thread.currentThread();
            runner.setName(name);
        }
        boolean isOver = true;
        try {
            isOver = isDone.getAsBoolean();
        } catch (RuntimeException nodeIsStopping) {
            // Actions catch what they can recover from.
        } finally {
            end(isOver);
        }
    }

    private synchronized void end(boolean isOver) {
        runner = null;
        Thread.interrupted(); // it was meant for this action, not the next
        beatsLeft = periodBeats;
        if (isOver) {
            OPEN.remove(this);
        }
    }

    /** Interrupts a run, and does not wait for it. */
    @Override
    public synchronized void close() {
        OPEN.remove(this);
        if (runner != null) {
            runner.interrupt();
        }
    }
}
