package io.omerta.protocol.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Peers 3 and 4 are neighbours, and offer nothing until they restart. */
class NegotiationTest {
    private static final List<Feature> ALL = List.of(Feature.values());

    private final PeerMesh mesh = new PeerMesh(1, PeerMesh.QUIET, 0);

    private void restart(int node, Set<Feature> offered) {
        mesh.limits = PeerMesh.QUIET.offering(offered);
        mesh.nodes.get(node).run();
        mesh.runSeconds(1);
    }

    private List<Feature> used(int by, int towards) {
        return Arrays.stream(Feature.values())
                .filter(feature -> mesh.nodes.get(by).peer.uses(mesh.peer(towards), feature))
                .toList();
    }

    @Test
    void aLinkUsesWhatBothEndsOffer() {
        restart(3, EnumSet.allOf(Feature.class));
        assertEquals(List.of(), used(3, 4));
        restart(4, Set.of(Feature.QUIET_CHAINS));
        assertEquals(List.of(Feature.QUIET_CHAINS), used(3, 4));
        assertEquals(List.of(Feature.QUIET_CHAINS), used(4, 3));
        mesh.nodes.get(3).take(new PeerCommand.NeighbourLeft(mesh.peer(4)).toInput());
        assertEquals(List.of(), used(3, 4));
    }

    @Test
    void onlyAnUnansweredOfferIsRepeated() {
        restart(3, EnumSet.allOf(Feature.class));
        restart(4, EnumSet.allOf(Feature.class));
        int[] offers = new int[PeerMesh.SIZE];
        mesh.delivery = new PeerMesh.Delivery() {
            @Override
            public void before(PeerNode to, int from, byte[] frame) {
                offers[to.index] += from == 3 && Arrays.equals(frame, new byte[] {9, 1, 0, 0, 0, 7}) ? 1 : 0;
            }

            @Override
            public void after(PeerNode to, byte[] frame, boolean refused) {}
        };
        mesh.runSeconds(1_200);
        assertEquals(2, offers[2]);
        assertEquals(0, offers[4]);
    }

    @Test
    void unknownFeaturesAndFurtherBytesAreIgnored() {
        restart(3, EnumSet.allOf(Feature.class));
        mesh.nodes.get(3).receive(4, new byte[] {9, 0, -1, -1, -1, -1, 42});
        assertEquals(ALL, used(3, 4));
    }

    @Test
    void noFrameOfAStrangerAndNoShortFrameEnablesAnything() {
        restart(3, EnumSet.allOf(Feature.class));
        Random random = new Random(1);
        for (int length = 0; length < 300; length++) {
            byte[] payload = new byte[length];
            random.nextBytes(payload);
            int from = length < 5 ? 4 : 15;
            mesh.nodes.get(3).receive(from, Frame.Kind.FEATURES.frame(payload));
            assertEquals(List.of(), used(3, from));
        }
    }
}
