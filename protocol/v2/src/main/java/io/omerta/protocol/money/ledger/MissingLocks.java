package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.SignatureEntry;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.wire.Hash;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Locks of a node's own account that others hold and its ledger lacks. The next lock must follow the newest of them, so the node signs
 * none until its ledger has caught up, by gossip or from its jury.
 */
final class MissingLocks {
    private static final int LOCKS_MAX = 4_096;
    private static final Comparator<Statement> BY_START =
            Comparator.comparingLong(signed -> signed.lock().startSeconds());

    private final Map<Hash, Statement> locks = new LinkedHashMap<>();

    private final Ledger ledger;
    private final JuryAnswers answers;
    private final Journal journal;
    private final MoneyClock clock;
    private final Books books;

    MissingLocks(Ledger ledger, JuryAnswers answers, Journal journal, MoneyClock clock) {
        this.ledger = ledger;
        this.answers = answers;
        this.journal = journal;
        this.clock = clock;
        this.books = ledger.books();
    }

    /** Notes a genuine lock of the own account, if the ledger lacks it or it may link such a lock to the ledger's last one. */
    void add(Statement signed) {
        MoneyLock own = signed.lock();
        if ((isLacking(own) || sharesLastSecond(own)) && locks.putIfAbsent(own.id(), signed) == null) {
            journal.append(entry(signed));
            if (locks.size() > LOCKS_MAX) {
                locks.remove(Collections.min(locks.values(), BY_START).lockId());
            }
        }
    }

    private boolean isLacking(MoneyLock own) {
        return ledger.held(own.id()) == null && !books.isFollowed(own) && !precedesLedger(own);
    }

    /** Whether the ledger's last lock of the account is a later one. */
    boolean precedesLedger(MoneyLock own) {
        return ledger.hasPruned(own.id())
                || books.lastLock(own.account())
                        .filter(last -> !Objects.equals(last.id(), own.before()))
                        .filter(last ->
                                own.startSeconds() < last.startSeconds() || Objects.equals(own.id(), last.before()))
                        .isPresent();
    }

    /** The newest one that the ledger still lacks. */
    Optional<MoneyLock> newest() {
        if (locks.isEmpty()) {
            return Optional.empty();
        }
        // Locks of one second are ordered only by their links.
        Set<Hash> followed = new TreeSet<>();
        all().map(MoneyLock::before).filter(Objects::nonNull).forEach(followed::add);
        return all().filter(lock -> !followed.contains(lock.id()) && isLacking(lock))
                .max(Comparator.comparingLong(MoneyLock::startSeconds));
    }

    Stream<MoneyLock> all() {
        return locks.values().stream().map(Statement::lock);
    }

    /** Takes those that follow the ledger's last lock, however old. They come without their claims, so balances are compared. */
    void recoverAll() {
        for (Statement signed : locks.values().stream().sorted(BY_START).toList()) {
            if (isLacking(signed.lock())) {
                ledger.recover(signed, answers);
            }
        }
    }

    /**
     * Whether all that the ledger lacks are expired locks from the second of its last one, without a link to that. Nothing then shows
     * which is later. A jury cannot settle it against them, since it may have seen only the first locks of that second.
     */
    boolean areUnordered() {
        return newest().isPresent() && lacking().allMatch(this::isUnordered);
    }

    private boolean isUnordered(MoneyLock own) {
        return sharesLastSecond(own)
                && own.keptUntilSeconds() < clock.seconds()
                && (own.before() == null || !books.isKnown(own.before()));
    }

    private boolean sharesLastSecond(MoneyLock own) {
        return books.lastLock(own.account())
                .filter(last -> last.startSeconds() == own.startSeconds())
                .isPresent();
    }

    /** The owner takes the ledger's last lock for the account's. */
    void dismiss() {
        ledger.notePruned(lacking().map(MoneyLock::id).toList());
    }

    boolean lacks(Hash id) {
        Statement signed = locks.get(id);
        return signed != null && isLacking(signed.lock());
    }

    private Stream<MoneyLock> lacking() {
        return all().filter(this::isLacking);
    }

    void clear() {
        locks.clear();
    }

    void checkpoint(Checkpoint out) {
        if (newest().isPresent()) {
            locks.values().forEach(lock -> out.add(entry(lock)));
        }
    }

    private SignatureEntry entry(Statement lock) {
        return new SignatureEntry.Missing(clock.seconds(), lock.bytes());
    }
}
