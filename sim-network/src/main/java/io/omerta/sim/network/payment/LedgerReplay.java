package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Opening;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Rebuilds a part of one peer's ledger from the {@link SharedLedger}: it opens accounts with their final balances, and enters their open
 * locks at that peer's arrival times. The result is exact, because which locks are confirmed depends only on what has arrived and
 * when, not on the order in which income was added.
 */
final class LedgerReplay {
    /** The balance of a payer whose locks are known to be covered. */
    private static final long AMPLE_MICROS = Long.MAX_VALUE / 4;

    private final MoneyTerms terms;
    private long statements;

    LedgerReplay(MoneyTerms all, List<PaymentPeer> peers) {
        // The grants of honest peers are in their openings, and looking them up would slow every replay.
        Map<PeerId, Long> grants = new TreeMap<>(all.grantsMicros());
        peers.forEach(peer -> grants.remove(peer.id()));
        this.terms = new MoneyTerms(
                grants,
                all.stampMicros(),
                all.feeMicros(),
                all.sessionMaxSeconds(),
                all.rules(),
                all.graceSeconds(),
                all.graceFromSeconds());
    }

    /** How many statements were replayed so far. */
    long statements() {
        return statements;
    }

    /** One lock as if it were covered. Its amounts are right in any case. */
    LocalLedger isolated(PaymentPeer peer, SharedLock shared) {
        List<Broadcast> sent = new ArrayList<>(shared.statements);
        SharedLock first = shared;
        for (SharedLock before = shared.awaited; before != null; before = before.awaited) {
            sent.add(before.statements.get(0));
            first = before;
        }
        LocalLedger ledger = LocalLedger.online(peer, terms, List.of(ample(first)));
        send(sent, peer, ledger);
        return ledger;
    }

    /**
     * An account with its balance and its open locks.
     *
     * @param withAllSources whether to include every open lock upstream, also those behind income that is known to be covered
     */
    Books account(PaymentPeer peer, SharedAccount account, boolean withAllSources, long seconds) {
        Set<SharedAccount> exact = new LinkedHashSet<>(List.of(account));
        Set<SharedAccount> solvent = new LinkedHashSet<>();
        ArrayDeque<SharedAccount> unvisited = new ArrayDeque<>(exact);
        while (!unvisited.isEmpty()) {
            for (SharedLock income : unvisited.remove().incoming) {
                if (income.isCovered && !withAllSources) {
                    solvent.add(income.payer);
                } else if (exact.add(income.payer)) {
                    unvisited.add(income.payer);
                }
            }
        }
        solvent.removeAll(exact);
        return replay(peer, exact, solvent, seconds, seconds).at(seconds);
    }

    /** The whole ledger, for the peer to keep from now on. */
    LocalLedger whole(PaymentPeer peer, List<SharedAccount> accounts, long seconds) {
        return replay(peer, accounts, List.of(), seconds, AwakeTimes.NEVER);
    }

    private LocalLedger replay(
            PaymentPeer peer,
            Collection<SharedAccount> exact,
            Collection<SharedAccount> solvent,
            long seconds,
            long untilSeconds) {
        List<Opening> openings = new ArrayList<>();
        List<SharedLock> locks = new ArrayList<>();
        boolean needsAttack = untilSeconds > seconds;
        for (SharedAccount account : exact) {
            openings.add(account.opening(peer, untilSeconds));
            locks.addAll(account.outgoing);
            needsAttack |= account.isPaidByAttacker;
        }
        for (SharedAccount account : solvent) {
            openings.add(ample(account.outgoing.get(0)));
            locks.addAll(account.outgoing);
        }
        LocalLedger ledger = LocalLedger.online(peer, terms, openings);
        locks.forEach(lock -> send(lock.statements, peer, ledger));
        if (needsAttack) {
            peer.attackDeliveries().forEach(ledger::expect);
            statements += peer.attackDeliveries().size();
        }
        Books books = ledger.at(seconds);
        // The opening may hold income that came after a lock, which would then look backed.
        for (SharedLock shared : locks) {
            if (shared.payee.owner == peer) {
                shared.isBacked.ifPresent(isBacked -> books.back(shared.lock.id(), isBacked));
            }
        }
        return ledger;
    }

    private void send(List<Broadcast> sent, PaymentPeer peer, LocalLedger ledger) {
        for (Broadcast broadcast : sent) {
            ledger.expect(broadcast.to(peer));
        }
        statements += sent.size();
    }

    private static Opening ample(SharedLock first) {
        return new Opening(
                first.lock.account(),
                first.lock.before(),
                AMPLE_MICROS,
                AMPLE_MICROS,
                false,
                false,
                List.of(),
                List.of());
    }
}
