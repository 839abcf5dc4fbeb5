package io.omerta.sim.network.mining;

import java.util.Arrays;

/** Every block that was ever found, by number; 0 is the first block, which everybody knows. */
final class BlockTree {
    private int[] parents = new int[1024];
    private int[] heights = new int[1024];
    private int[] miners = new int[1024];

    /** An ancestor of each, so far back that any is found in logarithmic time (Myers, 1983). */
    private int[] jumps = new int[1024];

    private int size = 1;

    BlockTree() {
        miners[0] = -1;
    }

    int add(int parent, int miner) {
        if (size == parents.length) {
            parents = Arrays.copyOf(parents, 2 * size);
            heights = Arrays.copyOf(heights, 2 * size);
            miners = Arrays.copyOf(miners, 2 * size);
            jumps = Arrays.copyOf(jumps, 2 * size);
        }
        parents[size] = parent;
        heights[size] = heights[parent] + 1;
        miners[size] = miner;
        int jump = jumps[parent];
        jumps[size] = heights[parent] - heights[jump] == heights[jump] - heights[jumps[jump]] ? jumps[jump] : parent;
        return size++;
    }

    int size() {
        return size;
    }

    int height(int block) {
        return heights[block];
    }

    int parent(int block) {
        return parents[block];
    }

    /** Who found a block; -1 for the first. */
    int miner(int block) {
        return miners[block];
    }

    /** The ancestor of a block at a height, or the block itself. */
    int ancestor(int block, int height) {
        int at = block;
        while (heights[at] > height) {
            at = heights[jumps[at]] >= height ? jumps[at] : parents[at];
        }
        return at;
    }

    /** How many blocks of the first chain are not in the second. */
    int abandoned(int from, int to) {
        int old = ancestor(from, heights[to]);
        int other = ancestor(to, heights[from]);
        while (old != other) {
            int[] back = jumps[old] == jumps[other] ? parents : jumps; // blocks of one height jump equally far
            old = back[old];
            other = back[other];
        }
        return heights[from] - heights[old];
    }
}
