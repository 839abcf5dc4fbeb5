package io.omerta.sim.history;

/** The work that a search may still do. */
final class Steps {
    /** So that a history is never undecided for its length alone. */
    private static final int PER_OPERATION = 20;

    private final long allowed;
    private long taken;

    Steps(long steps, int operations) {
        this.allowed = Math.min(steps, Long.MAX_VALUE / 2) + (long) PER_OPERATION * operations;
    }

    /** @return false if there were not so many */
    boolean take(long steps) {
        taken += steps;
        return !areSpent();
    }

    boolean areSpent() {
        return taken > allowed;
    }

    long taken() {
        return taken;
    }
}
