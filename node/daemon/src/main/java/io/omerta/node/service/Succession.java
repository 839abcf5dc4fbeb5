package io.omerta.node.service;

import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.wire.PeerId;
import java.util.Optional;

/**
 * Says which of two nodes with one identity ends. The later one does, being the copy, unless it has begun to act while the other
 * was away: then that one's chain may be out of date. Each of the two judges for itself. Not for use by several threads.
 */
final class Succession {
    /** Of the time that a copy listens: how long one that acts gives the other to end. */
    private static final int GRACE_DIVISOR = 6;

    private final long beganMillis;
    private final long copyMillis;
    private long otherBeganMillis = -1;
    private long firstToldMillis;

    /** @param copyMillis for how long a copy listens before it acts */
    Succession(long beganMillis, long copyMillis) {
        this.beganMillis = beganMillis;
        this.copyMillis = copyMillis;
    }

    /**
     * Why this node ends, now that it is told of the other, for the first time or again.
     *
     * @param wasAway whether it was so when the other began, or later
     */
    Optional<String> ending(Neighbours.Twin other, boolean acts, boolean wasAway, long nowMillis) {
        if (other.beganMillis() != otherBeganMillis) {
            otherBeganMillis = other.beganMillis();
            firstToldMillis = nowMillis;
        }
        String said = "another node runs under this identity: it " + other.text();
        if (other.beganMillis() >= beganMillis) {
            return wasAway && nowMillis - other.beganMillis() >= copyMillis
                    ? Optional.of(
                            said
                                    + ". It took over while this one was away, so this one ends; keep its folder and remove this one")
                    : Optional.empty();
        }
        boolean mayHaveTakenOver = acts && nowMillis - beganMillis >= copyMillis;
        return mayHaveTakenOver && nowMillis - firstToldMillis < copyMillis / GRACE_DIVISOR
                ? Optional.empty()
                : Optional.of(
                        said + ". This one began later and ends; keep one of the two folders and remove the other");
    }

    /** The trust limit for a neighbour. */
    static long believedMicros(Peer known, PeerId neighbour) {
        return known.money()
                .map(money -> money.belief().believedMicros(neighbour, money.nowSeconds()))
                .orElse(0L);
    }
}
