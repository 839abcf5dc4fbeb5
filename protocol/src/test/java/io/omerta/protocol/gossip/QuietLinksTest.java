package io.omerta.protocol.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.SignedHeader;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Peers 0 to 3 form a line of quiet links. Peer 4, a neighbour of peer 1, runs an older release. */
class QuietLinksTest {
    private final Facts facts = new Facts();
    private final Swarm swarm = new Swarm(facts, 5, GossipParameters.DEFAULT, 1);

    @BeforeEach
    void connect() {
        for (int i = 0; i < 3; i++) {
            swarm.connect(i, i + 1);
            swarm.nodes.get(i).setQuiet(swarm.peer(i + 1), true);
            swarm.nodes.get(i + 1).setQuiet(swarm.peer(i), true);
        }
        swarm.connect(1, 4);
    }

    /** Peer 0 offers its head to peer 1. */
    private SignedHeader offer(int height, int branch) {
        SignedHeader head = facts.header(10_000, height, branch);
        swarm.give(0, new GossipInput.KeepaliveDue(swarm.peer(1), head));
        return head;
    }

    private void run(long millisBetweenRounds) {
        for (int i = 0; i < 20; i++) {
            swarm.round();
            swarm.nowMillis += millisBetweenRounds;
        }
    }

    private int sent() {
        return swarm.recorders.get(0).takeSent().size();
    }

    @Test
    void aHeadIsSentWhenItChangesAndEveryTenMinutes() {
        for (int i = 0; i < 240; i++) {
            swarm.nowMillis += 15_000;
            offer(5, 1);
        }
        assertEquals(6, sent());
        offer(9, 1);
        assertEquals(1, sent());
        swarm.nowMillis -= 3_600_000;
        offer(9, 1);
        assertEquals(1, sent(), "a clock that is set back does not silence the link");
    }

    @Test
    void aHeadIsForwardedOnlyToOlderReleases() {
        GossipItem head = ItemRules.head(offer(5, 1));
        run(GossipNode.QUIET_MILLIS);
        assertEquals(List.of(head), swarm.nodes.get(1).items());
        assertEquals(List.of(head), swarm.nodes.get(4).items());
        assertEquals(List.of(), swarm.nodes.get(2).items());
    }

    @Test
    void theProofOfAForkReachesEveryPeerAtOnce() {
        run(0);
        offer(5, 1);
        offer(5, 2);
        run(0);
        swarm.nodes.forEach(node -> assertTrue(node.isAccused(swarm.peer(0))));
    }

    @Test
    void aComparisonRecoversAProofThatWasLost() {
        swarm.over((from, to) -> to != 3);
        offer(5, 1);
        offer(5, 2);
        run(0);
        assertEquals(List.of(), swarm.nodes.get(3).items());
        swarm.over((from, to) -> true).nowMillis += GossipNode.QUIET_MILLIS;
        swarm.round();
        assertTrue(swarm.nodes.get(3).isAccused(swarm.peer(0)));
    }

    @Test
    void aPeerThatHasLostBlocksIsShownItsHighestHead() {
        GossipItem highest = ItemRules.head(offer(9, 1));
        run(0);
        assertEquals(List.of(), swarm.nodes.get(0).items());
        offer(5, 1);
        swarm.round();
        assertEquals(List.of(highest), swarm.nodes.get(0).items());
    }
}
