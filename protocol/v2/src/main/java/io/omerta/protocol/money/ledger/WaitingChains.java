package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How the locks that wait outside the ledger connect to it, and whose they are. */
public final class WaitingChains {
    private final WaitingStatements waiting;
    private final Books books;

    WaitingChains(WaitingStatements waiting, Books books) {
        this.waiting = waiting;
        this.books = books;
    }

    /** Whether a lock waits together with all between it and the ledger. */
    public boolean connects(Hash last) {
        Statement first = chainTo(last).peekFirst();
        return first != null
                && (first.lock().before() == null || knownBefore(first.lock()).isPresent());
    }

    /** The waiting locks that lead up to one, the oldest first. */
    ArrayDeque<Statement> chainTo(Hash last) {
        ArrayDeque<Statement> chain = new ArrayDeque<>();
        Optional<Statement> next = waiting.lock(last);
        while (next.isPresent()) {
            chain.push(next.get());
            next = Optional.ofNullable(chain.getFirst().lock().before()).flatMap(waiting::lock);
        }
        return chain;
    }

    /** The locks of the ledger that a lock follows, newest first; none unless all between them wait here without a conflict. */
    public Stream<MoneyLock> predecessors(MoneyLock last) {
        MoneyLock first = last;
        for (MoneyLock next = last; next != null; next = waitingBefore(next)) {
            first = next;
        }
        return books.isFollowed(first)
                ? Stream.empty()
                : Stream.iterate(knownBefore(first), Optional::isPresent, lock -> lock.flatMap(this::knownBefore))
                        .flatMap(Optional::stream);
    }

    private @Nullable MoneyLock waitingBefore(MoneyLock lock) {
        return Optional.ofNullable(lock.before())
                .flatMap(waiting::lock)
                .map(Statement::lock)
                .orElse(null);
    }

    private Optional<MoneyLock> knownBefore(MoneyLock lock) {
        return Optional.ofNullable(lock.before()).flatMap(books::lock);
    }

    /** The providers of the locks that wait. */
    public Set<PeerId> providers() {
        Set<PeerId> providers = new TreeSet<>();
        waiting.locks().forEach(signed -> providers.add(signed.lock().provider()));
        return providers;
    }

    /** Whose locks wait. */
    public List<PeerId> accounts() {
        return waiting.locks().stream()
                .map(signed -> signed.lock().account())
                .distinct()
                .toList();
    }

    /** The number of waiting locks, and of unknown locks with waiting claims. */
    public int size() {
        return waiting.size();
    }

    public boolean contains(Hash lock) {
        return waiting.has(lock);
    }

    public List<Statement> locks() {
        return waiting.locks();
    }
}
