package io.omerta.protocol.money.journal;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/** Trust limits, trades and risks. */
public sealed interface RiskEntry extends JournalEntry {
    /** A trust limit was set, which clears the loss to that peer. */
    record Trusted(long seconds, PeerId peer, long micros) implements RiskEntry {}

    /** The owner named an anchor, or took that back. */
    record Named(long seconds, PeerId peer, boolean isAnchor) implements RiskEntry {}

    /** A trusted peer was convicted. */
    record Excluded(long seconds, PeerId peer) implements RiskEntry {}

    /** A further part of a lock's payment added trust in the other party. */
    record Traded(long seconds, Hash lock, PeerId peer, long micros) implements RiskEntry {}

    /** In a checkpoint: how much of a lock's payment has added trust. */
    record Credited(long seconds, Hash lock, long micros) implements RiskEntry {}

    /** In a checkpoint: what the node paid on the day that begins then. */
    record Spent(long seconds, long micros) implements RiskEntry {}

    /** Service was put at risk. The replay divides it between trust and allowance again. */
    record Risked(long seconds, Hash lock, long micros, PeerId consumer, List<PeerId> witnesses) implements RiskEntry {}

    /** The whole risk of a lock, which replaces an earlier one. */
    record AtRisk(Hash lock, Belief.Risk risk) implements RiskEntry {
        @Override
        public long seconds() {
            return 0;
        }
    }

    /** The risk of a lock fell to this amount. */
    record Reduced(long seconds, Hash lock, long micros) implements RiskEntry {}

    /** In a checkpoint: service that a consumer never paid. */
    record Lost(long seconds, PeerId consumer, long micros) implements RiskEntry {}

    /** Found in journals of earlier releases, and ignored. */
    record AnchorSilent(long seconds, List<PeerId> anchors, long silentSeconds) implements RiskEntry {}
}
