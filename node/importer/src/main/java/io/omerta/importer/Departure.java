package io.omerta.importer;

import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Works out which statements a node {@link Carried carries} beyond a base, and what it had in its own books. */
final class Departure {
    /** A payment that a node has recorded so long before the base is either in the base, or was void. */
    private static final long RECENT_SECONDS = 2 * OldTerms.GRACE_DAYS_MAX * OldTerms.DAY;

    private final OldLedger ledger;
    private final Books books;
    private final PeerId self;
    private final Statements statements;
    private final Base base;
    private final boolean wasRestored;
    private final Map<Hash, Lock> locks = new LinkedHashMap<>();

    /** The locks of which this node is a party, as far as they may be after the cut. */
    private final Set<Hash> own = new LinkedHashSet<>();

    Departure(OldLedger ledger, Statements statements, BaseDocument document, boolean wasRestored) {
        this.ledger = ledger;
        this.books = ledger.books();
        this.self = ledger.self().peerId();
        this.statements = statements;
        this.base = Objects.requireNonNull(
                document.network(ledger.self().hasher()).ledger().base());
        this.wasRestored = wasRestored;
        Stream.concat(
                        statements.locks().stream(),
                        document.locks().stream().map(open -> Lock.of(open.signed(), ledger.reader())))
                .forEach(lock -> locks.putIfAbsent(lock.id(), lock));
        statements.ownDeals().forEach(lock -> own.add(lock.id()));
        statements.recorded().stream()
                .filter(block -> block.timeMillis() >= 1_000 * (document.takenSeconds() - RECENT_SECONDS))
                .forEach(block -> own.add(block.lock()));
    }

    /** The base's open locks, all that follows the cuts, and own deals that may follow a lock which this node lacks. */
    List<Carried.Deal> deals() {
        Map<Hash, Carried.Deal> deals = new LinkedHashMap<>();
        base.locks()
                .forEach(open -> deals.put(open.lock().id(), deal(open.lock().id(), null)));
        Map<Hash, List<Lock>> successors = new LinkedHashMap<>();
        locks.values().forEach(lock -> successors
                .computeIfAbsent(lock.before(), none -> new ArrayList<>())
                .add(lock));
        Set<Hash> settled = new LinkedHashSet<>();
        for (Base.Opening opening : base.accounts()) {
            Deque<Hash> chain = new ArrayDeque<>(List.of(opening.last()));
            for (Hash before = chain.poll(); before != null; before = chain.poll()) {
                for (Lock lock : successors.getOrDefault(before, List.of())) {
                    if (lock.account().equals(opening.account())) {
                        deals.put(lock.id(), deal(lock.id(), before.equals(opening.last()) ? null : before));
                        chain.add(lock.id());
                    }
                }
            }
            Hash id = opening.last();
            for (Lock lock = locks.get(id); settled.add(id) && lock != null; lock = locks.get(id)) {
                id = lock.before();
            }
        }
        for (Hash id : own) {
            Lock lock = locks.get(id);
            if (!deals.containsKey(id) && !settled.contains(id)) {
                deals.put(id, deal(id, lock == null ? id : lock.before()));
            }
        }
        return List.copyOf(deals.values());
    }

    private Carried.Deal deal(Hash id, @Nullable Hash needs) {
        Lock lock = locks.get(id);
        List<Struct> signed = new ArrayList<>(statements.closings(id));
        if (lock != null) {
            if (signed.isEmpty()) {
                lastWord(lock).ifPresent(signed::add);
            }
            signed.add(0, lock.signed());
        }
        HeardLock heard = books.lock(id);
        return new Carried.Deal(id, needs, signed, heard == null ? null : owedMicros(heard));
    }

    /**
     * No session survives the import. So a provider closes its open locks, and a consumer remembers any published receipt for its release.
     * A restored provider does not close for nothing, since that would compete with a closing that it has forgotten.
     */
    private Optional<Struct> lastWord(Lock lock) {
        Optional<Struct> receipt = statements.highestReceipt(lock).filter(found -> totalMicros(found, lock) > 0);
        if (!lock.provider().equals(self)) {
            return receipt.filter(found -> lock.account().equals(self));
        }
        StatementWriter writer =
                new StatementWriter(ledger.self().signer(), ledger.self().hasher());
        if (receipt.isPresent()) {
            return Optional.of(writer.closing(lock.id(), totalMicros(receipt.get(), lock), receipt.get()));
        }
        return books.lock(lock.id()) == null || wasRestored
                ? Optional.empty()
                : Optional.of(writer.closing(lock.id(), 0, null));
    }

    private long totalMicros(Struct receipt, Lock lock) {
        return ledger.held().totalMicros(receipt, lock);
    }

    private long owedMicros(HeardLock lock) {
        Base.OpenLock open = base.openLock(lock.lock.id());
        return Math.max(open == null ? 0 : open.paidMicros(), statements.owedMicros(lock));
    }

    /** The node's money in its own books: free, locked and in deposits. What was signed for counts as paid. */
    long ownMicros() {
        long micros = books.confirmedMicros(self);
        for (HeardLock each : books.locks()) {
            HeardLock.Standing standing = each.confirmed;
            if (each.lock.account().equals(self)) {
                micros += (standing.counts ? standing.capMicros : 0) - owedMicros(each);
            }
            if (each.lock.provider().equals(self)) {
                micros += owedMicros(each) - (standing.counts ? standing.paidMicros : 0);
            }
        }
        return micros;
    }
}
