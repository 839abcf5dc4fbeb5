package io.omerta.cli.soak;

import io.omerta.node.devnet.StepFailedException;
import java.util.concurrent.TimeUnit;

/**
 * The time of a plan, which falls behind while the computer does not keep up. Nodes that get no processor for seconds doubt their
 * connections and all begin handshakes, from which a hundred on one computer do not recover.
 */
final class Pace {
    private final Patience.Condition calm;
    private final Patience patience;
    private final long beganNanos = System.nanoTime();
    private volatile long reachedMillis;
    private volatile boolean isStuck;

    Pace(Patience.Condition calm, Patience patience) {
        this.calm = calm;
        this.patience = patience;
    }

    /** For one thread, with times that do not fall. It makes up for lost time at twice the planned rate. */
    void advanceTo(long millis) throws InterruptedException, StepFailedException {
        TimeUnit.NANOSECONDS.sleep(Math.max(
                beganNanos + millis * 1_000_000 - System.nanoTime(), (millis - reachedMillis) * 1_000_000 / 2));
        isStuck = !patience.suffices(calm);
        requireProgress();
        reachedMillis = millis;
    }

    /** For the other threads. */
    void awaitTurn(long millis) throws InterruptedException, StepFailedException {
        while (reachedMillis < millis) {
            requireProgress();
            Thread.sleep(patience.pause());
        }
    }

    private void requireProgress() throws StepFailedException {
        if (isStuck) {
            throw new StepFailedException(
                    "the nodes have been overloaded for " + patience.limit().toSeconds() + " s");
        }
    }
}
