package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.wire.PeerId;
import java.util.Map;

/** What a provider knows of one lock in its favour, at one moment: the input of {@link ProviderPolicy}. */
public interface LockView {
    MoneyLock lock();

    /** The provider's ledger. */
    Books books();

    /** By the provider's clock. */
    long nowSeconds();

    /** When the provider received the lock, by the same clock. */
    long receivedSeconds();

    /** What is confirmed if the jury's answers are added to the ledger. */
    Settled settled();

    /** Whether each juror that has answered confirms the lock. */
    Map<PeerId, Boolean> votes();

    /** Whether the provider has ever been offline for over an hour, or has joined that late. */
    boolean wasOffline();

    /** How much trust the lock has added so far. */
    long earnedMicros();

    /** When the lock had both arrived and started. */
    default long sinceSeconds() {
        return Math.max(receivedSeconds(), lock().startSeconds());
    }

    default long ageSeconds() {
        return nowSeconds() - sinceSeconds();
    }
}
