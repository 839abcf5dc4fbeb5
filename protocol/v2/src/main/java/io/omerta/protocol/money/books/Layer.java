package io.omerta.protocol.money.books;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.MoneyAccount.Balance;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What a peer makes of its own hearing, after one hour or after two. All that it settles stays so: payments only rise,
 * what a lock holds only falls, and a lock that counts counts for ever.
 */
final class Layer extends Settling {
    /**
     * Something whose hour runs.
     *
     * @param claim on the lock; null for the lock itself
     */
    private record Due(HeardLock lock, @Nullable ShownClaim claim) {}

    private final int hours;
    private final long hourSeconds;
    private final TimeQueue<Due> dues = new TimeQueue<>();

    /** Locks whose time for claims is not over. They wait for weeks, so they get no {@link Due} object. */
    private final TimeQueue<HeardLock> claimable = new TimeQueue<>();

    /** Locks that were not covered at the last checkpoint, until the restart has come that far. */
    private final Set<HeardLock> barred = new LinkedHashSet<>();

    private final Stamps stamps = new Stamps();

    private long adjustmentsMicros;
    private long strandedMicros;

    Layer(Records records, int hours) {
        super(records);
        this.hours = hours;
        this.hourSeconds = (records.terms.has(MoneyRule.FIRM) ? hours : 1L)
                * (records.terms.has(MoneyRule.HOUR) ? MoneyTerms.HOUR : MoneyTerms.HOUR / 3);
    }

    Standing standing(HeardLock lock) {
        return hours == 1 ? lock.afterHour : lock.firm;
    }

    /** The lock has come. An hour after the time for claims, what nobody has claimed goes back to the owner. */
    void open(HeardLock lock, long claimsUntilSeconds) {
        standing(lock).capMicros = lock.known().amountMicros();
        claimable.add(claimsUntilSeconds, lock);
        records.reschedule();
        lock.claims().forEach(claim -> claimed(lock, claim));
    }

    /** The lock is whole. */
    void begin(HeardLock lock) {
        dues.add(lock.sinceSeconds, new Due(lock, null));
        records.reschedule();
    }

    void claimed(HeardLock lock, ShownClaim claim) {
        dues.add(claim.heardSeconds(), new Due(lock, claim));
        records.reschedule();
    }

    /** When there is something to settle next, as far as this is known. */
    long nextSeconds() {
        return Math.min(nextHourOver(), stamps.nextDay() * MoneyTerms.DAY);
    }

    private long nextHourOver() {
        return records.naps.over(Math.min(dues.firstSeconds(), claimable.firstSeconds()), hourSeconds);
    }

    /** Settles all that is due by then. */
    void settleUntil(long seconds) {
        if (stamps.nextDay() <= Math.floorDiv(seconds, MoneyTerms.DAY)) {
            for (MoneyAccount account : stamps.release(Math.floorDiv(seconds, MoneyTerms.DAY))) {
                balance(account).add(records.terms.stampMicros());
                changed(account);
            }
            stamps.takeWaiting().forEach(this::changed);
        }
        for (long end = nextHourOver(); end <= seconds; end = nextHourOver()) {
            if (dues.firstSeconds() <= claimable.firstSeconds()) {
                settle(dues.removeFirst(), end);
            } else {
                endClaims(claimable.removeFirst(), end);
            }
        }
        settle();
    }

    private void settle(Due due, long end) {
        HeardLock lock = due.lock();
        ShownClaim claim = due.claim();
        Standing standing = standing(lock);
        MoneyAccount account = lock.owner();
        if (claim != null) {
            if (Verdict.isPaid(records.terms, lock, claim, end)) {
                raisePaid(lock, standing, claim.worthMicros());
            }
            if (Verdict.isFinal(records.terms, lock, claim, end)) {
                lowerCap(account, lock, standing, claim.worthMicros());
            }

        } else if (!(lock.hasRivalBy(end, account) && records.terms.has(MoneyRule.CONFLICT)) && hourSuffices(lock)) {
            standing.quiet = true;
            changed(account);
        }
    }

    private void endClaims(HeardLock lock, long end) {
        standing(lock).over = true;
        lowerCap(lock.owner(), lock, standing(lock), Verdict.mostClaimed(records.terms, lock, end));
    }

    private boolean hourSuffices(HeardLock lock) {
        return lock.afterHour.adopted || !lock.isDoubted && (hours == 1 || !lock.isLate);
    }

    /** Takes a lock for quiet, with amounts that others have found. */
    void adopt(HeardLock lock, long paidMicros, long capMicros) {
        Standing standing = standing(lock);
        MoneyAccount account = lock.owner();
        standing.quiet = true;
        standing.adopted = true;
        raisePaid(lock, standing, paidMicros);
        lowerCap(account, lock, standing, capMicros);
        changed(account);
        settle();
    }

    /** Replaces the balance of an account, and holds a deposit until each of the days. */
    void openAccount(MoneyAccount account, long micros, List<Long> depositDays) {
        adjustmentsMicros += micros - balance(account).freeMicros + depositDays.size() * records.terms.stampMicros();
        balance(account).freeMicros = micros;
        depositDays.forEach(day -> hold(account, day));
        changed(account);
    }

    /** A lock leaves the ledger. */
    void forget(HeardLock lock) {
        if (counts(lock)) {
            strandedMicros += cap(lock) - paid(lock);
        }
    }

    /** What openings and corrections have added in total. */
    long adjustmentsMicros() {
        return adjustmentsMicros;
    }

    /** What forgotten locks have left to neither side, as after a claim that came too late. */
    long strandedMicros() {
        return strandedMicros;
    }

    long depositsMicros() {
        return stamps.count() * records.terms.stampMicros();
    }

    void correct(MoneyAccount account, long micros) {
        adjustmentsMicros += micros;
        balance(account).add(micros);
        changed(account);
        settle();
    }

    void bar(HeardLock lock) {
        barred.add(lock);
    }

    /** Locks that were barred count from now on like all others. */
    void unbar() {
        barred.forEach(lock -> changed(lock.owner()));
        barred.clear();
        settle();
    }

    private void raisePaid(HeardLock lock, Standing standing, long worthMicros) {
        long micros = standing.adopted ? Math.min(worthMicros, standing.capMicros) : worthMicros;
        long more = micros - standing.paidMicros;
        if (more > 0) {
            standing.paidMicros = micros;
            if (standing.counts) {
                earn(lock.known().provider(), more);
            }
        }
    }

    private void lowerCap(MoneyAccount account, HeardLock lock, Standing standing, long worthMicros) {
        long micros = standing.adopted ? Math.max(worthMicros, standing.paidMicros) : worthMicros;
        long less = standing.capMicros - micros;
        if (less > 0) {
            standing.capMicros = micros;
            if (standing.counts) {
                balance(account).add(less);
            }
            changed(account);
        }
    }

    private void hold(MoneyAccount account, long untilDay) {
        stamps.hold(account, untilDay);
        records.reschedule();
    }

    /** Tells for each stamp that is held whose it is, and the day on which it is free. */
    void heldStamps(ObjLongConsumer<MoneyAccount> each) {
        stamps.held(each);
    }

    @Override
    Balance balance(MoneyAccount account) {
        return hours == 1 ? account.afterHour : account.firm;
    }

    @Override
    boolean stands(HeardLock lock) {
        return standing(lock).quiet;
    }

    @Override
    long paid(HeardLock lock) {
        return standing(lock).paidMicros;
    }

    @Override
    long cap(HeardLock lock) {
        return standing(lock).capMicros;
    }

    @Override
    boolean counts(HeardLock lock) {
        return standing(lock).counts;
    }

    @Override
    boolean isBarred(HeardLock lock) {
        return !barred.isEmpty() && barred.contains(lock);
    }

    @Override
    void add(HeardLock lock) {
        standing(lock).counts = true;
        if (records.holdsStamp(lock.known())) {
            hold(lock.owner(), lock.known().stampDay());
        }
    }

    @Override
    void uncovered(HeardLock lock) {
        if (records.holdsStamp(lock.known())) {
            stamps.await(lock.owner(), lock.known().stampDay());
            records.reschedule();
        }
    }
}
