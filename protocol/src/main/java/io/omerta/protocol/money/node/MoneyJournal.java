package io.omerta.protocol.money.node;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.money.Opening;
import io.omerta.protocol.money.node.MoneyEntry.Kind;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Which part of a peer's money each entry of its journal belongs to, and the fewest entries that stand for all of them. */
final class MoneyJournal {
    private final MoneyNode node;
    private final Hearing hearing;
    private final Wakefulness wakefulness;
    private final Promises promises;
    private final Carrying carrying;
    private final LockSessions lockSessions;

    MoneyJournal(
            MoneyNode node,
            Hearing hearing,
            Wakefulness wakefulness,
            Promises promises,
            Carrying carrying,
            LockSessions lockSessions) {
        this.node = node;
        this.hearing = hearing;
        this.wakefulness = wakefulness;
        this.promises = promises;
        this.carrying = carrying;
        this.lockSessions = lockSessions;
    }

    void restore(MoneyEntry entry) {
        switch (entry.kind()) {
            case HEARD -> node.parse(entry.statement()).ifPresent(statement -> {
                hearing.restore(statement, entry.seconds());
                if (entry.micros() > 0) {
                    node.books().back(statement.lockId(), entry.micros() == 1);
                }
            });
            case ANCESTOR -> node.parse(entry.statement()).ifPresent(statement -> {
                if (statement.isLock()) {
                    hearing.holdAncestor(statement, entry.seconds());
                } else {
                    hearing.restore(statement, entry.seconds());
                }
            });
            case OPENED -> {
                if (OpeningForm.CODEC.parse(entry.statement()) instanceof Parsed.Read<Opening> read) {
                    if (entry.seconds() > 0) {
                        node.books().advance(entry.seconds());
                    }
                    hearing.open(read.record());
                }
            }
            case RECALLED -> {
                // It was written between two lives.
                wakefulness.sleep();
                node.reader().parse(entry.statement().toByteArray()).ifPresent(promises::recall);
            }
            case KEPT, BEGUN, WITNESSED, CLOSED -> promises.restore(entry);
            case ADOPTED, CORRECTED -> node.catchingUp().restore(entry);
            case CARRIED, WAS_CARRIED -> carrying.take(entry);
            case UNCOVERED -> {
                if (entry.statement().length() == Hash.BYTES) {
                    node.books().bar(Hash.of(entry.statement().toByteArray()), entry.micros());
                }
            }
            case RESUMED -> node.books().resume(entry.seconds());
            case NAMED, SILENT -> node.anchors().restore(entry);
            case BOUND -> lockSessions.restore(entry);
            case ASLEEP, AWAKE, ALIVE -> wakefulness.restore(entry);
            default -> node.dealings().restore(entry);
        }
    }

    /** Entries from which the same money is restored. */
    List<byte[]> checkpoint() {
        node.books().fold();
        List<MoneyEntry> entries = wakefulness.checkpoint();
        for (Held on : node.held().all()) {
            if (node.books().isKnown(on.lock.id())) {
                long backing = node.books()
                        .isBacked(on.lock.id())
                        .map(isBacked -> isBacked ? 1L : 2L)
                        .orElse(0L);
                entries.add(
                        new MoneyEntry(Kind.HEARD, on.heardSeconds, ByteString.of(on.statement()), backing, List.of()));
                int uncovered = node.books().uncovered(on.lock.id());
                if (uncovered != 0) {
                    ByteString id = ByteString.of(on.lock.id().toByteArray());
                    entries.add(new MoneyEntry(Kind.UNCOVERED, on.heardSeconds, id, uncovered, List.of()));
                }
                on.claims()
                        .forEach(claim -> entries.add(
                                MoneyEntry.of(Kind.HEARD, claim.heardSeconds(), ByteString.of(claim.statement()))));
                entries.addAll(on.adopted());
            } else if (on.isAncestor) {
                entries.add(MoneyEntry.of(Kind.ANCESTOR, on.heardSeconds, ByteString.of(on.statement())));
                on.claims()
                        .forEach(claim -> entries.add(MoneyEntry.of(
                                Kind.ANCESTOR,
                                Math.max(on.heardSeconds, claim.heardSeconds()),
                                ByteString.of(claim.statement()))));
            }
        }
        entries.addAll(node.corrections().checkpoint());
        entries.sort(Comparator.comparingLong(MoneyEntry::seconds));
        entries.addAll(promises.checkpoint());
        entries.addAll(node.dealings().checkpoint());
        entries.addAll(node.anchors().checkpoint());
        entries.addAll(node.catchingUp().checkpoint());
        entries.addAll(carrying.checkpoint());
        entries.addAll(lockSessions.checkpoint());
        if (entries.stream().anyMatch(entry -> entry.kind() == Kind.UNCOVERED)) {
            entries.add(MoneyEntry.of(Kind.RESUMED, node.books().settledSeconds(), MoneyEntry.NOTHING));
        }
        List<byte[]> journal = new ArrayList<>();
        for (Opening opening : node.books().openings()) {
            ByteString encoded = ByteString.of(OpeningForm.CODEC.encode(opening));
            journal.add(MoneyEntry.CODEC.encode(MoneyEntry.of(Kind.OPENED, 0, encoded)));
        }
        entries.forEach(entry -> journal.add(MoneyEntry.CODEC.encode(entry)));
        return journal;
    }
}
