package io.omerta.sim.network.workload;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * What each node has asked for and not received yet: the block, the holder that it asked, and the first other node that
 * announced the block since, to turn to if the holder fails. A node has few downloads at a time, so each keeps a short list.
 */
final class Downloads {
    static final int NOBODY = -1;

    // The fields of an entry.
    private static final int BLOCK = 0;
    private static final int HOLDER = 1;
    private static final int OTHER = 2;
    private static final int NEXT = 3;
    private static final int FIELDS = 4;

    private static final int NONE = -1;

    /** The first entry of each node, where one look finds it; after those, the entries that are chained to them. */
    private int[] entries;

    private int used;
    private int free = NONE;

    /** The block of the highest number that was asked for, which nearly all announcements are of. */
    private int newest = NONE;

    /** Nodes that wait for the newest block and know another announcer: further announcements tell them nothing. */
    private final BitSet provided = new BitSet();

    Downloads(int nodes) {
        used = FIELDS * nodes;
        entries = new int[used];
        Arrays.fill(entries, NONE);
    }

    void begin(int node, int block, int holder) {
        if (block > newest) {
            newest = block;
            provided.clear();
        }
        int at = FIELDS * node;
        if (entries[at + BLOCK] != NONE) {
            int last = at;
            while (entries[last + NEXT] != NONE) {
                last = entries[last + NEXT];
            }
            at = takeEntry();
            entries[last + NEXT] = at;
        }
        entries[at + BLOCK] = block;
        entries[at + HOLDER] = holder;
        entries[at + OTHER] = NOBODY;
        entries[at + NEXT] = NONE;
    }

    private int takeEntry() {
        if (free != NONE) {
            int at = free;
            free = entries[at + NEXT];
            return at;
        }
        if (used == entries.length) {
            entries = Arrays.copyOf(entries, 2 * used);
        }
        used += FIELDS;
        return used - FIELDS;
    }

    /** Whom the node asked for the block, or {@link #NOBODY}. */
    int holder(int node, int block) {
        int at = find(node, block);
        return at == NONE ? NOBODY : entries[at + HOLDER];
    }

    /** The node learns that another one has the block; false if it does not wait for it. */
    boolean announced(int node, int block, int other) {
        if (block == newest && provided.get(node)) {
            return true;
        }
        int at = find(node, block);
        if (at != NONE && entries[at + OTHER] == NOBODY && entries[at + HOLDER] != other) {
            entries[at + OTHER] = other;
            if (block == newest) {
                provided.set(node);
            }
        }
        return at != NONE;
    }

    /** The node waits no longer, if it did; gives the other node that announced the block, or {@link #NOBODY}. */
    int end(int node, int block) {
        int at = find(node, block);
        if (at == NONE) {
            return NOBODY;
        }
        if (block == newest) {
            provided.clear(node);
        }
        int other = entries[at + OTHER];
        remove(FIELDS * node, at);
        return other;
    }

    private void remove(int first, int at) {
        int next = entries[at + NEXT];
        if (at != first) {
            int before = first;
            while (entries[before + NEXT] != at) {
                before = entries[before + NEXT];
            }
            entries[before + NEXT] = next;
            giveBack(at);
        } else if (next != NONE) {
            System.arraycopy(entries, next, entries, first, FIELDS);
            giveBack(next);
        } else {
            entries[first + BLOCK] = NONE;
        }
    }

    private void giveBack(int at) {
        entries[at + NEXT] = free;
        free = at;
    }

    /** The blocks that the node waits for from one holder, in the order in which it asked. */
    int[] blocksFrom(int node, int holder) {
        IntStream.Builder blocks = IntStream.builder();
        for (int at = FIELDS * node; at != NONE; at = entries[at + NEXT]) {
            if (entries[at + BLOCK] != NONE && entries[at + HOLDER] == holder) {
                blocks.add(entries[at + BLOCK]);
            }
        }
        return blocks.build().toArray();
    }

    /** The node waits for nothing any more. */
    void clear(int node) {
        while (entries[FIELDS * node + BLOCK] != NONE) {
            end(node, entries[FIELDS * node + BLOCK]);
        }
    }

    private int find(int node, int block) {
        int at = FIELDS * node;
        while (at != NONE && entries[at + BLOCK] != block) {
            at = entries[at + NEXT];
        }
        return at;
    }
}
