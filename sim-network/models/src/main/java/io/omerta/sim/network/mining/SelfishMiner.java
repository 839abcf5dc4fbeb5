package io.omerta.sim.network.mining;

/**
 * The strategy of Eyal and Sirer (2014), algorithm 1: a lead of one or two is defended by publishing, a longer one is given away
 * block by block.
 */
final class SelfishMiner {
    private final BlockTree tree;
    private int head;
    private int publicHead;

    /** Blocks found since the chains parted. */
    private int branch;

    SelfishMiner(BlockTree tree) {
        this.tree = tree;
    }

    /** What it mines on. */
    int head() {
        return head;
    }

    /**
     * It has found a block.
     *
     * @return the last block to publish, with all before it; 0 for none
     */
    int found(int block) {
        boolean tied = tree.height(head) == tree.height(publicHead);
        head = block;
        branch++;
        if (tied && branch >= 2) {
            return publish(head, true); // wins the race that its other blocks had begun
        }
        return 0;
    }

    /**
     * Somebody else has published a block.
     *
     * @return the last block to publish, with all before it; 0 for none
     */
    int heard(int block) {
        if (tree.height(block) <= tree.height(publicHead)) {
            return 0;
        }
        // What is left of the lead: after an outage the others may be several blocks further.
        int lead = tree.height(head) - tree.height(block);
        publicHead = block;
        if (lead < 0) {
            head = block;
            branch = 0;
            return 0;
        }
        return lead <= 1 ? publish(head, lead == 1) : publish(tree.ancestor(head, tree.height(block)), false);
    }

    /** @param wins whether everybody will follow, so that the next block parts the chains anew */
    private int publish(int last, boolean wins) {
        if (wins) {
            publicHead = last;
            branch = 0;
        }
        return last;
    }
}
