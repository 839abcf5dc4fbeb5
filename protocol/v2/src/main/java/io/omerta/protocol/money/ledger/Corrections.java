package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.journal.BalanceChange;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Changes of balances that no lock explains. A confirmed lock stays confirmed when a correction takes its money away. For a
 * replay to confirm it too, a checkpoint keeps that correction at its time. Later additions keep their times as well, or they
 * would cover a lock that never was covered.
 */
final class Corrections {

    /** @param settledAt the account's last lock if none was open then, or null */
    private record Kept(BalanceChange entry, @Nullable Hash settledAt) {}

    /** By account, the changes since its oldest lock in the ledger; none before the first that took money. */
    private final Map<PeerId, ArrayDeque<Kept>> kept = new TreeMap<>();

    private final Books books;
    private final HeldStatements statements;

    Corrections(Books books, HeldStatements statements) {
        this.books = books;
        this.statements = statements;
    }

    /** Changes a balance, after confirming all that is due by then. */
    void apply(BalanceChange entry) {
        PeerId account = entry.account();

        books.advance(entry.seconds());
        boolean matters = entry.micros() < 0 || entry.micros() > 0 && !kept.isEmpty();
        if (matters && books.lastLock(account).isPresent()) {
            keep(account, entry);
        }
        books.correct(account, entry.micros());
    }

    /** The last lock of an account is never pruned, so the changes of an idle account are merged. */
    private void keep(PeerId account, BalanceChange entry) {

        Hash settledAt = books.isSettled(account)
                ? books.lastCounted(account).filter(books.firm()::counts).orElse(null)
                : null;
        ArrayDeque<Kept> all = kept.computeIfAbsent(account, unknown -> new ArrayDeque<>());
        Kept last = all.peekLast();
        long micros = entry.micros();
        if (last != null
                && settledAt != null
                && Objects.equals(settledAt, last.settledAt())
                && last.entry().getClass() == entry.getClass()) {
            micros += all.removeLast().entry().micros();
        }
        all.add(new Kept(entry.with(entry.seconds(), micros), settledAt));
    }

    /** Forgets the changes on which no lock in the ledger depends. */
    void prune() {
        if (kept.isEmpty()) {
            return;
        }
        Map<PeerId, Long> oldestSeconds = new TreeMap<>();
        for (Held held : statements.all()) {
            if (kept.containsKey(held.lock.account()) && books.isKnown(held.lock.id())) {
                oldestSeconds.merge(held.lock.account(), held.receivedSeconds, Math::min);
            }
        }
        kept.forEach((account, all) ->
                all.removeIf(one -> one.entry().seconds() < oldestSeconds.getOrDefault(account, Long.MAX_VALUE)));
        long takenSeconds = kept.values().stream()
                .flatMap(ArrayDeque::stream)
                .filter(one -> one.entry().micros() < 0)
                .mapToLong(one -> one.entry().seconds())
                .min()
                .orElse(Long.MAX_VALUE);
        kept.values().forEach(all -> all.removeIf(one -> one.entry().seconds() < takenSeconds));
        kept.values().removeIf(ArrayDeque::isEmpty);
    }

    /** Accounts are opened with these changes in them: each is undone at the beginning, and made again at its time. */
    void checkpoint(Checkpoint out) {
        prune();
        for (ArrayDeque<Kept> all : kept.values()) {
            for (Kept one : all) {
                out.addHistory(one.entry().with(0, -one.entry().micros()));
                out.addHistory(one.entry());
            }
        }
    }
}
