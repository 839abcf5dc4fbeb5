package io.omerta.node.mesh;

/**
 * How long datagrams may be on the present path: found by trying longer ones, once each, since a system that has learnt of a
 * narrow link cuts the next one in pieces, which then arrive.
 */
final class PathSize {
    private static final int[] STEPS = {1280, 1380, 1452};

    private final int bytesMax;
    private int bytes = Datagram.BYTES_SAFE;
    private int tried = Datagram.BYTES_SAFE;
    private long token;

    PathSize(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    int bytes() {
        return bytes;
    }

    /** Begins again, on another path. */
    void reset() {
        bytes = Datagram.BYTES_SAFE;
        tried = Datagram.BYTES_SAFE;
    }

    /** The next length to try, or 0 if there is none. */
    int next(long newToken) {
        if (tried > bytes || bytes >= bytesMax) {
            return 0; // the last one did not arrive, or nothing is left to try
        }
        tried = bytesMax;
        for (int step : STEPS) {
            if (step > bytes && step < tried) {
                tried = step;
            }
        }
        token = newToken;
        return tried;
    }

    void answered(long answer) {
        if (answer == token && tried > bytes) {
            bytes = tried;
        }
    }
}
