package io.omerta.protocol.money.risk;

import io.omerta.protocol.wire.PeerId;
import java.util.List;

/**
 * Whose statements are to be gathered, and from whom.
 *
 * @param witnesses of the subject's last lock, or others that are believed
 * @param counterparties whom the subject has paid
 */
public record Audit(PeerId subject, List<PeerId> witnesses, List<PeerId> counterparties) {
    public Audit {
        witnesses = List.copyOf(witnesses);
        counterparties = List.copyOf(counterparties);
    }
}
