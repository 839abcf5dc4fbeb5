package io.omerta.protocol.peer;

import io.omerta.protocol.chain.SignedHeader;
import io.omerta.protocol.gossip.GossipInput;
import io.omerta.protocol.wire.PeerId;

/** The timers and links by which a peer exchanges chain heads, blocks and proofs with its neighbours. */
final class ChainGossip {
    private static final long KEEPALIVE_TIMER = -1;
    private static final long COMPARISON_TIMER = -2;
    private static final long REQUEST_TIMER = -3;

    private final PeerParts parts;
    private final PeerLimits limits;

    ChainGossip(PeerParts parts) {
        this.parts = parts;
        this.limits = parts.setup.limits();
    }

    static boolean owns(long timer) {
        return timer >= REQUEST_TIMER && timer <= KEEPALIVE_TIMER;
    }

    void start(PeerTurn turn) {
        if (limits.gossipsChains()) {
            turn.startTimer(KEEPALIVE_TIMER, limits.keepaliveMillis());
            turn.startTimer(COMPARISON_TIMER, limits.comparisonMillis());
            turn.startTimer(REQUEST_TIMER, limits.requestMillis());
        }
    }

    void join(PeerId neighbour, PeerTurn turn) {
        if (limits.gossipsChains()) {
            parts.following.neighbours().add(neighbour);
            parts.gossip.on(turn.nowMillis(), new GossipInput.NeighbourJoined(neighbour), turn);
            parts.following.follow(neighbour, turn);
        }
    }

    void leave(PeerId neighbour, PeerTurn turn) {
        parts.following.neighbours().remove(neighbour);
        parts.given.forget(neighbour);
        parts.gossip.on(turn.nowMillis(), new GossipInput.NeighbourLeft(neighbour), turn);
    }

    void receiveNewBlocks(PeerId from, byte[] payload, PeerTurn turn) {
        if (parts.following.neighbours().contains(from)) {
            parts.exchange.receiveNewBlocks(from, payload, turn.nowMillis(), turn);
        } else {
            turn.refused(PeerRefusal.UNASKED, "blocks of a stranger");
        }
    }

    void expire(long timer, PeerTurn turn) {
        if (timer == KEEPALIVE_TIMER) {
            sendKeepalives(turn);
            parts.versions.forEach(version -> version.onKeepalive(turn));
            turn.startTimer(KEEPALIVE_TIMER, limits.keepaliveMillis());
        } else if (timer == COMPARISON_TIMER) {
            parts.versions.forEach(version -> version.onComparison(turn));
            parts.gossip.on(turn.nowMillis(), new GossipInput.ComparisonDue(), turn);
            parts.following.neighbours().forEach(neighbour -> parts.following.follow(neighbour, turn));
            turn.startTimer(COMPARISON_TIMER, limits.comparisonMillis());
        } else {
            parts.following.giveUpTheSilent(turn);
            turn.startTimer(REQUEST_TIMER, limits.requestMillis());
        }
    }

    private void sendKeepalives(PeerTurn turn) {
        SignedHeader head =
                turn.ownChain().head().signedHeader(parts.setup.identity().hasher());
        for (PeerId neighbour : parts.gossip.inTurn()) {
            SignedHeader told = limits.givesBlocks() ? parts.given.give(neighbour, turn.ownChain(), turn) : head;
            parts.gossip.on(turn.nowMillis(), new GossipInput.KeepaliveDue(neighbour, told), turn);
        }
    }
}
