package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Word;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the reference engine beside a run, and compares every peer's ledger at the end of each day and all results at the end. */
final class EngineComparison {
    private final PaymentsWorkload fast;
    private final PaymentsWorkload reference;
    private final EventKernel referenceKernel;
    private long compared;
    private String firstDifference = "";

    EngineComparison(PaymentsWorkload fast, PaymentsWorkload reference, EventKernel referenceKernel) {
        this.fast = fast;
        this.reference = reference;
        this.referenceKernel = referenceKernel;
    }

    void start() {
        reference.start();
    }

    /** @param seconds the last of the day */
    void compareLedgers(long seconds) {
        referenceKernel.runUntil(TimeUnit.SECONDS.toNanos(seconds + 1) - 1);
        reference.advance(seconds + 1);
        Society society = fast.society();
        society.ledgers().inspect(() -> society.peers().forEach(peer -> compareLedger(peer, seconds)));
    }

    private void compareLedger(PaymentPeer peer, long seconds) {
        Society society = fast.society();
        Books expected = reference.society().peers().get(peer.number()).books(seconds);
        String where = " in the ledger of peer " + peer.number() + " after day " + (seconds + 1) / AwakeTimes.DAY;
        for (PaymentPeer owner : society.peers()) {
            compare(
                    () -> "confirmed and firm ucr of peer " + owner.number() + where,
                    balances(society.ledgers().ofAccount(peer, owner, seconds), owner.id()),
                    balances(expected, owner.id()));
        }
        for (MoneyLock lock : society.locks()) {
            compare(
                    () -> "the lock that starts at " + (lock.startSeconds() - Society.EPOCH_SECONDS) + " s" + where,
                    LockState.of(society.ledgers().ofLock(peer, lock, seconds), lock, peer),
                    LockState.of(expected, lock, peer));
        }
    }

    private static List<Long> balances(Books books, PeerId account) {
        return List.of(books.own().freeMicros(account), books.firm().freeMicros(account));
    }

    private record LockState(
            Optional<Word> amounts, boolean covered, boolean confirmed, boolean firm, boolean reliable) {
        static LockState of(Books books, MoneyLock lock, PaymentPeer peer) {
            Hash id = lock.id();
            return new LockState(
                    books.word(id),
                    books.own().freeAfterMicros(id) >= 0,
                    books.own().counts(id),
                    books.firm().counts(id),
                    peer.id().equals(lock.provider()) && books.reliesAlone(id));
        }
    }

    /** @param checks of the fast engine, after its audit */
    void compareResults(List<Check> checks) {
        referenceKernel.runUntil(EventKernel.MAX_TIME_NANOS);
        compare(() -> "verdicts", checks, reference.checks());
        Map<String, Double> found = new LinkedHashMap<>();
        fast.observations().forEach(seen -> found.put(seen.name(), seen.value()));
        reference.observations().forEach(seen -> compare(seen::name, found.get(seen.name()), seen.value()));
    }

    private void compare(Supplier<String> subject, @Nullable Object found, Object expected) {
        compared++;
        if (firstDifference.isEmpty() && !expected.equals(found)) {
            firstDifference =
                    subject.get() + ": " + found + " with the fast engine, " + expected + " with the reference";
        }
    }

    Observation sharedLocks() {
        return Observation.count("payments.shared", "locks that the shared ledger settled", (double)
                fast.society().ledgers().sharedLocks());
    }

    Check check() {
        Check check = new Check(
                "engines-agree",
                "shared and private ledgers give the same balances, metrics and verdicts",
                firstDifference.isEmpty(),
                firstDifference.isEmpty() ? "values compared: " + compared : firstDifference);
        return compared == 0 ? check.idle("the run ended on its first day") : check;
    }
}
