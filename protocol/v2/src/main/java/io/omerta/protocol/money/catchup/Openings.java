package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Opening;
import io.omerta.protocol.money.books.Word;
import io.omerta.protocol.money.ledger.Held;
import io.omerta.protocol.money.ledger.Ledger;
import io.omerta.protocol.money.ledger.RestoreGuard;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Starts an account anew with the lock that the jury names as its last, when the locks before it are no longer gossiped. The account
 * gets just enough money for that lock; {@link BalanceReview} adds the rest.
 */
public final class Openings {
    /** The lag of the opened lock, and that of a lock which spends what it pays. */
    static final long RECENT_SECONDS = 2 * Difference.LAG_SECONDS;

    private long recentUntilSeconds;

    private final Ledger ledger;
    private final RestoreGuard restore;
    private final DoubtedAccounts doubts;
    private final Freshness freshness;
    private final MoneyClock clock;
    private final Books books;

    Openings(Ledger ledger, RestoreGuard restore, DoubtedAccounts doubts, Freshness freshness, MoneyClock clock) {
        this.ledger = ledger;
        this.restore = restore;
        this.doubts = doubts;
        this.freshness = freshness;
        this.clock = clock;
        this.books = ledger.books();
    }

    /** Whether an opening has recently shown that the ledger is incomplete. */
    boolean areRecent() {
        return clock.seconds() < recentUntilSeconds;
    }

    /** The jury has answered about an account, with or without a finding. A restored node may wait for that. */
    void answered(PeerId account, @Nullable Balance found, Doubt doubt) {
        restore.foundLast(
                account,
                found == null ? null : found.last(),
                doubt.answers.values().stream().map(Balance::last));
    }

    /** Whether the ledger needs a lock that the jury names as an account's last. */
    boolean needs(PeerId account, Hash last) {
        return !books.isKnown(last)
                && !ledger.precedesOpening(account, last)
                && !last.equals(ledger.reader().beginning(account))
                && restore.mayOpen(account);
    }

    /**
     * Whether jurors that name this last lock of an account lack a later one that has expired, so that only an opening helps them. The
     * order must follow from links between locks, since a payer chooses their dates. Of its own account a node knows the last lock.
     */
    boolean isFarBehind(PeerId account, Hash last) {
        if (last.equals(ledger.lastConfirmed(account))) {
            return false;
        }
        return successor(account, last)
                .map(next -> next.keptUntilSeconds() < clock.seconds())
                .orElseGet(() -> !books.isKnown(last) && (ledger.hasPruned(last) || !needs(account, last)));
    }

    /** The confirmed lock that follows one, which may itself be forgotten. */
    private Optional<MoneyLock> successor(PeerId account, Hash id) {
        Hash before = id.equals(ledger.reader().beginning(account)) ? null : id;
        return books.lastCounted(account).flatMap(books::lock).stream()
                .flatMap(books::line)
                .filter(lock -> Objects.equals(lock.before(), before))
                .findFirst();
    }

    /** Opens an account if this is the lock that it needs. If so, {@link #confirm} must follow the ledger's events. */
    public boolean openWith(Statement statement) {
        if (!statement.isLock()) {
            return false;
        }
        MoneyLock lock = statement.lock();
        Doubt doubt = doubts.get(lock.account());
        if (doubt == null || !Objects.equals(lock.id(), doubt.lacked) || books.isKnown(lock.id())) {
            return false;
        }
        if (!restore.mayOpenWith(lock) || !statement.isGenuine(lock) || !lock.isWellFormed(books.terms())) {
            return false;
        }
        if (isOutdated(lock)) {
            doubt.outdated = lock.id();
            doubt.lacked = null;
            return false;
        }
        if (ledger.waiting().predecessors(lock).anyMatch(this::isServed)) {
            return false;
        }
        doubt.isUnsettled = true;
        open(statement);
        return true;
    }

    /**
     * Jurors that name an older lock than the ledger's are behind. Only a node that may have missed that lock takes it, since its own last
     * one may then be a double spend, whatever the dates say. No node goes back to a lock that it has pruned.
     */
    private boolean isOutdated(MoneyLock lock) {
        boolean isOlder = books.lastCounted(lock.account())
                .flatMap(books::lock)
                .filter(last -> lock.startSeconds() < last.startSeconds())
                .isPresent();
        return (isOlder && freshness.isCurrent(lock.account())) || ledger.hasPruned(lock.id());
    }

    /** An opening would end such a session unpaid, although the jury confirms its lock. */
    private boolean isServed(MoneyLock lock) {
        Held held = ledger.held(lock.id());
        return lock.provider().equals(ledger.self())
                && clock.seconds() <= lock.deadlineSeconds()
                && held != null
                && !held.isClosed();
    }

    private void open(Statement statement) {
        MoneyLock lock = statement.lock();
        long micros = capMicros(lock) + books.chargeMicros(lock);
        ledger.open(new Opening(lock.account(), lock.before(), micros, micros, false, false, List.of(), List.of()));
        watch(lock.account());
        ledger.enterFirst(statement);
    }

    /** Watches an account that has just been opened, live or in a replay, and the parties of the locks that have left the ledger. */
    public void watch(PeerId account) {
        for (Held ancestor : ledger.held().all()) {
            if (ancestor.lock.account().equals(account)) {
                doubts.watchParties(ancestor.lock);
            }
        }
        doubts.watch(account, clock.seconds());
        doubts.noteRaised(account, clock.seconds());
    }

    /** Confirms the lock with which an account was opened, and makes all doubted balances due. */
    public void confirm(MoneyLock lock) {
        books.adopt(lock.id(), new Word(0, capMicros(lock)));
        ledger.recordFinding(lock.id());
        doubts.renew();
        recentUntilSeconds = clock.seconds() + RECENT_SECONDS;
    }

    /** What an expired lock has paid is in the jury's balances. */
    private long capMicros(MoneyLock lock) {
        return clock.seconds() > lock.keptUntilSeconds() ? 0 : lock.amountMicros();
    }
}
