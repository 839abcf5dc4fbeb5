package io.omerta.sim.replication;

/** A replication failed. Says which, and under which seed it can be run alone; the cause is what it threw. */
public final class ReplicationFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int index;
    private final long seed;

    /** @param cause what the replication threw */
    public ReplicationFailure(int index, long seed, Throwable cause) {
        super("replication " + index + " (seed " + seed + ") failed: " + reason(cause), cause);
        this.index = index;
        this.seed = seed;
    }

    private static String reason(Throwable cause) {
        String message = cause.getMessage();
        String said = message == null ? cause.getClass().getSimpleName() : message;
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof IncompatibleClassChangeError) {
                return said + " is missing: a plug-in was built for another version of Omerta; rebuild it";
            }
        }
        return said;
    }

    /** Number of the replication, from 0. */
    public int index() {
        return index;
    }

    /** The seed of the replication. */
    public long seed() {
        return seed;
    }
}
