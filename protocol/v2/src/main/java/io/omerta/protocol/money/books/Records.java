package io.omerta.protocol.money.books;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** All accounts and locks in the books of a peer, and until when everything that was due has been settled. */
final class Records {
    static final long UNKNOWN = Long.MIN_VALUE;

    final MoneyTerms terms;
    final OnlineIntervals naps;
    final Map<PeerId, MoneyAccount> accounts = new LinkedHashMap<>();
    final Map<Hash, HeardLock> locks = new LinkedHashMap<>();

    /** All that happened up to the end of this second is settled. */
    long settledSeconds = Long.MIN_VALUE / 2;

    /** When there is next something to settle, or {@link #UNKNOWN}. */
    long dueSeconds = UNKNOWN;

    private final boolean sharesLocks;

    Records(MoneyTerms terms, boolean sharesLocks) {
        this.sharesLocks = sharesLocks;
        this.terms = terms;
        this.naps = new OnlineIntervals(terms);
    }

    /** To be called whenever a queue or the times online change. */
    void reschedule() {
        dueSeconds = UNKNOWN;
    }

    MoneyAccount account(PeerId name) {
        MoneyAccount account = accounts.get(name);
        if (account == null) {
            account = new MoneyAccount(name, terms.grant(name));
            accounts.put(name, account);
        }
        return account;
    }

    /** A lock that has come, or null. */
    @Nullable
    HeardLock known(Hash id) {
        HeardLock lock = locks.get(id);
        return lock == null || lock.lock == null ? null : lock;
    }

    HeardLock named(Hash id) {
        return locks.computeIfAbsent(id, HeardLock::new);
    }

    /** The same lock with the names that the books have already: each takes more room than all else that a lock says. */
    MoneyLock shared(MoneyLock lock, HeardLock heard) {
        MoneyAccount account = account(lock.account());
        MoneyAccount provider = account(lock.provider());
        if (sharesLocks) {
            return lock;
        }
        HeardLock before = lock.before() == null ? null : locks.get(lock.before());
        MoneyLock last = before == null ? null : before.lock;
        List<PeerId> witnesses =
                last != null && last.witnesses().equals(lock.witnesses()) ? last.witnesses() : shared(lock.witnesses());
        return new MoneyLock(
                heard.id,
                account.name,
                before == null ? lock.before() : before.id,
                provider.name,
                lock.amountMicros(),
                lock.rateMicros(),
                lock.startSeconds(),
                lock.serveUntilSeconds(),
                witnesses,
                lock.aloneFromSeconds(),
                shared(lock.meters()));
    }

    private List<PeerId> shared(List<PeerId> names) {
        if (names.isEmpty()) {
            return List.of();
        }
        return names.stream()
                .map(name -> {
                    MoneyAccount known = accounts.get(name);
                    return known == null ? name : known.name;
                })
                .toList();
    }

    /** What a lock costs now besides its amount. */
    long chargeMicros(MoneyLock lock) {
        return lock.feesMicros(terms) + (holdsStamp(lock) ? terms.stampMicros() : 0);
    }

    boolean holdsStamp(MoneyLock lock) {
        return lock.holdsStamp(settledSeconds);
    }
}
