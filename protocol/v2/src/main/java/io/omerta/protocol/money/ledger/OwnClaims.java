package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.SignatureEntry;
import io.omerta.protocol.money.statement.SignedClaim;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The highest receipt that this node keeps for each lock, and the one closing that it signs for it. */
public final class OwnClaims {
    /** Of each kind. The lock of the oldest has ended long ago. */
    private static final int CLAIMS_MAX = 65_536;

    /** Income that is lost unless the node is online between two times, or all its peers answer before. */
    public record HeldReceipt(long micros, long fromSeconds, long untilSeconds) {}

    private record Receipt(Struct statement, long totalMicros) {}

    private final Map<Hash, Receipt> receipts = new LinkedHashMap<>();
    private final Map<Hash, Struct> closings = new LinkedHashMap<>();

    private final Ledger ledger;
    private final StatementWriter writer;
    private final RestoreGuard restore;
    private final Journal journal;
    private final MoneyClock clock;
    private final StatementReader reader;

    OwnClaims(Ledger ledger, StatementWriter writer, RestoreGuard restore, Journal journal, MoneyClock clock) {
        this.ledger = ledger;
        this.writer = writer;
        this.restore = restore;
        this.journal = journal;
        this.clock = clock;
        this.reader = ledger.reader();
    }

    /** Keeps a receipt in place of a lower one; false if it is forged or its lock is not held. */
    public boolean keep(Struct statement) {
        Held held = ledger.held(StatementReader.lockOf(statement));
        if (held == null) {
            return false;
        }
        Receipt known = receipts.get(held.lock.id());
        if (known != null && known.statement().equals(statement)) {
            return true;
        }
        Optional<SignedClaim> signed = reader.signedClaim(statement, held.lock);
        if (signed.isEmpty()) {
            return false;
        }
        long total = signed.get().claim().totalMicros();
        if (known == null || known.totalMicros() < total) {
            rememberReceipt(statement, total);
            journal.append(new SignatureEntry.Kept(clock.seconds(), bytes(statement), total));
        }
        return true;
    }

    /** The highest receipt for a lock that the node keeps or has received. */
    public Optional<Struct> highestReceipt(Hash lock) {
        Receipt highest = receipts.get(lock);
        Held held = ledger.held(lock);
        if (held != null) {
            for (Held.Shown claim : held.claims()) {
                Struct statement =
                        claim.isLast() ? null : reader.parse(claim.statement()).orElse(null);
                if (statement != null) {
                    long total = reader.verifiedClaim(statement, held.lock).totalMicros();
                    if (highest == null || total > highest.totalMicros()) {
                        highest = new Receipt(statement, total);
                    }
                }
            }
        }
        return Optional.ofNullable(highest).map(Receipt::statement);
    }

    /** The highest receipt, unless it could contradict a closing that this node signed before a restore. */
    public Optional<Struct> publishableReceipt(Hash lock) {
        Held held = ledger.held(lock);
        boolean isHeldBack =
                held != null && servedBeforeRestore(held) && (knowsClosing(held) || !restore.mayClaim(held.lock));
        return isHeldBack ? Optional.empty() : highestReceipt(lock);
    }

    private boolean knowsClosing(Held held) {
        return hasClosed(held.lock.id()) || held.isClosed();
    }

    private boolean servedBeforeRestore(Held held) {
        return restore.precedesRestore(held.lock) && held.lock.provider().equals(ledger.self());
    }

    /** The total of the highest receipt, at most the lock's amount; 0 without one. */
    public long claimedMicros(MoneyLock lock) {
        return highestReceipt(lock.id())
                .map(claim -> Math.min(reader.verifiedClaim(claim, lock).totalMicros(), lock.amountMicros()))
                .orElse(0L);
    }

    /** This node's closing as the provider of a lock: for the highest receipt, and the same ever after. */
    public Optional<Struct> close(Hash lock) {
        Struct known = closings.get(lock);
        if (known != null) {
            return Optional.of(known);
        }
        Held held = ledger.held(lock);
        if (held == null || !held.lock.provider().equals(ledger.self())) {
            return Optional.empty();
        }
        Optional<Struct> received = receivedClosing(held);
        if (received.isEmpty() && !restore.mayClose(held.lock)) {
            claimByReceipt(held.lock);
            return Optional.empty();
        }
        Struct closing = received.orElseGet(() -> signClosing(held.lock));
        record(closing);
        return Optional.of(closing);
    }

    /** A published receipt pays too, and unlike a second closing it convicts nobody. */
    private void claimByReceipt(MoneyLock lock) {
        publishableReceipt(lock.id()).ifPresent(ledger::receive);
    }

    /** Claims the locks from before a restore for which no closing has turned up. */
    void claimUnclosed() {
        unclosedBeforeRestore().forEach(held -> claimByReceipt(held.lock));
    }

    private List<Held> unclosedBeforeRestore() {
        List<Held> unclosed = new ArrayList<>();
        for (Hash lock : receipts.keySet()) {
            Held held = ledger.held(lock);
            if (held != null
                    && servedBeforeRestore(held)
                    && !knowsClosing(held)
                    && clock.seconds() < held.lock.serveUntilSeconds()) {
                unclosed.add(held);
            }
        }
        return unclosed;
    }

    /** The receipts that wait after a restore, and are worth more than the published ones. */
    public List<HeldReceipt> heldReceipts() {
        return unclosedBeforeRestore().stream()
                .map(held -> new HeldReceipt(
                        unpublishedMicros(held), restore.claimDueSeconds(held.lock), held.lock.serveUntilSeconds()))
                .filter(receipt -> receipt.micros() > 0)
                .toList();
    }

    private long unpublishedMicros(Held held) {
        long published =
                held.claims().stream().mapToLong(Held.Shown::worthMicros).max().orElse(0);
        return new Claim(held.lock.id(), claimedMicros(held.lock), false).worthMicros(held.lock.amountMicros())
                - published;
    }

    private Struct signClosing(MoneyLock lock) {
        Optional<Struct> receipt = highestReceipt(lock.id());
        long total = receipt.flatMap(claim -> reader.signedClaim(claim, lock))
                .map(signed -> signed.claim().totalMicros())
                .orElse(0L);
        return writer.closing(lock.id(), total, total == 0 ? null : receipt.orElse(null));
    }

    public boolean hasClosed(Hash lock) {
        return closings.containsKey(lock);
    }

    /** The first closing of a lock that entered the ledger. */
    public Optional<Struct> receivedClosing(Held lock) {
        return lock.claims().stream()
                .filter(Held.Shown::isLast)
                .findFirst()
                .flatMap(closing -> reader.parse(closing.statement()));
    }

    /** Takes a closing that a peer says this node has signed. */
    void recall(Struct closing) {
        Hash lock = StatementReader.lockOf(closing);
        Held held = ledger.held(lock);
        if (held == null) {
            restore.noteClosing(lock);
        } else if (held.lock.provider().equals(ledger.self())
                && !hasClosed(lock)
                && reader.signedClaim(closing, held.lock).isPresent()) {
            record(closing);
        }
    }

    private void record(Struct closing) {
        rememberClosing(closing);
        journal.append(new SignatureEntry.Closed(clock.seconds(), bytes(closing)));
    }

    void rememberReceipt(Struct receipt, long totalMicros) {
        put(receipts, StatementReader.lockOf(receipt), new Receipt(receipt, totalMicros));
    }

    void rememberClosing(Struct closing) {
        put(closings, StatementReader.lockOf(closing), closing);
    }

    /** Drops claims on locks that are no longer held, as a checkpoint does. */
    void prune() {
        receipts.keySet().removeIf(lock -> ledger.held(lock) == null);
        closings.keySet().removeIf(lock -> ledger.held(lock) == null);
    }

    Map<Hash, ?> receipts() {
        return Collections.unmodifiableMap(receipts);
    }

    Map<Hash, Struct> closings() {
        return Collections.unmodifiableMap(closings);
    }

    void checkpoint(Checkpoint out) {
        receipts.forEach((lock, receipt) -> {
            if (ledger.held(lock) != null) {
                out.add(new SignatureEntry.Kept(clock.seconds(), bytes(receipt.statement()), receipt.totalMicros()));
            }
        });
        closings.forEach((lock, closing) -> {
            if (ledger.held(lock) != null) {
                out.add(new SignatureEntry.Closed(clock.seconds(), bytes(closing)));
            }
        });
    }

    private static <T> void put(Map<Hash, T> claims, Hash lock, T claim) {
        if (claims.size() == CLAIMS_MAX && !claims.containsKey(lock)) {
            claims.remove(claims.keySet().iterator().next());
        }
        claims.put(lock, claim);
    }

    private static ByteString bytes(Struct statement) {
        return ByteString.ofOwned(StatementReader.encode(statement));
    }
}
