package io.omerta.protocol.money.node;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.host.LazyEntries;
import io.omerta.protocol.money.Opening;
import io.omerta.protocol.money.node.MoneyEntry.Kind;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Which part of a peer's money each entry of its journal belongs to, and the fewest entries that stand for all of them. */
final class MoneyJournal {
    /** An entry of a checkpoint that is made only when it is written, so that statements stay in their store. */
    private record Deferred(long seconds, Supplier<MoneyEntry> entry) {
        static Deferred of(MoneyEntry entry) {
            return new Deferred(entry.seconds(), () -> entry);
        }
    }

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
            case KEPT, BEGUN, WITNESSED, CLOSED, RESTORED, GAP, ASKED, RELEASED, MISSING -> promises.restore(entry);
            case ADOPTED, CORRECTED, UNANSWERED, STALE -> node.catchingUp().restore(entry);
            case CARRIED, WAS_CARRIED -> carrying.take(entry);
            case UNCOVERED -> {
                if (entry.statement().length() == Hash.BYTES) {
                    node.books().bar(Hash.of(entry.statement().toByteArray()), entry.micros());
                }
            }
            case RESUMED -> {
                node.books().resume(entry.seconds());
                if (entry.micros() == 1) {
                    node.foldAgain(entry.seconds());
                }
            }
            case NAMED -> node.anchors().restore(entry);
            case SILENT -> {}
            case DISPUTED, SPENDABLE, SIDED -> node.disputes().restore(entry);
            case BOUND -> lockSessions.restore(entry);
            case ASLEEP, AWAKE, ALIVE -> wakefulness.restore(entry);
            default -> node.dealings().restore(entry);
        }
    }

    /** Entries from which the same money is restored; valid until the node's next input. */
    List<byte[]> checkpoint() {
        node.books().fold();
        List<Deferred> entries = new ArrayList<>();
        Consumer<MoneyEntry> add = entry -> entries.add(Deferred.of(entry));
        wakefulness.checkpoint().forEach(add);
        boolean isAnyUncovered = false;
        for (Held on : node.held().all()) {
            if (node.books().isKnown(on.lock.id())) {
                long backing = node.books()
                        .isBacked(on.lock.id())
                        .map(isBacked -> isBacked ? 1L : 2L)
                        .orElse(0L);
                entries.add(new Deferred(
                        on.heardSeconds,
                        () -> new MoneyEntry(Kind.HEARD, on.heardSeconds, on.bytes(), backing, List.of())));
                int uncovered = node.books().uncovered(on.lock.id());
                if (uncovered != 0) {
                    isAnyUncovered = true;
                    ByteString id = ByteString.of(on.lock.id().toByteArray());
                    add.accept(new MoneyEntry(Kind.UNCOVERED, on.heardSeconds, id, uncovered, List.of()));
                }
                addClaims(on, Kind.HEARD, entries);
                on.adopted().forEach(add);
            } else if (on.isAncestor) {
                entries.add(
                        new Deferred(on.heardSeconds, () -> MoneyEntry.of(Kind.ANCESTOR, on.heardSeconds, on.bytes())));
                addClaims(on, Kind.ANCESTOR, entries);
            }
        }
        node.corrections().checkpoint().forEach(add);
        entries.sort(Comparator.comparingLong(Deferred::seconds));
        promises.checkpoint().forEach(add);
        node.dealings().checkpoint().forEach(add);
        node.anchors().checkpoint().forEach(add);
        node.disputes().checkpoint().forEach(add);
        node.catchingUp().checkpoint().forEach(add);
        carrying.checkpoint().forEach(add);
        lockSessions.checkpoint().forEach(add);
        if (isAnyUncovered) {
            add.accept(MoneyEntry.of(Kind.RESUMED, node.books().settledSeconds(), MoneyEntry.NOTHING));
        }
        return LazyEntries.concat(
                openings(),
                LazyEntries.of(
                        entries.size(),
                        i -> MoneyEntry.CODEC.encode(entries.get(i).entry().get())));
    }

    private static void addClaims(Held on, Kind kind, List<Deferred> entries) {
        for (int i = 0; i < on.claimCount(); i++) {
            int index = i;
            long seconds = Math.max(on.heardSeconds, on.claim(i).heardSeconds());
            entries.add(new Deferred(
                    seconds, () -> MoneyEntry.of(kind, seconds, on.claim(index).bytes())));
        }
    }

    private List<byte[]> openings() {
        List<Opening> openings = node.books().openings();
        return LazyEntries.of(
                openings.size(),
                i -> MoneyEntry.CODEC.encode(
                        MoneyEntry.of(Kind.OPENED, 0, ByteString.ofOwned(OpeningForm.CODEC.encode(openings.get(i))))));
    }
}
