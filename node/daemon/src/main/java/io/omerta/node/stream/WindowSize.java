package io.omerta.node.stream;

/**
 * The window that one direction of a stream needs: what it has lately carried in four round trips, which covers a fragment that is
 * lost twice. Only streams that are fast on a long path get more than the usual window, so slow readers take no more memory.
 */
final class WindowSize {
    static final int BYTES_USUAL = 1 << 20;
    static final int BYTES_MAX = 4 << 20;

    private static final int ROUND_TRIPS = 4;

    private long periodBegan;
    private long carriedBefore;
    private long carriedInLastPeriod;

    /** @param carried bytes since the stream began */
    int bytes(long carried, long roundTripNanos, long now) {
        long period = ROUND_TRIPS * roundTripNanos;
        if (carriedBefore == 0 || now - periodBegan > period) {
            carriedInLastPeriod =
                    (long) ((carried - carriedBefore) * (period / Math.max(period + 1.0, now - periodBegan)));
            carriedBefore = carried;
            periodBegan = now;
        }
        long lately = Math.max(carriedInLastPeriod, carried - carriedBefore);
        return (int) Math.max(BYTES_USUAL, Math.min(BYTES_MAX, lately));
    }
}
