package io.omerta.sim.network.mining;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BlockTreeTest {
    private final BlockTree tree = new BlockTree();

    /** By height. */
    private List<Integer> chain(int last) {
        List<Integer> chain = new ArrayList<>(List.of(0));
        for (int block = last; block != 0; block = tree.parent(block)) {
            chain.add(1, block);
        }
        return chain;
    }

    @Test
    void ancestorsAndAbandonedBlocksAreThoseThatParentsLeadTo() {
        RandomStream stream = new RandomStreams(1).stream("blocks");
        for (int i = 0; i < 1_500; i++) {
            int block = tree.add(Math.max(0, tree.size() - 1 - stream.nextInt(5)), 0);
            List<Integer> chain = chain(block);
            int height = stream.nextInt(chain.size());
            int other = stream.nextInt(tree.size());

            assertEquals(chain.get(height), tree.ancestor(block, height));
            assertEquals(abandoned(block, other), tree.abandoned(block, other));
            assertEquals(abandoned(other, block), tree.abandoned(other, block));
        }
    }

    private int abandoned(int from, int to) {
        List<Integer> left = chain(from);
        left.removeAll(chain(to));
        return left.size();
    }
}
