package io.omerta.node.migration;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.journal.EntryCodec;
import io.omerta.protocol.money.journal.JournalEntry;
import io.omerta.protocol.money.journal.LedgerEntry;
import io.omerta.protocol.money.journal.SignatureEntry;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.SignedClaim;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The signed locks and claims that a ledger of protocol v2 holds, and those in its owner's blocks, which it may have pruned. */
final class V2Statements {
    /** @param signed without the signatures of witnesses, which v3 neither needs nor takes */
    record Lock(MoneyLock fields, Struct signed) {}

    private final MoneyNode node;
    private final StatementReader reader;
    private final Map<Hash, Lock> locks = new LinkedHashMap<>();
    private final Map<Hash, Set<Struct>> claims = new LinkedHashMap<>();

    V2Statements(MoneyNode node, StatementReader reader) {
        this.node = node;
        this.reader = reader;
        for (byte[] encoded : node.snapshot()) {
            EntryCodec.decode(encoded)
                    .map(V2Statements::statementIn)
                    .flatMap(bytes -> reader.parse(bytes.toByteArray()))
                    .ifPresent(this::add);
        }
    }

    private static @Nullable ByteString statementIn(JournalEntry entry) {
        if (entry instanceof LedgerEntry.Received received) {
            return received.statement();
        } else if (entry instanceof LedgerEntry.Ancestor ancestor) {
            return ancestor.statement();
        } else if (entry instanceof SignatureEntry.Kept kept) {
            return kept.claim();
        } else if (entry instanceof SignatureEntry.Closed closed) {
            return closed.closing();
        } else if (entry instanceof SignatureEntry.Missing missing) {
            return missing.lock();
        }
        return entry instanceof SignatureEntry.Begun begun ? begun.lock() : null;
    }

    /** Returns the lock that a block is about, if any. */
    Optional<Hash> add(Block block) {
        Struct body = block.body();
        if (block.type().equals("MONEY_LOCK")) {
            Value signature = Objects.requireNonNull(body.get("signature"));
            return Optional.of(addLock((Struct) Objects.requireNonNull(body.get("lock")), signature));
        }
        boolean hasClosing = block.type().equals("MONEY_PAID") || block.type().equals("MONEY_CLOSED");
        return hasClosing && body.get("closing") instanceof Struct closing
                ? Optional.of(add(closing))
                : Optional.empty();
    }

    Hash add(Struct statement) {
        if (StatementReader.isLock(statement)) {
            return addLock((Struct) statement.get(0), statement.get(1));
        }
        Hash lock = StatementReader.lockOf(statement);
        claims.computeIfAbsent(lock, none -> new LinkedHashSet<>()).add(statement);
        return lock;
    }

    private Hash addLock(Struct fields, Value signature) {
        MoneyLock lock = reader.lock(fields);
        locks.putIfAbsent(
                lock.id(),
                new Lock(lock, Struct.of(MoneyForms.SIGNED_LOCK.shape(), fields, signature, ValueList.EMPTY)));
        return lock.id();
    }

    Collection<Lock> locks() {
        return locks.values();
    }

    @Nullable
    Lock lock(Hash id) {
        return locks.get(id);
    }

    List<Struct> closings(Hash lock) {
        return claimsOn(lock).stream().filter(V2Statements::isClosing).toList();
    }

    /** The highest total of a lock's closings; 0 without one. */
    long closedMicros(Hash lock) {
        return closings(lock).stream()
                .flatMap(closing -> StatementReader.claim(closing).stream())
                .mapToLong(Claim::totalMicros)
                .max()
                .orElse(0);
    }

    /** By the consumer or its meters. */
    Optional<SignedClaim> highestReceipt(MoneyLock lock) {
        return claimsOn(lock.id()).stream()
                .filter(claim -> !isClosing(claim))
                .map(receipt -> new SignedClaim(reader.verifiedClaim(receipt, lock), receipt))
                .max(Comparator.comparingLong(receipt -> receipt.claim().totalMicros()));
    }

    /** What the confirmed locks of each account hold as deposits, the pruned ones too. */
    Map<PeerId, Long> depositsMicros() {
        Books books = node.books();
        Map<PeerId, Long> deposits = new TreeMap<>();
        books.openings()
                .forEach(opening -> deposits.put(
                        opening.name(),
                        opening.ownStampDays().size() * books.terms().stampMicros()));
        for (Lock held : locks()) {
            MoneyLock lock = held.fields();
            if (books.own().counts(lock.id())) {
                deposits.merge(lock.account(), books.chargeMicros(lock) - lock.feesMicros(books.terms()), Long::sum);
            }
        }
        return deposits;
    }

    private List<Struct> claimsOn(Hash lock) {
        return claims.containsKey(lock) ? new ArrayList<>(claims.get(lock)) : List.of();
    }

    private static boolean isClosing(Struct claim) {
        return claim.shape().equals(MoneyForms.CLOSING.shape());
    }
}
