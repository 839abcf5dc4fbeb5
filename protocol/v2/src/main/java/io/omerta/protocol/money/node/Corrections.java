package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Books;
import io.omerta.protocol.money.node.MoneyEntry.Kind;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Changes of balances that no lock makes: by a jury, and by the list of version 1. A lock that counts stays so when the money behind
 * it is taken away. For it to count in a later life too, a checkpoint takes that money when it was taken, not at the beginning.
 * What is given after that keeps its time too, or it would cover a lock that never was covered.
 */
final class Corrections {

    /** @param settledAt the account's last lock if none was open then, or null */
    private record Kept(MoneyEntry entry, @Nullable Hash settledAt) {}

    private final MoneyNode node;

    /** By account, those that came after one of its locks which the books still have; none before the first that took money. */
    private final Map<PeerId, ArrayDeque<Kept>> kept = new TreeMap<>();

    Corrections(MoneyNode node) {
        this.node = node;
    }

    /** Changes the balance of an account as an entry says, after all that is due by its time. */
    void make(PeerId account, MoneyEntry entry) {
        Books books = node.books();
        books.advance(entry.seconds());
        boolean matters = entry.micros() < 0 || entry.micros() > 0 && !kept.isEmpty();
        if (matters && books.lastLock(account).isPresent()) {
            keep(account, entry);
        }
        books.correct(account, entry.micros());
    }

    /** The last lock of an account is never forgotten, so what happens to one that rests must not pile up. */
    private void keep(PeerId account, MoneyEntry entry) {
        Books books = node.books();
        Hash settledAt = books.isSettled(account)
                ? books.lastCounted(account).filter(books.firm()::counts).orElse(null)
                : null;
        ArrayDeque<Kept> all = kept.computeIfAbsent(account, unknown -> new ArrayDeque<>());
        Kept last = all.peekLast();
        long micros = entry.micros();
        if (last != null
                && settledAt != null
                && Objects.equals(settledAt, last.settledAt())
                && last.entry().kind() == entry.kind()) {
            micros += all.removeLast().entry().micros();
        }
        all.add(new Kept(entry(entry.kind(), entry.seconds(), micros, List.of(account)), settledAt));
    }

    /** Forgets the times of those on which no lock depends that the books still have. */
    void forget() {
        if (kept.isEmpty()) {
            return;
        }
        Map<PeerId, Long> oldestSeconds = new TreeMap<>();
        for (Held held : node.held().all()) {
            if (kept.containsKey(held.lock.account()) && node.books().isKnown(held.lock.id())) {
                oldestSeconds.merge(held.lock.account(), held.heardSeconds, Math::min);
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
    List<MoneyEntry> checkpoint() {
        forget();
        List<MoneyEntry> entries = new ArrayList<>();
        for (ArrayDeque<Kept> all : kept.values()) {
            for (Kept one : all) {
                MoneyEntry made = one.entry();
                entries.add(entry(made.kind(), 0, -made.micros(), made.names()));
                entries.add(made);
            }
        }
        return entries;
    }

    private static MoneyEntry entry(Kind kind, long seconds, long micros, List<PeerId> names) {
        return new MoneyEntry(kind, seconds, MoneyEntry.NOTHING, micros, names);
    }
}
