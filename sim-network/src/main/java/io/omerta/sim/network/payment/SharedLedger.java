package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Word;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Honest trade as the peers that are always online see it, stored once. They differ only on open locks, so a peer's view is
 * {@link LedgerReplay replayed} when it is needed. The rules stay in {@link Books}: this class only finds out when all peers must agree.
 *
 * <p>Honest peers never pay the attacker. Its accounts therefore depend on nothing here, and stay in each peer's private ledger.
 */
final class SharedLedger {
    private static final int CONFIRMED_HOURS = 1;
    private static final int FIRM_HOURS = 2;

    private final List<PaymentPeer> sharing;
    private final Names names;
    private final List<SharedAccount> accounts;
    private final LedgerReplay replay;

    /** Until they are released. */
    private final Map<Hash, SharedLock> locks = new LinkedHashMap<>();

    private final List<SharedLock> open = new ArrayList<>();
    private long finalLocks;

    SharedLedger(List<PaymentPeer> peers, List<PaymentPeer> sharing, Names names, MoneyTerms terms) {
        this.sharing = sharing;
        this.names = names;
        this.accounts =
                peers.stream().map(peer -> new SharedAccount(peer, terms)).toList();
        this.replay = new LedgerReplay(terms, peers);
    }

    void add(MoneyLock lock, Broadcast sent, long seconds) {
        SharedLock shared = locks.computeIfAbsent(lock.id(), id -> open(lock, seconds));
        shared.add(sent);
    }

    private SharedLock open(MoneyLock lock, long seconds) {
        SharedAccount payer = accounts.get(names.peer(lock.account()));
        SharedLock shared = new SharedLock(lock, payer, accounts.get(names.provider(lock)));
        if (!payer.outgoing.isEmpty()) {
            SharedLock before = payer.outgoing.get(payer.outgoing.size() - 1);
            shared.awaited = before.statements.get(0).latestSeconds() > seconds ? before : null;
        }
        payer.outgoing.add(shared);
        shared.payee.incoming.add(shared);
        shared.isCovered = payer.coversOpenLocks();
        open.add(shared);
        return shared;
    }

    SharedAccount accountOf(PaymentPeer owner) {
        return accounts.get(owner.number());
    }

    void paidByAttacker(int peer) {
        accounts.get(peer).isPaidByAttacker = true;
    }

    /** Null for a lock that is released or was never added. */
    @Nullable
    SharedLock find(MoneyLock lock) {
        return locks.get(lock.id());
    }

    void release(MoneyLock lock) {
        locks.remove(lock.id());
    }

    long finalLocks() {
        return finalLocks;
    }

    long replayedStatements() {
        return replay.statements();
    }

    // ---- One peer's view

    /** See {@link LedgerReplay#isolated}. */
    Books isolated(PaymentPeer peer, SharedLock shared, long seconds) {
        return shared.finalView != null
                ? shared.finalView
                : shared.isolated
                        .computeIfAbsent(peer, first -> replay.isolated(first, shared))
                        .at(seconds);
    }

    /** See {@link LedgerReplay#account}. */
    Books account(PaymentPeer peer, PaymentPeer owner, boolean withAllSources, long seconds) {
        return replay.account(peer, accounts.get(owner.number()), withAllSources, seconds);
    }

    /** Gives each sharing peer a complete private ledger. Only final locks stay here. */
    void dissolve(long seconds) {
        sharing.forEach(peer -> peer.keep(replay.whole(peer, accounts, seconds), seconds));
        open.forEach(shared -> release(shared.lock));
        open.clear();
    }

    /** The provider if possible, whose view has been replayed already. */
    private PaymentPeer representative(SharedLock shared) {
        return shared.payee.owner.isAlwaysOnline() ? shared.payee.owner : sharing.get(0);
    }

    // ---- What all agree on

    /** Moves locks that have become final into the balances. How often this is called affects only speed. */
    void settle(long seconds) {
        // A replay gets the past right only back to the last change of a balance, so this comes first.
        for (SharedLock shared : open) {
            if (!shared.isCovered && shared.isBacked.isEmpty() && shared.payee.owner.isAlwaysOnline()) {
                shared.isBacked = account(shared.payee.owner, shared.payer.owner, false, seconds)
                        .isBacked(shared.lock.id());
            }
        }
        for (SharedLock shared : open) {
            if (!shared.isDisputed && shared.isOver(CONFIRMED_HOURS, seconds)) {
                shared.payer.releaseDeposits(seconds);
                if (!shared.isAgreed()) {
                    agree(shared, seconds);
                }
                if (shared.isAgreed()
                        && shared.isOver(FIRM_HOURS, seconds)
                        && shared.payer.firmlyCovers(shared, sharing, seconds)) {
                    finish(shared, seconds);
                }
            }
        }
        open.removeIf(SharedLock::isFinal);
    }

    private void agree(SharedLock shared, long seconds) {
        long paid = isolated(representative(shared), shared, seconds).own().paidMicros(shared.lock.id());
        if (shared.payer.confirms(shared, paid, sharing, seconds)) {
            shared.isDisputed =
                    !words(shared, CONFIRMED_HOURS, seconds).stream().allMatch(new Word(paid, paid)::equals);
            if (!shared.isDisputed) {
                shared.agree(paid);
            }
        }
    }

    private void finish(SharedLock shared, long seconds) {
        List<Word> words = words(shared, FIRM_HOURS, seconds);
        long least = Long.MAX_VALUE;
        for (Word word : words) {
            least = Math.min(least, word.paidMicros());
            shared.isDisputed |= word.capMicros() != shared.agreedMicros();
        }
        if (shared.isDisputed) {
            return;
        }
        shared.payer.debit(shared);
        shared.payee.credit(shared, least);
        for (int i = 0; i < words.size(); i++) {
            shared.payee.creditAt(sharing.get(i), accounts.size(), words.get(i).paidMicros() - least);
        }
        Books view = isolated(representative(shared), shared, seconds);
        shared.isBacked.ifPresent(isBacked -> view.back(shared.lock.id(), isBacked));
        shared.finalView = view;
        shared.isolated.clear();
        shared.awaited = null;
        finalLocks++;
    }

    /** The confirmed or the firm amounts of a lock at each sharing peer, or just one if they cannot differ. */
    private List<Word> words(SharedLock shared, int hours, long seconds) {
        if (shared.isInTime(hours)) {
            return List.of(word(isolated(representative(shared), shared, seconds), shared, hours));
        }
        return sharing.stream()
                .map(peer -> word(replay.isolated(peer, shared).at(seconds), shared, hours))
                .toList();
    }

    private static Word word(Books books, SharedLock shared, int hours) {
        Settled settled = hours == FIRM_HOURS ? books.firm() : books.own();
        return new Word(settled.paidMicros(shared.lock.id()), settled.capMicros(shared.lock.id()));
    }
}
