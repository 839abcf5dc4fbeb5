package io.omerta.protocol.money.books;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import java.util.ArrayList;
import java.util.List;

/** Which locks a peer cannot judge by its own hearing, and how far others can change what it makes of them. */
final class Missed {

    /** Who wakes so soon after a lock has begun has missed nothing: it only adds to the time that news takes. */
    private static final long GRACE_SECONDS = 300;

    private final Records records;
    private final Layer own;

    /** Locks whose amounts may still change, in the order of arrival. */
    private final List<HeardLock> unsettled = new ArrayList<>();

    Missed(Records records, Layer own) {
        this.records = records;
        this.own = own;
    }

    void watch(HeardLock lock) {
        unsettled.add(lock);
    }

    List<MoneyLock> all(long nowSeconds) {
        prune(nowSeconds);
        List<MoneyLock> all = new ArrayList<>();
        for (HeardLock lock : unsettled) {
            if (is(lock, nowSeconds) && records.known(lock.id) == lock) {
                all.add(lock.known());
            }
        }
        return all;
    }

    /** Stops watching locks that can never be missed again. */
    void prune(long nowSeconds) {
        unsettled.removeIf(lock -> nowSeconds > lock.known().keptUntilSeconds()
                || (lock.afterHour.quiet && lock.afterHour.paidMicros >= lock.afterHour.capMicros));
    }

    boolean is(HeardLock heard, long nowSeconds) {
        MoneyLock lock = heard.lock;
        if (lock == null
                || nowSeconds > lock.keptUntilSeconds()
                || nowSeconds < lock.startSeconds() + MoneyTerms.HOUR
                || heard.sinceSeconds > nowSeconds
                || !records.terms.has(MoneyRule.VOUCH)) {
            return false;
        }
        Standing standing = heard.afterHour;
        if (!standing.quiet) {
            return hasSlept(lock, Math.min(nowSeconds, heard.sinceSeconds + MoneyTerms.HOUR)) && !hasLost(heard);
        }
        if (standing.paidMicros >= standing.capMicros) {
            return false;
        }
        // Receipts of a session that goes on still have their hour here.
        boolean isOpen =
                nowSeconds > lock.deadlineSeconds() || heard.claims().stream().anyMatch(ShownClaim::isLast);
        return isOpen && hasSlept(lock, Math.min(nowSeconds, lock.deadlineSeconds() + MoneyTerms.HOUR));
    }

    private boolean hasSlept(MoneyLock lock, long untilSeconds) {
        long since = lock.startSeconds() + GRACE_SECONDS;
        return records.naps.over(since, untilSeconds - since) > untilSeconds;
    }

    private boolean hasLost(HeardLock lock) {
        for (HeardLock rival = records.account(lock.known().account()).after(lock.before);
                rival != null;
                rival = rival.rival) {
            if (rival != lock && rival.afterHour.quiet) {
                return true;
            }
        }
        return false;
    }

    /** Whatever is said, nothing that is settled is taken back, nothing is paid that the owner has not signed, and no money is made. */
    boolean adopt(HeardLock lock, Word word) {
        if (!lock.isWhole() || hasLost(lock)) {
            return false;
        }
        Standing standing = lock.afterHour;
        long signed =
                lock.claims().stream().mapToLong(ShownClaim::worthMicros).max().orElse(0);
        long paid = Math.max(standing.paidMicros, Math.min(word.paidMicros(), Math.min(signed, standing.capMicros)));
        long cap = Math.min(standing.capMicros, Math.max(word.capMicros(), paid));
        if (standing.quiet && paid == standing.paidMicros && cap == standing.capMicros) {
            return false;
        }
        own.adopt(lock, paid, cap);
        return true;
    }
}
