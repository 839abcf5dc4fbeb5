package io.omerta.importer;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The signed locks and claims that a node has: those of its ledger, and those in its own blocks, which the ledger may have pruned. */
final class Statements {
    static final String LOCK_BLOCK = "MONEY_LOCK";
    static final String PAID_BLOCK = "MONEY_PAID";
    static final String CLOSED_BLOCK = "MONEY_CLOSED";

    /** A block of the node's chain about a lock. */
    record Recorded(Hash lock, long timeMillis, boolean isIncome) {}

    private final OldLedger ledger;
    private final Map<Hash, Lock> locks = new LinkedHashMap<>();
    private final Map<Hash, Set<Struct>> claims = new LinkedHashMap<>();
    private final List<Lock> ofLedger;
    private final List<Recorded> recorded = new ArrayList<>();

    Statements(OldLedger ledger, Chain chain) {
        this.ledger = ledger;
        for (HeldStatements.Held held : ledger.held().all()) {
            locks.put(held.lock.id(), held.lock);
            held.claims().forEach(this::addClaim);
        }
        ledger.ownLocksOutsideBooks().forEach(lock -> locks.putIfAbsent(lock.id(), lock));
        this.ofLedger = List.copyOf(locks.values());
        OldSessions.forEachBlock(chain, this::add);
    }

    private void add(Block block) {
        Struct body = block.body();
        if (block.type().equals(LOCK_BLOCK)) {
            Struct signed = Struct.of(
                    MoneyForms.SIGNED_LOCK.shape(),
                    Fields.of(body, "lock"),
                    Fields.of(body, "signature"),
                    ValueList.EMPTY);
            Lock lock = Lock.of(checked(signed), ledger.reader());
            locks.putIfAbsent(lock.id(), lock);
            recorded.add(new Recorded(lock.id(), block.timeMillis(), false));
        } else if (List.of(PAID_BLOCK, CLOSED_BLOCK).contains(block.type())
                && body.get("closing") instanceof Struct closing) {
            if (!isClosing(checked(closing))) {
                throw new IllegalArgumentException("it holds no closing");
            }
            addClaim(closing);
            recorded.add(new Recorded(
                    StatementReader.lockOf(closing),
                    block.timeMillis(),
                    block.type().equals(CLOSED_BLOCK)));
        }
    }

    private Struct checked(Struct statement) {
        return ledger.reader()
                .parse(CanonicalEncoder.encode(statement))
                .orElseThrow(() -> new IllegalArgumentException("it holds no statement"));
    }

    private void addClaim(Struct claim) {
        claims.computeIfAbsent(StatementReader.lockOf(claim), none -> new LinkedHashSet<>())
                .add(claim);
    }

    static boolean isClosing(Struct claim) {
        return claim.shape().equals(MoneyForms.CLOSING.shape());
    }

    Collection<Lock> locks() {
        return Collections.unmodifiableCollection(locks.values());
    }

    @Nullable
    Lock lock(Hash id) {
        return locks.get(id);
    }

    /** The ledger's locks of which this node is a party. */
    Stream<Lock> ownDeals() {
        return ofLedger.stream().filter(lock -> lock.hasParty(ledger.self().peerId()));
    }

    /** Oldest first. */
    List<Recorded> recorded() {
        return Collections.unmodifiableList(recorded);
    }

    private Stream<Struct> claimsOn(Hash lock) {
        return claims.getOrDefault(lock, Collections.emptySet()).stream();
    }

    List<Struct> closings(Hash lock) {
        return claimsOn(lock).filter(Statements::isClosing).toList();
    }

    /** The highest total of a lock's closings. */
    OptionalLong closedMicros(Hash lock) {
        return closings(lock).stream()
                .mapToLong(closing -> Fields.number(closing.get(1)))
                .max();
    }

    /** By the consumer or its meters. */
    Optional<Struct> highestReceipt(Lock lock) {
        return claimsOn(lock.id())
                .filter(claim -> !isClosing(claim))
                .max(Comparator.comparingLong(receipt -> ledger.held().totalMicros(receipt, lock)));
    }

    /** The total of a lock's closing, or else of its highest receipt; at most its amount. */
    long signedMicros(Lock lock) {
        long total = closedMicros(lock.id()).orElseGet(() -> highestReceipt(lock)
                .map(receipt -> ledger.held().totalMicros(receipt, lock))
                .orElse(0L));
        return Math.min(total, lock.amountMicros());
    }

    /** What a lock of the books has paid, or would have once its claims were confirmed. */
    long owedMicros(HeardLock lock) {
        Layer confirmed = ledger.books().confirmed;
        return lock.confirmed.counts || ledger.books().isUncontested(lock)
                ? Math.max(confirmed.paidMicros(lock), Math.min(signedMicros(lock.lock), confirmed.capMicros(lock)))
                : 0;
    }
}
