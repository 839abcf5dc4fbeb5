package io.omerta.protocol.money.node;

import io.omerta.protocol.money.ledger.PendingLock;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;

/**
 * A lock of a peer's own account that waits for its witnesses, and holds up all later ones.
 *
 * @param aloneFromSeconds when the peer signs in their place
 */
public record UnsignedLock(long amountMicros, List<PeerId> witnesses, long aloneFromSeconds) {
    public UnsignedLock {
        witnesses = List.copyOf(witnesses);
    }

    /** The one that there is now. */
    public static Optional<UnsignedLock> of(MoneyNode node) {
        PendingLock pending = node.signatures().pending();
        return pending.peek().flatMap(lock -> pending.previous()
                .map(last -> new UnsignedLock(
                        lock.amountMicros(),
                        last.witnesses(),
                        last.aloneFromSeconds() + PendingLock.CLOCK_MARGIN_SECONDS)));
    }
}
