package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Opening;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** An honest peer's account in the {@link SharedLedger}: its balance from final locks, and the locks that are still open. */
final class SharedAccount {
    final PaymentPeer owner;

    /** Its own open locks, in the order of its chain. */
    final List<SharedLock> outgoing = new ArrayList<>();

    /** Open locks that pay it. */
    final List<SharedLock> incoming = new ArrayList<>();

    /** Whether a lock of the attacker names it. Peers may differ for ever on that income. */
    boolean isPaidByAttacker;

    private final MoneyTerms terms;

    /** For each deposit of a final lock, the day on which it is free. The balances include these deposits. */
    private final PriorityQueue<Long> depositDays = new PriorityQueue<>();

    private final long grantMicros;
    private long confirmedMicros;
    private long firmMicros;

    /** By peer, firm income above {@link #firmMicros}: a claim near its deadline is firm only where it arrived early. */
    private long @Nullable [] firmExtraMicros;

    private @Nullable Hash lastFinal;

    SharedAccount(PaymentPeer owner, MoneyTerms terms) {
        this.owner = owner;
        this.terms = terms;
        this.grantMicros = terms.grantsMicros().getOrDefault(owner.id(), 0L);
        this.confirmedMicros = grantMicros;
        this.firmMicros = grantMicros;
    }

    /** Whether firm money covers all its open locks in full at every peer, whatever else arrives. */
    boolean coversOpenLocks() {
        return leastFreeMicros() >= 0;
    }

    /** No peer sees less free money. */
    long leastFreeMicros() {
        long free = Math.min(confirmedMicros, firmMicros) - depositsMicros();
        for (SharedLock open : outgoing) {
            free -= open.lock.amountMicros() + terms.stampMicros();
        }
        return free;
    }

    /** Its free money in its owner's ledger; empty if that depends on open locks, or on the attacker's. */
    OptionalLong idleMicros(long seconds) {
        if (isPaidByAttacker || !outgoing.isEmpty() || !incoming.isEmpty()) {
            return OptionalLong.empty();
        }
        Opening opening = opening(owner, seconds);
        return OptionalLong.of(opening.ownMicros() + opening.ownStampDays().size() * terms.stampMicros());
    }

    /** Whether agreed payments cover an open lock, which pays so much, at all of these peers. */
    boolean confirms(SharedLock next, long paidMicros, List<PaymentPeer> peers, long seconds) {
        long free = confirmedMicros - depositsMicros() - paidMicros - depositMicros(next, seconds);
        for (SharedLock earlier : outgoing.subList(0, outgoing.indexOf(next))) {
            if (!earlier.isAgreed()) {
                return false;
            }
            free -= earlier.agreedMicros() + depositMicros(earlier, seconds);
        }
        for (SharedLock income : incoming) {
            free += income.isAgreed() ? income.agreedMicros() : 0;
        }
        long lacking = -free;
        return lacking <= 0
                || peers.stream()
                        .allMatch(peer -> attackIncomeMicros(peer.books(seconds).own()) >= lacking);
    }

    /** Whether an agreed lock is its oldest open one, and firm money covers it at all of these peers. */
    boolean firmlyCovers(SharedLock next, List<PaymentPeer> peers, long seconds) {
        long lacking = next.agreedMicros() + depositMicros(next, seconds) + depositsMicros() - firmMicros;
        return outgoing.get(0) == next
                && (lacking <= 0
                        || peers.stream()
                                .allMatch(peer -> firmExtraMicros(peer)
                                                + attackIncomeMicros(
                                                        peer.books(seconds).firm())
                                        >= lacking));
    }

    private long attackIncomeMicros(Settled attackLedger) {
        return attackLedger.freeMicros(owner.id()) - grantMicros;
    }

    /** Its oldest open lock has become final. */
    void debit(SharedLock done) {
        outgoing.remove(done);
        confirmedMicros -= done.agreedMicros();
        firmMicros -= done.agreedMicros();
        depositDays.add(done.lock.stampDay());
        lastFinal = done.lock.id();
    }

    /** A lock that pays it has become final, with the same firm amount at every peer. */
    void credit(SharedLock done, long firmPaidMicros) {
        incoming.remove(done);
        confirmedMicros += done.agreedMicros();
        firmMicros += firmPaidMicros;
    }

    /** Adds firm income that only one of so many peers sees. */
    void creditAt(PaymentPeer peer, int peers, long micros) {
        if (micros > 0) {
            if (firmExtraMicros == null) {
                firmExtraMicros = new long[peers];
            }
            firmExtraMicros[peer.number()] += micros;
        }
    }

    /** Releases the deposits that are free by every peer's clock. */
    void releaseDeposits(long seconds) {
        long day = Society.slowestClock(seconds) / MoneyTerms.DAY;
        while (!depositDays.isEmpty() && depositDays.element() <= day) {
            depositDays.remove();
        }
    }

    /** The account without its open locks, for a ledger of a peer that is read until a time. */
    Opening opening(PaymentPeer peer, long untilSeconds) {
        long day = peer.clock(untilSeconds) / MoneyTerms.DAY;
        List<Long> due = depositDays.isEmpty() || depositDays.element() > day
                ? List.of()
                : depositDays.stream().filter(free -> free <= day).toList();
        return new Opening(
                owner.id(),
                lastFinal,
                confirmedMicros - depositsMicros(),
                firmMicros + firmExtraMicros(peer) - depositsMicros(),
                false,
                false,
                due,
                due);
    }

    private long firmExtraMicros(PaymentPeer peer) {
        return firmExtraMicros == null ? 0 : firmExtraMicros[peer.number()];
    }

    private long depositsMicros() {
        return depositDays.size() * terms.stampMicros();
    }

    private long depositMicros(SharedLock open, long seconds) {
        return open.lock.holdsStamp(Society.slowestClock(seconds)) ? terms.stampMicros() : 0;
    }
}
