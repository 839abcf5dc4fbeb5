package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.SignatureEntry.Witnessed;
import io.omerta.protocol.money.statement.SignedLock;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** As a witness, a node signs at most one successor of each lock. */
public final class WitnessPromises {
    /** How far a lock's start may be ahead of the witness's clock. */
    private static final long AHEAD_SECONDS = 60;

    private static final int PROMISES_MAX = 65_536;

    /** The signed successor of each lock, oldest first. */
    private final Map<Hash, Witnessed> successors = new LinkedHashMap<>();

    private final StatementWriter writer;
    private final JuryAnswers answers;
    private final RestoreGuard restore;
    private final Journal journal;
    private final MoneyClock clock;
    private final PeerId self;
    private final Books books;

    WitnessPromises(
            LedgerView ledger,
            StatementWriter writer,
            JuryAnswers answers,
            RestoreGuard restore,
            Journal journal,
            MoneyClock clock) {
        this.writer = writer;
        this.answers = answers;
        this.restore = restore;
        this.journal = journal;
        this.clock = clock;
        this.self = ledger.self();
        this.books = ledger.books();
    }

    /** This node's signature for a lock, if it may give it. */
    public Optional<Signature> sign(MoneyLock lock) {
        Hash previous = lock.before();
        if (previous == null || !isAppointed(lock.account(), previous) || !lock.isWellFormed(books.terms())) {
            return Optional.empty();
        }
        Hash promised = successor(previous);
        if (promised == null) {
            if (!mayFollow(lock, previous) || !makeRoom()) {
                return Optional.empty();
            }
            promise(previous, lock.id());
        } else if (!promised.equals(lock.id()) && books.terms().has(MoneyRule.SIGN_ONCE)) {
            return Optional.empty();
        }
        return Optional.of((Signature) writer.witnessed(lock.id()).get(1));
    }

    private boolean isAppointed(PeerId account, Hash previous) {
        return books.lock(previous)
                .filter(last ->
                        last.account().equals(account) && last.witnesses().contains(self))
                .isPresent();
    }

    private boolean mayFollow(MoneyLock lock, Hash previous) {
        return restore.mayWitness()
                && !books.isFollowed(lock)
                && books.isUncontested(previous)
                && lock.startSeconds() <= clock.seconds() + AHEAD_SECONDS
                && books.freeWithMicros(lock, answers.balances(lock.amountMicros())) >= 0;
    }

    /** Renews the promise if a verified lock bears this node's signature. */
    void recall(SignedLock signed) {
        Hash previous = signed.lock().before();
        if (signed.signers().contains(self)
                && previous != null
                && !Objects.equals(successor(previous), signed.lock().id())) {
            promise(previous, signed.lock().id());
        }
    }

    private @Nullable Hash successor(Hash previous) {
        Witnessed promise = successors.get(previous);
        return promise == null ? null : promise.lock();
    }

    private void promise(Hash previous, Hash lock) {
        Witnessed promise = new Witnessed(clock.seconds(), previous, lock);
        remember(promise);
        journal.append(promise);
    }

    void prune(Predicate<Witnessed> isOver) {
        successors.values().removeIf(isOver);
    }

    void remember(Witnessed promise) {
        makeRoom();
        successors.put(promise.previous(), promise);
    }

    /** Forgets the oldest promise that the ledger enforces by itself, or that nobody can ask about; false if there is no room. */
    private boolean makeRoom() {
        Iterator<Witnessed> all = successors.values().iterator();
        while (successors.size() >= PROMISES_MAX && all.hasNext()) {
            Witnessed promise = all.next();
            if (!books.isKnown(promise.previous()) || books.isKnown(promise.lock())) {
                all.remove();
            }
        }
        return successors.size() < PROMISES_MAX;
    }

    Map<Hash, Hash> successors() {
        Map<Hash, Hash> locks = new LinkedHashMap<>();
        successors.forEach((previous, promise) -> locks.put(previous, promise.lock()));
        return locks;
    }

    void checkpoint(Checkpoint out) {
        successors.values().forEach(out::add);
    }
}
