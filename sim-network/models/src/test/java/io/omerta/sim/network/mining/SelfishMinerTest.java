package io.omerta.sim.network.mining;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** After a partition or a crash the next block that is heard of may be several further. */
class SelfishMinerTest {
    private final BlockTree tree = new BlockTree();
    private final SelfishMiner miner = new SelfishMiner(tree);

    private int findsItself(int blocks) {
        int published = 0;
        for (int i = 0; i < blocks; i++) {
            published = miner.found(tree.add(miner.head(), 0));
        }
        return published;
    }

    private int othersReach(int height) {
        int block = 0;
        while (tree.height(block) < height) {
            block = tree.add(block, 1);
        }
        return block;
    }

    @Test
    void givesUpAChainThatIsOvertaken() {
        findsItself(3);
        int theirs = othersReach(5);
        assertEquals(0, miner.heard(theirs));
        assertEquals(theirs, miner.head());
    }

    @Test
    void publishesAllWhenItsLeadShrinksToOne() {
        findsItself(4);
        assertEquals(miner.head(), miner.heard(othersReach(3)));
    }

    @Test
    void racesWhenItsLeadIsGoneAndWinsWithTheNextBlock() {
        findsItself(3);
        assertEquals(miner.head(), miner.heard(othersReach(3)));
        assertEquals(4, tree.height(findsItself(1)));
    }
}
