package io.omerta.protocol.money;

import io.omerta.protocol.wire.Hash;
import java.util.Optional;

/** Why a provider does not serve a lock. */
public enum Decline {
    CONVICTED("the consumer is convicted of signing conflicting statements"),
    CONFLICT("the lock conflicts with another of the same account"),
    EARLIER_CONFLICT("an earlier lock of the consumer has a conflict"),
    NO_PREVIOUS_LOCK("the provider's ledger lacks the consumer's previous lock"),
    NOT_STARTED("the lock has not started, or lacks signatures"),
    NO_MONEY("the provider's ledger lacks the consumer's money"),
    SHORT_GRACE("the lock's grace period is too short"),
    NO_TRUST_LEFT("the provider cannot rely on the lock, and its trust and allowance are used up");

    private final String text;

    Decline(String text) {
        this.text = text;
    }

    /** The reason in words. Recorded campaigns hash it. */
    public String text() {
        return text;
    }

    /** The first reason against a lock that the ledger has. */
    public static Optional<Decline> of(MoneyLock lock, Books books, Settled mine, boolean relied, Belief belief) {
        if (!Grace.isEnough(lock, books.terms())) {
            return Optional.of(SHORT_GRACE);
        }
        if (books.hasRival(lock.id()) && !relied) {
            return Optional.of(CONFLICT);
        }
        if (belief.isExcluded(lock.account())) {
            return Optional.of(CONVICTED);
        }
        if (!books.isWhole(lock.id())) {
            return Optional.of(NOT_STARTED);
        }
        return mine.freeAfterMicros(lock.id()) < 0 ? Optional.of(NO_MONEY) : Optional.empty();
    }

    /** The first reason against a lock that a consumer asks for. Its grace period is not known yet. */
    public static Optional<Decline> ofNew(MoneyLock next, Books books, Settled mine, Belief belief) {
        if (books.isFollowed(next)) {
            return Optional.of(CONFLICT);
        }
        if (belief.isExcluded(next.account())) {
            return Optional.of(CONVICTED);
        }
        if (books.freeWithMicros(next, mine) >= 0) {
            return Optional.empty();
        }
        Hash before = next.before();
        return Optional.of(before == null || books.isKnown(before) ? NO_MONEY : NO_PREVIOUS_LOCK);
    }
}
