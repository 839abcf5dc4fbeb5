package io.omerta.sim.network.workload;

import java.util.Arrays;

/** For each node, the requests that wait for its one transmission at a time: chains of packed words in one pool. */
final class TransmissionQueues {
    private static final int NO_CELL = 0;

    /** For each node its first cell and its last. */
    private final int[] ends;

    /** A cell is a request and the next cell. Freed cells are used again first, while they are still in the cache. */
    private long[] cells = new long[64];

    private int used = 2;
    private int free = NO_CELL;

    TransmissionQueues(int nodes) {
        ends = new int[2 * nodes];
    }

    /** Packs a request: receiver in 24 bits, block in 24, attempt in 7, and whether only a missing part is wanted. */
    static long request(int to, int block, boolean missingPart, int attempt) {
        return (long) to << 32 | (long) block << 8 | (long) attempt << 1 | (missingPart ? 1 : 0);
    }

    static int to(long request) {
        return (int) (request >>> 32) & 0xff_ffff;
    }

    static int block(long request) {
        return (int) (request >>> 8) & 0xff_ffff;
    }

    static int attempt(long request) {
        return (int) (request >>> 1) & 0x7f;
    }

    static boolean missingPart(long request) {
        return (request & 1) != 0;
    }

    boolean isEmpty(int node) {
        return ends[2 * node] == NO_CELL;
    }

    void add(int node, long request) {
        int cell = takeCell();
        cells[cell] = request;
        cells[cell + 1] = NO_CELL;
        if (isEmpty(node)) {
            ends[2 * node] = cell;
        } else {
            cells[ends[2 * node + 1] + 1] = cell;
        }
        ends[2 * node + 1] = cell;
    }

    private int takeCell() {
        if (free != NO_CELL) {
            int cell = free;
            free = (int) cells[cell + 1];
            return cell;
        }
        if (used == cells.length) {
            cells = Arrays.copyOf(cells, 2 * used);
        }
        used += 2;
        return used - 2;
    }

    long remove(int node) {
        int cell = ends[2 * node];
        ends[2 * node] = (int) cells[cell + 1];
        cells[cell + 1] = free;
        free = cell;
        return cells[cell];
    }

    void clear(int node) {
        while (!isEmpty(node)) {
            remove(node);
        }
    }
}
