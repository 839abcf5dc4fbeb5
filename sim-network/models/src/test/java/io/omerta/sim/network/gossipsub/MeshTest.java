package io.omerta.sim.network.gossipsub;

import static io.omerta.sim.kernel.VirtualTime.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One node with D = 6, D_low = 5, D_high = 12 and 46 peers, of which the last two are outbound. */
class MeshTest {
    private final List<Integer> pruned = new ArrayList<>();
    private final List<Integer> grafted = new ArrayList<>();
    private final List<Peer> peers = IntStream.range(0, 46)
            .mapToObj(i -> new Peer(i, i, i >= 44, ScoreParameters.defaults(SECOND)))
            .toList();

    private Mesh mesh(boolean scoring, int... members) {
        IntStream.of(members).forEach(member -> peers.get(member).joinMesh());
        Mesh.Control control = new Mesh.Control() {
            @Override
            public void graft(Peer peer) {
                grafted.add(peer.node);
            }

            @Override
            public void prune(Peer peer) {
                pruned.add(peer.node);
            }
        };
        return new Mesh(
                new GossipSubSpec(
                        1,
                        SECOND,
                        1,
                        6,
                        5,
                        12,
                        6,
                        SECOND,
                        true,
                        scoring,
                        0,
                        RouterOptions.defaults(6, 5),
                        ScoreParameters.defaults(SECOND)),
                peers,
                new RandomStreams(1).stream("test"),
                control,
                0);
    }

    @Test
    void gossipGoesToAQuarterOfThePeersOutsideTheMeshAndToSixAtLeast() {
        Mesh mesh = mesh(true, 0, 1, 2, 3, 4, 5);
        assertEquals(10, mesh.gossipTargets().size());
        assertTrue(mesh.gossipTargets().stream().noneMatch(Peer::inMesh));

        peers.subList(14, 46).forEach(peer -> peer.connected = false);
        assertEquals(6, mesh.gossipTargets().size());
    }

    @Test
    void aMeshOfInboundPeersGraftsOutboundOnes() {
        mesh(true, 0, 1, 2, 3, 4, 5).onHeartbeat(SECOND, true);

        assertEquals(List.of(44, 45), grafted.stream().sorted().toList());
    }

    @Test
    void aFullMeshAdmitsOnlyOutboundPeersAndThenKeepsThemWithTheBest() {
        Mesh mesh = mesh(true, IntStream.range(0, 12).toArray());
        IntStream.of(20, 44, 45).forEach(peer -> mesh.onGraft(peers.get(peer), 0));
        assertEquals(List.of(20), pruned);

        IntStream.of(3, 5, 7, 9).forEach(peer -> peers.get(peer).onDelivery(true));
        mesh.onHeartbeat(SECOND, true);
        assertEquals(
                List.of(3, 5, 7, 9, 44, 45),
                mesh.members().stream().map(peer -> peer.node).toList());
    }

    @Test
    void backoffHoldsWithoutScoringAndAnEarlyGraftExtendsIt() {
        Mesh mesh = mesh(false);
        Peer peer = peers.get(0);
        mesh.onPrune(peer, 0);
        mesh.onGraft(peer, 59 * SECOND);
        mesh.onGraft(peer, 61 * SECOND);
        assertEquals(List.of(0, 0), pruned);

        mesh.onGraft(peer, 121 * SECOND);
        assertTrue(peer.inMesh());
    }

    @ParameterizedTest
    @CsvSource({"6, true, true, false", "7, false, true, false", "9, false, false, false", "13, false, false, true"})
    void penaltiesCrossTheThresholdsInTurn(int penalties, boolean gossip, boolean publish, boolean graylisted) {
        Mesh mesh = mesh(true);
        Peer peer = peers.get(0);
        IntStream.range(0, penalties).forEach(any -> peer.penalise());

        assertEquals(
                List.of(gossip, publish, graylisted),
                List.of(mesh.gossipsWith(peer), mesh.publishTargets().contains(peer), mesh.isGraylisted(peer)));
    }

    @Test
    void aPoorMeshGraftsBetterPeersOnceAMinute() {
        Mesh mesh = mesh(true, 0, 1, 2, 3, 44, 45);
        peers.get(30).onDelivery(true);
        mesh.onHeartbeat(59 * SECOND, false);
        assertEquals(List.of(), grafted);

        mesh.onHeartbeat(60 * SECOND, false);
        assertEquals(List.of(30), grafted);
    }

    @Test
    void aSilentPeerIsPrunedAfterActivationAndKeepsItsDeficit() {
        Mesh mesh = mesh(true, 0, 1, 2, 3, 44, 45);
        peers.subList(1, 46).forEach(peer -> peer.onDelivery(false));
        mesh.onHeartbeat(15 * SECOND, true);
        assertEquals(List.of(), pruned);

        mesh.onHeartbeat(16 * SECOND, true);
        assertEquals(List.of(0), pruned);
        assertEquals(-10, peers.get(0).score(), 1e-9);
    }
}
