package io.omerta.sim.network.world;

import java.util.BitSet;

/** What befalls full nodes, in virtual nanoseconds. A scenario's faults come on top of these. */
public sealed interface Mishap {
    /** The end of what does not end. */
    long NEVER = Long.MAX_VALUE;

    long atNanos();

    /**
     * Messages to and from the node are lost. Absences may overlap.
     *
     * @param shutsDown whether the node stops and starts again, and is not just suspended
     */
    record Absence(long atNanos, long untilNanos, int node, boolean shutsDown) implements Mishap {}

    /** No message passes between one side and the other participants. Outsiders still reach both. */
    record Split(long atNanos, long untilNanos, BitSet side) implements Mishap {}

    /** From then on, the ledger's messages between participants take so much longer; 0 ends that. */
    record Lag(long atNanos, long lagNanos) implements Mishap {}

    record WrongClock(long atNanos, long untilNanos, int node, long offsetNanos) implements Mishap {}

    /** Copies a node's disk, also while it runs. */
    record Backup(long atNanos, int node) implements Mishap {}

    /** A node loses its disk, and starts again on the last backup until {@code backupNanos}. Without one it has only its keys. */
    record Restore(long atNanos, int node, long backupNanos) implements Mishap {
        public static final long ONLY_KEYS = -1;
    }
}
