package io.omerta.protocol.money;

import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The money of a peer as its owner wants to see it, by what counts there now.
 *
 * @param freeMicros what is set aside for nobody
 * @param lockMicros what the account keeps for fees
 * @param lockedMicros what is set aside, and comes back as far as nobody claims it
 * @param incomingMicros what others owe or have paid and does not count yet
 * @param allowanceMicros what it still risks on strangers
 * @param deals that are not forgotten yet, the newest first
 * @param trusted whom the peer believes, for most first, and liars
 */
public record Wallet(
        long freeMicros,
        long lockMicros,
        long lockedMicros,
        long incomingMicros,
        long allowanceMicros,
        List<Deal> deals,
        List<Trusted> trusted) {
    /** How far a payment is. */
    public enum Step {
        /** More may be claimed. */
        OPEN,
        /** The provider has signed its last claim, and the lock waits for money. */
        CLOSED,
        COUNTS,
        /** Another lock of the same money is known. */
        CONTESTED
    }

    /**
     * A lock that the peer has made, or that was made for it.
     *
     * @param isIncome whether the money comes to the peer
     * @param claimedMicros what was signed for it so far, as far as it is known here
     */
    public record Deal(MoneyLock lock, boolean isIncome, Step step, long claimedMicros) {}

    /**
     * What a peer is believed for, and how much of it is at risk; a liar is believed for nothing.
     *
     * @param isAnchor whether it was introduced, or named by the owner
     * @param lostMicros the part at risk that is unpaid service, and stays until the owner sets the trust anew
     */
    public record Trusted(
            PeerId peer, long believedMicros, long atRiskMicros, boolean isAnchor, boolean isLiar, long lostMicros) {
        /** The trusted peers, the most trusted first, and then the convicted ones. */
        public static List<Trusted> all(Belief belief, List<PeerId> anchors, long nowSeconds) {
            List<Trusted> trusted = new ArrayList<>();
            for (PeerId peer : belief.known()) {
                long believed = belief.believedMicros(peer, nowSeconds);
                if (believed > 0) {
                    long atRisk = believed - belief.spareMicros(peer, nowSeconds);
                    trusted.add(new Trusted(
                            peer,
                            believed,
                            atRisk,
                            anchors.contains(peer),
                            false,
                            Math.min(atRisk, belief.lostMicros(peer, nowSeconds))));
                }
            }
            trusted.sort(Comparator.comparingLong((Trusted peer) -> -peer.believedMicros()));
            belief.excluded().forEach(liar -> trusted.add(new Trusted(liar, 0, 0, false, true, 0)));
            return trusted;
        }
    }

    public Wallet {
        deals = List.copyOf(deals);
        trusted = List.copyOf(trusted);
    }
}
