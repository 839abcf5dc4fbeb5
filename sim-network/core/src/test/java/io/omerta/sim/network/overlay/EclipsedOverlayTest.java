package io.omerta.sim.network.overlay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EclipsedOverlayTest {
    /** A ring of five. */
    private static final Overlay RING = ExplicitGraph.build(
            new OverlaySpec.Explicit(IntStream.range(0, 5)
                    .mapToObj(node ->
                            new OverlaySpec.Link(Math.min(node, (node + 1) % 5), Math.max(node, (node + 1) % 5)))
                    .toList()),
            5);

    @Test
    void aVictimKnowsTheAdversaryAlone() {
        Overlay eclipsed = EclipsedOverlay.of(RING, nodes(0), nodes(2, 3));

        assertEquals(List.of(2, 3), neighbours(eclipsed, 0));
        assertEquals(List.of(2), neighbours(eclipsed, 1));
    }

    @Test
    void aNodeThatIsDrawnOnBothSidesIsAVictim() {
        Overlay eclipsed = EclipsedOverlay.of(RING, nodes(0, 2), nodes(2, 3));

        assertEquals(List.of(3), neighbours(eclipsed, 0));
        assertEquals(List.of(3), neighbours(eclipsed, 2));
    }

    @Test
    void whoEclipsesEverybodyIsNoVictim() {
        Overlay eclipsed = EclipsedOverlay.of(RING, nodes(0, 1, 2, 3, 4), nodes(1));

        assertEquals(List.of(0, 2, 3, 4), neighbours(eclipsed, 1));
        assertEquals(List.of(1), neighbours(eclipsed, 4));
    }

    private static BitSet nodes(int... members) {
        BitSet nodes = new BitSet();
        IntStream.of(members).forEach(nodes::set);
        return nodes;
    }

    private static List<Integer> neighbours(Overlay overlay, int node) {
        return IntStream.range(0, overlay.degree(node))
                .map(i -> overlay.neighbour(node, i))
                .sorted()
                .boxed()
                .toList();
    }
}
