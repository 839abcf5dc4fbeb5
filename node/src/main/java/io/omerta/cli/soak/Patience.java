package io.omerta.cli.soak;

import io.omerta.node.devnet.StepFailedException;
import java.time.Duration;

/** Waits for a step of a soak, but not for ever. */
record Patience(Duration limit, Duration pause) {
    interface Condition {
        boolean holds() throws InterruptedException;
    }

    /** Returns whether the condition has come to hold. */
    boolean suffices(Condition condition) throws InterruptedException {
        long began = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - began > limit.toNanos()) {
                return false;
            }
            Thread.sleep(pause);
        }
        return true;
    }

    void await(String what, Condition condition) throws InterruptedException, StepFailedException {
        if (!suffices(condition)) {
            throw new StepFailedException("this did not happen in " + limit.toSeconds() + " s: " + what);
        }
    }
}
