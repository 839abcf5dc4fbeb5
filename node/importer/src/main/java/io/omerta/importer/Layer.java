package io.omerta.importer;

import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a node made of the statements that it had held for one hour (confirmed), or for two (firm). Payments only rise, what a lock holds
 * only falls, and a lock that counts counts for ever.
 */
final class Layer {
    /** @param claim null if the hour is the lock's own */
    private record Hour(long fromSeconds, HeardLock lock, HeardLock.@Nullable Claim claim) {}

    private final Books books;
    private final boolean isFirm;
    private final PriorityQueue<Hour> running = new PriorityQueue<>(Comparator.comparingLong(Hour::fromSeconds));

    /** After each of these, what nobody has claimed goes back to the lock's owner. */
    private final PriorityQueue<Hour> lastHours = new PriorityQueue<>(Comparator.comparingLong(Hour::fromSeconds));

    /** By the day on which they are free, an account once for each. */
    private final TreeMap<Long, List<Account>> deposits = new TreeMap<>();

    /** Accounts with a lock that may be covered once it needs no deposit, by that day. */
    private final TreeMap<Long, Set<Account>> uncovered = new TreeMap<>();

    private final List<HeardLock> barred = new ArrayList<>();
    private final ArrayDeque<Account> changed = new ArrayDeque<>();

    Layer(Books books, boolean isFirm) {
        this.books = books;
        this.isFirm = isFirm;
    }

    private HeardLock.Standing standing(HeardLock lock) {
        return isFirm ? lock.firm : lock.confirmed;
    }

    private Account.Balance balance(Account account) {
        return isFirm ? account.firm : account.confirmed;
    }

    // ---- What the node hears

    void entered(HeardLock lock, long claimsUntilSeconds) {
        lastHours.add(new Hour(claimsUntilSeconds, lock, null));
    }

    void becameWhole(HeardLock lock) {
        running.add(new Hour(lock.wholeSeconds, lock, null));
    }

    void claimed(HeardLock lock, HeardLock.Claim claim) {
        running.add(new Hour(claim.heardSeconds(), lock, claim));
    }

    /** Takes a lock for quiet, with the amounts that the jury has found. */
    void adopt(HeardLock lock, long paidMicros, long capMicros) {
        standing(lock).isQuiet = true;
        standing(lock).isAdopted = true;
        raisePaid(lock, paidMicros);
        lowerCap(lock, capMicros);
        changed.add(lock.account);
        countCovered();
    }

    void open(Account account, long micros, List<Long> depositDays, boolean isEnded) {
        Account.Balance balance = balance(account);
        balance.freeMicros = micros;
        balance.last = null;
        balance.isEnded = isEnded;
        depositDays.forEach(day -> holdDeposit(account, day));
        changed.add(account);
    }

    void correct(Account account, long micros) {
        add(account, micros);
        countCovered();
    }

    void bar(HeardLock lock) {
        standing(lock).isBarred = true;
        barred.add(lock);
    }

    void unbar() {
        for (HeardLock lock : barred) {
            standing(lock).isBarred = false;
            changed.add(lock.account);
        }
        barred.clear();
        countCovered();
    }

    // ---- Time

    /** When there is next something to settle. */
    long nextSeconds() {
        long day = Math.min(firstDay(deposits), firstDay(uncovered));
        return Math.min(nextEndOfHour(), day * OldTerms.DAY);
    }

    private static long firstDay(TreeMap<Long, ?> byDay) {
        return byDay.isEmpty() ? Long.MAX_VALUE / OldTerms.DAY : byDay.firstKey();
    }

    private long nextEndOfHour() {
        return books.online.endOfStretch(Math.min(first(running), first(lastHours)), (isFirm ? 2 : 1) * OldTerms.HOUR);
    }

    private static long first(PriorityQueue<Hour> hours) {
        return hours.isEmpty() ? OnlineIntervals.NEVER : hours.element().fromSeconds();
    }

    void settleUntil(long seconds) {
        long day = Math.floorDiv(seconds, OldTerms.DAY);
        while (firstDay(deposits) <= day) {
            for (Account account : deposits.pollFirstEntry().getValue()) {
                balance(account).deposits--;
                add(account, OldTerms.DEPOSIT_MICROS);
            }
        }
        while (firstDay(uncovered) <= day) {
            changed.addAll(uncovered.pollFirstEntry().getValue());
        }
        for (long end = nextEndOfHour(); end <= seconds; end = nextEndOfHour()) {
            if (first(running) <= first(lastHours)) {
                settle(running.remove(), end);
            } else {
                HeardLock lock = lastHours.remove().lock();
                standing(lock).isOver = true;
                lowerCap(lock, lock.mostClaimedMicros(end));
            }
        }
        countCovered();
    }

    private void settle(Hour hour, long endSeconds) {
        HeardLock lock = hour.lock();
        HeardLock.Claim claim = hour.claim();
        if (claim != null) {
            if (lock.pays(claim, endSeconds)) {
                raisePaid(lock, claim.worthMicros());
            }
            if (lock.isEndedBy(claim, endSeconds)) {
                lowerCap(lock, claim.worthMicros());
            }
        } else if (lock.rivals().noneMatch(rival -> rival.wholeSeconds <= endSeconds)
                && (lock.confirmed.isAdopted || !(lock.isDoubted || (isFirm && lock.isLate())))) {
            standing(lock).isQuiet = true;
            changed.add(lock.account);
        }
    }

    // ---- Money

    private void raisePaid(HeardLock lock, long worthMicros) {
        HeardLock.Standing standing = standing(lock);
        long more =
                (standing.isAdopted ? Math.min(worthMicros, standing.capMicros) : worthMicros) - standing.paidMicros;
        if (more > 0) {
            standing.paidMicros += more;
            if (standing.counts) {
                earn(lock.lock.provider(), more);
            }
        }
    }

    private void lowerCap(HeardLock lock, long worthMicros) {
        HeardLock.Standing standing = standing(lock);
        long less =
                standing.capMicros - (standing.isAdopted ? Math.max(worthMicros, standing.paidMicros) : worthMicros);
        if (less > 0) {
            standing.capMicros -= less;
            add(lock.account, standing.counts ? less : 0);
        }
    }

    /** Lets quiet locks count as far as their accounts cover them. Each may pay another account, whose locks are then covered too. */
    private void countCovered() {
        for (Account account = changed.poll(); account != null; account = changed.poll()) {
            for (HeardLock next = nextCovered(account); next != null; next = nextCovered(account)) {
                count(next);
            }
        }
    }

    private @Nullable HeardLock nextCovered(Account account) {
        Account.Balance balance = balance(account);
        if (balance.isEnded) {
            return null;
        }
        for (HeardLock next : account.after(balance.last)) {
            if (next.isWhole() && standing(next).isQuiet && !standing(next).isBarred) {
                if (balance.freeMicros >= costMicros(next)) {
                    return next;
                }
                if (next.lock.holdsDeposit(books.settledSeconds())) {
                    uncovered
                            .computeIfAbsent(next.lock.depositDay(), day -> new LinkedHashSet<>())
                            .add(account);
                }
            }
        }
        return null;
    }

    private void count(HeardLock next) {
        Lock lock = next.lock;
        balance(next.account).freeMicros -= costMicros(next);
        balance(next.account).last = next;
        standing(next).counts = true;
        if (lock.holdsDeposit(books.settledSeconds())) {
            holdDeposit(next.account, lock.depositDay());
        }
        earn(lock.provider(), standing(next).paidMicros);
        lock.witnesses().forEach(witness -> earn(witness, OldTerms.FEE_MICROS));
        lock.meters().forEach(meter -> earn(meter, lock.meterFeeMicros()));
    }

    private void holdDeposit(Account account, long untilDay) {
        balance(account).deposits++;
        deposits.computeIfAbsent(untilDay, day -> new ArrayList<>()).add(account);
    }

    private void earn(PeerId name, long micros) {
        if (micros > 0) {
            add(books.account(name), micros);
        }
    }

    private void add(Account account, long micros) {
        balance(account).freeMicros += micros;
        changed.add(account);
    }

    private long costMicros(HeardLock lock) {
        return capMicros(lock) + lock.lock.chargeMicros(books.settledSeconds());
    }

    /** What is surely the provider's. */
    long paidMicros(HeardLock lock) {
        return standing(lock).isQuiet ? standing(lock).paidMicros : 0;
    }

    /** The most that the provider can ever have. */
    long capMicros(HeardLock lock) {
        return standing(lock).isQuiet ? standing(lock).capMicros : lock.lock.amountMicros();
    }

    /** What an account has left after one of its whole locks, whether that counts or not. */
    long freeAfterMicros(HeardLock lock) {
        long micros = balance(lock.account).freeMicros;
        HeardLock common = lock;
        for (; common != null && !standing(common).counts; common = common.before) {
            micros -= costMicros(common);
        }
        for (HeardLock later = balance(lock.account).last; later != null && later != common; later = later.before) {
            micros += costMicros(later);
        }
        return micros;
    }
}
