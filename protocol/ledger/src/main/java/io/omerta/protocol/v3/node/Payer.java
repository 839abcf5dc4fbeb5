package io.omerta.protocol.v3.node;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.TopUp;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sees to it that an account pays what it has signed, exactly once. It repeats entries that have lost their slot, releases locks that
 * nobody has closed, and tops up those that have paid too little. So a fork convicts nobody, and a restored node pays at once.
 */
final class Payer implements Duty {
    /** Fees that an account keeps, so that it can still repeat and top up. */
    static final int FEES_KEPT = 10;

    static final long TOP_UP_PAUSE_MILLIS = Millis.DAY;

    /** For what may not be signed now. A start looks at all that is watched. */
    private static final long NEXT_START = Millis.NEVER - 1;

    private final Author author;
    private final History history;
    private final Archive archive;
    private final BooleanSupplier maySign;
    private final Set<Slot> changed = new LinkedHashSet<>();

    /** When to look at each payment or lock again. */
    private final Map<Hash, Long> watched;

    /** The highest total that this node has signed a receipt for, for each lock that it may have to release. */
    private final Map<Hash, Long> receipts;

    private final Table<Hash, Long> lastTopUpMillis;
    private long nextMillis;
    private long lastMillis = Long.MAX_VALUE;

    Payer(Author author, Store store, History history, Archive archive, BooleanSupplier maySign) {
        this.maySign = maySign;
        this.author = author;
        this.history = history;
        this.archive = archive;
        this.watched = store.summary("payer.watched", Codec.HASH, Codec.LONG);
        this.receipts = store.summary("payer.receipts", Codec.HASH, Codec.LONG);
        this.lastTopUpMillis = store.history("payer.top_ups", Codec.HASH, Codec.LONG);
    }

    /** The most that one more payment or lock may take. */
    long spendableMicros() {
        return spendableMicros(history, author.id());
    }

    static long spendableMicros(History history, PeerId id) {
        Account account = history.ledger().account(id);
        return account.waits() ? 0 : Math.max(0, account.balanceMicros() - keptMicros(history));
    }

    long keptMicros() {
        return keptMicros(history);
    }

    private static long keptMicros(History history) {
        return (1 + FEES_KEPT) * history.terms().feeMicros();
    }

    @Nullable
    Hash head() {
        return history.ledger().head(author.id());
    }

    /** Returns whether the lock was released for less: a node that starts late does that before its sessions have resumed. */
    boolean receiptSigned(Hash lock, long totalMicros) {
        if (!(history.fact(lock) instanceof Lock own) || !own.account().equals(author.id())) {
            return false;
        }
        long total = Math.max(0, Math.min(totalMicros, own.amountMicros()));
        if (!needsRelease(own, total)) {
            return false;
        }
        receipts.merge(lock, total, Math::max);
        boolean isReleased = history.slots().winner(Slot.outcomeOf(own)) != null;
        if (isReleased) {
            slotChanged(Slot.outcomeOf(own));
        }
        return isReleased;
    }

    /** Whether the provider has not closed a lock, and no release has this total or more. */
    private boolean needsRelease(Lock lock, long totalMicros) {
        return history.slots().candidates(Slot.outcomeOf(lock)).stream()
                .allMatch(outcome -> ((Outcome) outcome).totalMicros() < totalMicros
                        && archive.statement(outcome.id()).kind() == Kind.RELEASE);
    }

    @Override
    public void slotChanged(Slot slot) {
        if (slot.account().equals(author.id())) {
            changed.add(slot);
        }
    }

    @Override
    public long act(Consumer<Statement> publish, long nowMillis) {
        if (nowMillis < lastMillis) {
            // A start, or the clock was set back.
            watched.replaceAll((id, millis) -> nowMillis);
            nextMillis = nowMillis;
        }
        lastMillis = nowMillis;
        if (changed.isEmpty() && nowMillis < nextMillis) {
            return nextMillis;
        }
        for (Slot slot : changed) {
            history.slots().candidates(slot).forEach(candidate -> watched.put(originOf(candidate), nowMillis));
        }
        changed.clear();
        for (Hash id : List.copyOf(watched.keySet())) {
            if (watched.getOrDefault(id, Millis.NEVER) <= nowMillis) {
                long again = review((Entry) requireNonNull(history.fact(id)), publish, nowMillis);
                watched.compute(id, (unused, old) -> again == Millis.NEVER ? null : again);
            }
        }
        nextMillis = watched.values().stream().reduce(Millis.NEVER, Math::min);
        return nextMillis;
    }

    /** The payment or lock that a statement is about. */
    private static Hash originOf(Candidate candidate) {
        if (candidate instanceof Outcome outcome) {
            return outcome.lock().id();
        }
        return candidate instanceof TopUp topUp
                ? topUp.lock()
                : ((Entry) candidate).origin().id();
    }

    private long review(Entry origin, Consumer<Statement> publish, long nowMillis) {
        if (!history.ledger().isOnChain(origin.id()) && history.terms().has(Rule.REPEAT)) {
            if (!maySign.getAsBoolean()) {
                return NEXT_START;
            }
            publish.accept(author.repeat(head(), origin.id()));
        }
        if (!(origin instanceof Lock lock)) {
            return Millis.NEVER;
        }
        long signedMicros = receipts.getOrDefault(lock.id(), 0L);
        if (needsRelease(lock, signedMicros) && history.terms().has(Rule.RELEASE)) {
            if (nowMillis < lock.dueSeconds() * Millis.SECOND) {
                return lock.dueSeconds() * Millis.SECOND;
            }
            if (!maySign.getAsBoolean()) {
                return NEXT_START;
            }
            publish.accept(author.release(lock.id(), signedMicros));
        }
        receipts.remove(lock.id());
        return topUp(lock, publish, nowMillis);
    }

    private long topUp(Lock lock, Consumer<Statement> publish, long nowMillis) {
        long owed = history.slots().candidates(Slot.outcomeOf(lock)).stream()
                .mapToLong(outcome -> ((Outcome) outcome).totalMicros())
                .max()
                .orElse(0);
        Ledger ledger = history.ledger();
        if (!ledger.isOnChain(lock.id())
                || ledger.promisedMicros(lock.id()) >= owed
                || !history.terms().has(Rule.TOP_UP)) {
            return Millis.NEVER;
        }
        // Without the pause, a provider could burn the consumer's money in fees by showing its receipts one by one.
        long allowedMillis = Millis.pauseEnd(lastTopUpMillis.get(lock.id()), TOP_UP_PAUSE_MILLIS, nowMillis);
        if (nowMillis < allowedMillis) {
            return allowedMillis;
        }
        if (!maySign.getAsBoolean()) {
            return NEXT_START;
        }
        lastTopUpMillis.put(lock.id(), nowMillis);
        publish.accept(author.topUp(head(), lock.id(), owed));
        return Millis.NEVER;
    }
}
