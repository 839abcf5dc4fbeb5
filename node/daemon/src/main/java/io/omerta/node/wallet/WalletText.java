package io.omerta.node.wallet;

import io.omerta.protocol.money.Wallet;

/** Words for the rows of a wallet. */
public final class WalletText {
    /** A lock starts so long before it is made, so that it has begun by every honest clock: CLOCK_SKEW of money.omt. */
    static final long BACKDATED_SECONDS = 60;

    private WalletText() {}

    static String duration(long seconds) {
        if (seconds < 60) {
            return seconds + " s";
        }
        return seconds < 3_600
                ? seconds / 60 + " min " + seconds % 60 + " s"
                : seconds / 3_600 + " h " + seconds / 60 % 60 + " min";
    }

    /** Why a peer is trusted, or is not. */
    public static String why(Wallet.Trusted peer) {
        if (peer.isLiar()) {
            return "proved a liar";
        }
        if (peer.lostMicros() > 0) {
            return Amount.text(peer.lostMicros()) + " credits were never confirmed; \"omerta node trust\" clears that";
        }
        return peer.isAnchor() ? "anchor: introduced by the network, or set" : "dealt with";
    }
}
