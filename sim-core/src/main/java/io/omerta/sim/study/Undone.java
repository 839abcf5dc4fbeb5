package io.omerta.sim.study;

/** Words for {@link ReplicationModel#undone()}. */
public final class Undone {
    private Undone() {}

    /**
     * Such as "690 of 720 days"; empty if all are done.
     *
     * @param things what is counted, in the plural
     */
    public static String of(long done, long all, String things) {
        return done >= all ? "" : all - done + " of " + all + " " + things;
    }
}
