package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Map;

/** A read-only view of what jurors have said of locks. Without a finding, it serves one decision at a time. */
public interface JuryAnswers {
    /** For each juror that was sure, whether it confirms a lock. */
    Map<PeerId, Boolean> votes(Hash lock);

    /** Whether a trusted peer has said that a lock stands in its ledger. */
    boolean isVouchedFor(Hash lock);

    /** The node's balances, with the answers whose senders are trusted for the amount at stake. */
    Settled balances(long stakeMicros);
}
