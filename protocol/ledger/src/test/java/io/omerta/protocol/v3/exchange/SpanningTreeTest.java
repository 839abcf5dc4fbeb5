package io.omerta.protocol.v3.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.PeerId;
import org.junit.jupiter.api.Test;

class SpanningTreeTest {
    private static final PeerId SELF = PeerId.ofHex("01".repeat(32));
    private static final PeerId PARENT = PeerId.ofHex("02".repeat(32));
    private static final PeerId ROOT = PeerId.ofHex("03".repeat(32));

    private final SpanningTree tree = new SpanningTree(SELF, peer -> true);

    private void hear(Place place) {
        tree.hear(PARENT, place, false, 1_000);
        tree.review();
    }

    @Test
    void aParentsOvertakenMessageBeginsNoNewGeneration() {
        hear(new Place(0, ROOT, 1));
        hear(new Place(0, PARENT, 0));

        assertEquals(new Place(0, ROOT, 2), tree.place());
        assertTrue(tree.isParent(PARENT));
    }

    @Test
    void aLowerTreeIsBelievedOnANewLink() {
        hear(new Place(0, ROOT, 1));
        tree.forget(PARENT);
        tree.review();
        hear(new Place(0, PARENT, 0));

        assertEquals(new Place(0, PARENT, 1), tree.place());
    }
}
