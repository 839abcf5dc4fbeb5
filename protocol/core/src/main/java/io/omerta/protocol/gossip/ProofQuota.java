package io.omerta.protocol.gossip;

/** Bounds the bytes of proofs that enter the journal in a calendar day. */
final class ProofQuota {
    private static final long DAY_MILLIS = 86_400_000;

    private final long bytesPerDay;
    private long day;
    private long usedBytes;

    /** @param bytesPerDay 0 for no limit */
    ProofQuota(long bytesPerDay) {
        this.bytesPerDay = bytesPerDay;
    }

    boolean take(int bytes, long nowMillis) {
        long today = Math.floorDiv(nowMillis, DAY_MILLIS);
        usedBytes = today == day ? usedBytes : 0;
        day = today;
        if (bytesPerDay > 0 && usedBytes + bytes > bytesPerDay) {
            return false;
        }
        usedBytes += bytes;
        return true;
    }
}
