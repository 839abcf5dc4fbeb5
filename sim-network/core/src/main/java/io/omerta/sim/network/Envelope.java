package io.omerta.sim.network;

/** Packs a message's sender, its size and whether it is corrupted into one word of an event. */
final class Envelope {
    private static final long CORRUPTED_BIT = 1L << 31;

    private Envelope() {}

    static long of(int from, int sizeBytes, boolean corrupted) {
        return (long) from << 32 | sizeBytes | (corrupted ? CORRUPTED_BIT : 0);
    }

    static int from(long envelope) {
        return (int) (envelope >>> 32);
    }

    static int sizeBytes(long envelope) {
        return (int) (envelope & (CORRUPTED_BIT - 1));
    }

    static boolean isCorrupted(long envelope) {
        return (envelope & CORRUPTED_BIT) != 0;
    }
}
