package io.omerta.protocol.v3.exchange;

import io.omerta.protocol.wire.PeerId;
import java.util.Comparator;

/**
 * Where a node is in the spanning tree. A tree is known by its generation and root, and the highest spreads to all nodes.
 *
 * @param depth greater than or equal to the parent's
 */
public record Place(long generation, PeerId root, long depth) {
    static final Comparator<Place> BY_TREE =
            Comparator.comparingLong(Place::generation).thenComparing(Place::root);

    boolean isInTreeOf(Place other) {
        return generation == other.generation && root.equals(other.root);
    }

    Place below() {
        // A neighbour may have sent the greatest depth.
        return new Place(generation, root, Math.max(depth, depth + 1));
    }

    Place nextTree(PeerId newRoot) {
        return new Place(generation + 1, newRoot, 0);
    }
}
