package io.omerta.node.host;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Does something again and again, until it is closed. Times are whole seconds. An action that throws is logged, and runs again.
 *
 * <p>All actions share one beat, and run in turn on the thread that wakes for it, so an idle process wakes once a second for all of them.
 * Two threads take the beats alternately. An action that blocks thus delays the others until the next beat, which gives each a thread.
 */
public final class Recurring implements AutoCloseable {
    private static final long BEAT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final ExecutorService THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("recurring").factory());
    private static final Set<Recurring> OPEN = new CopyOnWriteArraySet<>();
    private static final Queue<Recurring> DUE = new ConcurrentLinkedQueue<>();

    // Guarded by the class.
    private static int sleepers;
    private static long lastTakenNanos = System.nanoTime();

    static {
        THREADS.execute(Recurring::keepBeat);
    }

    private final String name;
    private final long periodBeats;
    private final BooleanSupplier isDone;

    /** 0 while it is due or runs. */
    private long beatsLeft;

    private @Nullable Thread runner;

    /** What the last run has thrown, or an empty text. */
    private String failure = "";

    /** @param first the least time before the first run */
    public Recurring(String name, Duration first, Duration period, Runnable action) {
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
            THREADS.execute(this::run);
        }
    }

    /** Begins at once, and ends by itself when it is done. */
    public static Recurring until(String name, Duration period, BooleanSupplier isDone) {
        return new Recurring(name, Duration.ZERO, period, isDone);
    }

    /** Ends if it was held up for so long that it has been replaced. */
    private static void keepBeat() {
        for (Long atNanos = takeBeat(); atNanos != null; atNanos = takeBeat()) {
            while (atNanos - System.nanoTime() > 0) {
                LockSupport.parkNanos(atNanos - System.nanoTime());
            }
            if (wakesAsLast()) {
                start(Recurring::keepBeat);
            }
            beat();
        }
    }

    /** The time of the first beat for which no thread sleeps; null if two do. */
    private static synchronized @Nullable Long takeBeat() {
        if (sleepers == 2) {
            return null;
        }
        sleepers++;
        lastTakenNanos += BEAT_NANOS + Math.max(0, System.nanoTime() - lastTakenNanos);
        return lastTakenNanos;
    }

    private static synchronized boolean wakesAsLast() {
        return --sleepers == 0;
    }

    private static void beat() {
        boolean isHeldUp = !DUE.isEmpty();
        for (Recurring each : OPEN) {
            if (each.becomesDue()) {
                DUE.add(each);
            }
        }
        for (int helpers = isHeldUp ? DUE.size() - 1 : 0; helpers > 0; helpers--) {
            start(Recurring::runDue);
        }
        runDue();
    }

    private static void start(Runnable task) {
        try {
            THREADS.execute(task);
        } catch (OutOfMemoryError noThread) {
            // The next beat tries again, which it would not after an error.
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
        boolean isOver = false;
        try {
            isOver = isDone.getAsBoolean();
            failure = "";
        } catch (RuntimeException | Error thrown) {
            report(thrown);
        } finally {
            end(isOver);
        }
    }

    /** Once for as long as it fails in the same way. One that is closed fails because its node stops. */
    private void report(Throwable thrown) {
        if (OPEN.contains(this) && !thrown.toString().equals(failure)) {
            failure = thrown.toString();
            System.getLogger(Recurring.class.getName())
                    .log(Level.WARNING, "the periodic task \"" + name + "\" has failed, and is tried again", thrown);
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
