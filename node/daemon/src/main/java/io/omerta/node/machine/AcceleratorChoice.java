package io.omerta.node.machine;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Which accelerator a node's VMs get. Only a trial of the provider's own decides that, never a renter's image, and nothing is stored.
 * For use by several threads.
 */
final class AcceleratorChoice implements AutoCloseable {
    /** Renters whose images fail cannot cause trials more often. */
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The pause doubles with each failed trial, up to about four hours. */
    private static final int DOUBLINGS_MAX = 8;

    private static final long WAIT_MILLIS = 90_000;
    private static final long LOOK_MILLIS = 100;
    private static final long CLOSE_MILLIS = 10_000;

    /**
     * What a trial has found.
     *
     * @param accelerator the one that was tried, or {@link Accelerator#TCG} if that has failed where emulation works
     * @param booted whether a guest has come up with it; a few instructions that run prove nothing
     */
    record Verdict(Accelerator accelerator, boolean booted) {}

    private final Supplier<Accelerator> present;
    private final Function<Accelerator, Verdict> trial;
    private final LongSupplier clockNanos;
    private Accelerator candidate = Accelerator.TCG;
    private Optional<Accelerator> chosen = Optional.of(Accelerator.TCG);

    /** What the last guest of a trial has come up with. */
    private Optional<Accelerator> proven = Optional.empty();

    /** Whether a rented VM has come up with the candidate. That decides nothing, but may be said. */
    private boolean hasServed;

    private @Nullable Thread trying;
    private boolean doubted;
    private boolean closed;
    private int failures;
    private long triedAt;

    AcceleratorChoice(Supplier<Accelerator> present, Function<Accelerator, Verdict> trial, LongSupplier clockNanos) {
        this.present = present;
        this.trial = trial;
        this.clockNanos = clockNanos;
    }

    /** Starts a trial if one is due. Empty until the first has ended. */
    synchronized Optional<Accelerator> current() {
        if (trying == null && !closed) {
            Accelerator now = present.get();
            if (now != candidate) {
                candidate = now;
                chosen = Optional.of(now).filter(Accelerator.TCG::equals);
                proven = Optional.empty();
                hasServed = false;
                failures = 0;
            }
            boolean again = (doubted || failures > 0) && clockNanos.getAsLong() - triedAt >= PAUSE_NANOS << failures;
            if (now != Accelerator.TCG && (chosen.isEmpty() || again)) {
                doubted = false;
                trying = new Thread(() -> tryOut(now), "accelerator trial");
                trying.setDaemon(true);
                trying.start();
            }
        }
        return chosen;
    }

    private void tryOut(Accelerator tried) {
        Verdict verdict = new Verdict(tried, false);
        try {
            verdict = trial.apply(tried);
        } finally {
            synchronized (this) {
                if (verdict.booted()) {
                    proven = Optional.of(verdict.accelerator());
                }
                Accelerator result = verdict.accelerator() == tried ? proven.orElse(tried) : Accelerator.TCG;
                chosen = Optional.of(result);
                failures = result == tried ? 0 : Math.min(DOUBLINGS_MAX, failures + 1);
                triedAt = clockNanos.getAsLong();
                trying = null;
            }
        }
    }

    /** What offers say: the present choice, once a guest has come up with it. */
    synchronized Optional<Accelerator> claimed() {
        return current().filter(accelerator -> isProven(accelerator) || hasServed);
    }

    /** A rented VM has come up. */
    synchronized void served(Accelerator accelerator) {
        hasServed |= accelerator == candidate;
    }

    /** For a VM that starts now; waits only while there is no result at all, and while the VM is wanted. */
    Accelerator forVm(BooleanSupplier isWanted) {
        return current().orElseGet(() -> await(isWanted));
    }

    /** Whether a VM that does not boot with it has only its image to blame. */
    synchronized boolean isProven(Accelerator accelerator) {
        return accelerator == Accelerator.TCG || proven.equals(Optional.of(accelerator));
    }

    /** A better trial has become possible. */
    synchronized void forget() {
        if (candidate != Accelerator.TCG && trying == null) {
            chosen = Optional.empty();
        }
    }

    /** Waits a while for a trial that is due or running. */
    Accelerator await(BooleanSupplier isWanted) {
        var unused = current();
        for (long waited = 0; waited < WAIT_MILLIS && isWanted.getAsBoolean(); waited += LOOK_MILLIS) {
            if (!join(LOOK_MILLIS)) {
                break;
            }
        }
        synchronized (this) {
            return current().or(() -> proven).orElseGet(present);
        }
    }

    /** A VM has not booted, which may be the fault of its image or of the accelerator. */
    synchronized void doubt() {
        doubted = true;
    }

    /** Returns whether the trial is still to be waited for. */
    private boolean join(long millis) {
        Thread thread;
        synchronized (this) {
            thread = trying;
        }
        try {
            if (thread != null) {
                thread.join(millis);
            }
            return thread != null && thread.isAlive();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            if (trying != null) {
                trying.interrupt();
            }
        }
        boolean unused = join(CLOSE_MILLIS);
    }
}
