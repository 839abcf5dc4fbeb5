package io.omerta.protocol.money.books;

import io.omerta.protocol.money.Amounts;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.Invariant;
import io.omerta.protocol.money.InvariantViolation;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one peer makes of the statements that it has heard, and when it heard them. What was known for an hour without a
 * contradiction counts; two things that contradict each other never both count, with no two honest peers that were awake.
 *
 * <p>Statements come with their signatures checked, in the order of time. Whoever asks says first how late it is, with {@link
 * #advance}. Each statement costs what it touches, never the whole history. Mutable; owned by one peer.
 */
public final class Books {
    /** Two hours for a lock and its claims to become firm, and one for news and clocks. */
    private static final long LATE_SECONDS = 3L * MoneyTerms.HOUR;

    private final Records records;
    private final Layer own;
    private final Layer firm;

    private final Arrivals arrivals;
    private final LedgerPruning folding;
    private final Missed missed;
    private List<LedgerInvariants> invariants = List.of();
    private long heardSeconds = Long.MIN_VALUE / 2;

    public Books(MoneyTerms terms) {
        this(new Records(terms, false));
    }

    /** A ledger that keeps the lock objects that it is given, for a host whose nodes share them. Others make compact copies. */
    public static Books ofSharedLocks(MoneyTerms terms) {
        return new Books(new Records(terms, true));
    }

    Books(Records records) {
        this.records = records;
        this.own = new Layer(records, 1);
        this.firm = new Layer(records, 2);
        this.arrivals = new Arrivals(records, own, firm);
        this.folding = new LedgerPruning(records, own, firm);
        this.missed = new Missed(records, own);
    }

    public MoneyTerms terms() {
        return records.terms;
    }

    /**
     * Checks every {@link Invariant}, in time linear in the accounts and locks. Amounts are compared with those at the previous call, so
     * a step in the wrong direction is reported once. Changes no result of this ledger.
     *
     * @return empty if all hold; at most two violations of each invariant
     */
    public List<InvariantViolation> checkInvariants() {
        if (invariants.isEmpty()) {
            invariants = List.of(
                    new LedgerInvariants(records, own, "confirmed"), new LedgerInvariants(records, firm, "firm"));
        }
        List<InvariantViolation> violations = new ArrayList<>();
        invariants.forEach(layer -> violations.addAll(layer.check()));
        return violations;
    }

    /**
     * {@link #checkInvariants} for tests and simulations, whose results are void after a violation.
     *
     * @param owner of this ledger, for the message
     * @throws IllegalStateException with the first violation
     */
    public void requireInvariants(String owner) {
        InvariantViolation.requireNone(owner, checkInvariants());
    }

    // ---- What happens to the peer

    /** This peer is awake from then on: it hears all there is to hear. */
    public void awakeFrom(long seconds) {
        awake(seconds, OnlineIntervals.NEVER);
    }

    /** This peer was awake for a time, which is after those that were told before. */
    public void awake(long sinceSeconds, long untilSeconds) {
        records.naps.awake(sinceSeconds, untilSeconds);
        records.reschedule();
    }

    /** This peer was awake until then; nothing happens if it was not. */
    public void asleepFrom(long seconds) {
        records.naps.asleep(seconds);
        records.reschedule();
    }

    /** When this peer was awake: pairs of first and last seconds, the last of which may be far in the future. */
    public List<long[]> awakeSpans() {
        return records.naps.spans().stream()
                .map(span -> new long[] {span.since(), span.until()})
                .toList();
    }

    /**
     * Hears a lock that its account has signed, or further signatures under one that is known.
     *
     * @param signers who has signed it besides the account; of them only the witnesses matter that the lock before names
     * @param seconds by this peer's clock; what has been settled by then is heard a second later
     * @return whether there was anything new in it; if not, nothing has changed
     */
    public boolean hear(MoneyLock lock, Collection<PeerId> signers, long seconds) {
        return hear(lock, signers, seconds, lock.deadlineSeconds());
    }

    /**
     * Hears a lock where claims travel only behind their lock: however late it comes, they have an hour to follow before the rest goes
     * back to the owner. One that comes in the last three hours of being passed on, or later, may never reach the others: it becomes firm only
     * if it is {@link #adopt adopted} within its two hours.
     */
    public boolean hearBeforeClaims(MoneyLock lock, Collection<PeerId> signers, long seconds) {
        boolean isNew = !isKnown(lock.id());
        boolean isNews = hear(lock, signers, seconds, Math.max(seconds, lock.deadlineSeconds()));
        HeardLock heard = records.known(lock.id());
        if (isNew && heard != null) {
            heard.isLate = heard.heardSeconds > lock.keptUntilSeconds() - LATE_SECONDS;
            heard.dropSignings();
        }
        return isNews;
    }

    /** A lock that has just been heard is a rival to others, but counts only if it is {@link #adopt adopted}. */
    public void doubt(Hash id) {
        HeardLock lock = records.known(id);
        if (lock != null) {
            lock.isDoubted = true;
        }
    }

    private boolean hear(MoneyLock lock, Collection<PeerId> signers, long seconds, long claimsUntilSeconds) {
        HeardLock known = records.known(lock.id());
        if (known == null && !arrivals.mayFollow(lock)) {
            return false;
        }
        long at = heardAt(seconds);
        HeardLock heard = known == null ? arrivals.enter(lock, at, claimsUntilSeconds) : known;
        boolean news = known == null;
        if (news) {
            missed.watch(heard);
            folding.watch(heard);
        }
        for (PeerId signer : signers) {
            news |= heard.sign(signer, at);
        }
        if (!heard.isWhole()) {
            arrivals.complete(heard);
        }
        return news;
    }

    /**
     * Hears a claim: a receipt that the consumer has signed, or a closing that the provider has signed too.
     *
     * @param seconds by this peer's clock; what has been settled by then is heard a second later
     * @return whether there was anything new in it; if not, nothing has changed
     */
    public boolean hear(Claim claim, long seconds) {
        if (claim.totalMicros() < 0) {
            return false;
        }
        long at = heardAt(seconds);
        HeardLock lock = records.named(claim.lock());
        ShownClaim shown = lock.show(claim, at);
        if (shown == null) {
            return false;
        }
        if (lock.lock != null) {
            own.claimed(lock, shown);
            firm.claimed(lock, shown);
        }
        return true;
    }

    /**
     * Forgets locks that ended more than a day ago, in time that grows with the accounts that have such locks: once an hour is often enough. Balances
     * stay as they are.
     */
    public void fold() {
        foldAndReport(lock -> {});
    }

    /** Like {@link #fold()}, and reports each confirmed lock that is forgotten because its successor is confirmed. */
    public void foldAndReport(Consumer<MoneyLock> superseded) {
        folding.foldAndReport(superseded);
        missed.prune(nowSeconds());
    }

    /** Like {@link #fold()}, but forgets only confirmed locks that the caller releases, oldest first, and ends no contested account. */
    public void fold(Predicate<MoneyLock> isReleased) {
        folding.fold(isReleased);
        missed.prune(nowSeconds());
    }

    /**
     * What a later life begins with. With this and all locks and claims that are still known, each at the time when it was heard,
     * it comes to the same books.
     */
    public List<Opening> openings() {
        return folding.openings();
    }

    /** Begins an account with what an earlier life has made of it, before any of its locks is heard. */
    public void open(Opening opening) {
        folding.open(opening);
    }

    /**
     * Takes for good what a {@link Jury} has found of a lock. It counts then, but does not become firm by that.
     *
     * @return whether anything has changed
     */
    public boolean adopt(Hash id, Word word) {
        HeardLock lock = records.known(id);
        return lock != null && missed.adopt(lock, word);
    }

    /** Adds to an account, or takes from it, what a {@link Jury} has found of locks that nobody holds any more. */
    public void correct(PeerId name, long micros) {
        own.correct(records.account(name), micros);
        firm.correct(records.account(name), micros);
    }

    /** What a lock costs now besides its amount. */
    public long chargeMicros(MoneyLock lock) {
        return records.chargeMicros(lock);
    }

    /** Whether the money behind a lock was firm when it came; empty as long as this is not settled. */
    public Optional<Boolean> isBacked(Hash id) {
        HeardLock lock = records.known(id);
        return lock == null || lock.backing == HeardLock.Backing.OPEN
                ? Optional.empty()
                : Optional.of(lock.backing == HeardLock.Backing.FIRM);
    }

    /** What {@link #isBacked} was in an earlier life: money that is forgotten since may have come after the lock. */
    public void back(Hash id, boolean isBacked) {
        HeardLock lock = records.known(id);
        if (lock != null) {
            lock.backing = isBacked ? HeardLock.Backing.FIRM : HeardLock.Backing.LOOSE;
        }
    }

    /** Where a lock has had its hours and still does not count: 1 for {@link #own}, 2 for {@link #firm}, or their sum. */
    public int uncovered(Hash id) {
        HeardLock lock = records.known(id);
        return lock == null ? 0 : (lock.afterHour.isUncovered() ? 1 : 0) | (lock.firm.isUncovered() ? 2 : 0);
    }

    /**
     * Keeps a lock from counting where it was {@link #uncovered} in an earlier life, until {@link #resume}. Forgotten income is there
     * from the beginning of this life, and would cover it together with money that was taken before that income came.
     */
    public void bar(Hash id, long uncovered) {
        HeardLock lock = records.known(id);
        if (lock != null && (uncovered & 1) != 0) {
            own.bar(lock);
        }
        if (lock != null && (uncovered & 2) != 0) {
            firm.bar(lock);
        }
    }

    /** This life has heard all that an earlier one had settled by a time. */
    public void resume(long settledSeconds) {
        settleUntil(settledSeconds);
        own.unbar();
        firm.unbar();
    }

    private long heardAt(long seconds) {
        settleUntil(seconds - 1);
        heardSeconds = Math.max(heardSeconds, Math.max(seconds, records.settledSeconds + 1));
        return heardSeconds;
    }

    /** Settles all that is due by the end of this second. */
    public void advance(long nowSeconds) {
        settleUntil(nowSeconds);
    }

    private void settleUntil(long seconds) {
        for (long next = nextSeconds(); next <= seconds; next = nextSeconds()) {
            records.settledSeconds = Math.max(records.settledSeconds, next);
            own.settleUntil(next);
            firm.settleUntil(next);
            arrivals.settleUntil(next);
            records.reschedule();
        }
        records.settledSeconds = Math.max(records.settledSeconds, seconds);
    }

    private long nextSeconds() {
        if (records.dueSeconds == Records.UNKNOWN) {
            records.dueSeconds = Math.min(arrivals.nextSeconds(), Math.min(own.nextSeconds(), firm.nextSeconds()));
        }
        return records.dueSeconds;
    }

    // ---- What it makes of that

    /** The time up to which the books are settled, or a second more if something was heard since. */
    public long nowSeconds() {
        return Math.max(records.settledSeconds, heardSeconds);
    }

    /** The time up to which the books are settled. */
    public long settledSeconds() {
        return records.settledSeconds;
    }

    /** What counts after an hour, by this peer's own hearing and by what it has adopted. */
    public Settled own() {
        return own;
    }

    /** The same after two hours: this counts with everybody who is awake. */
    public Settled firm() {
        return firm;
    }

    /** What counts if others are heard about what this peer has missed. */
    public Settled with(Hearsay hearsay) {
        return new Vouched(records, own, hearsay, nowSeconds());
    }

    public Optional<MoneyLock> lock(Hash id) {
        return Optional.ofNullable(records.known(id)).map(HeardLock::known);
    }

    /** Whether a lock is known with all before it and all signatures that it needs, and has begun. */
    public boolean isWhole(Hash id) {
        HeardLock lock = records.known(id);
        return lock != null && lock.sinceSeconds <= nowSeconds();
    }

    /** The entry of a lock that was received. */
    @Nullable
    HeardLock entry(Hash id) {
        return records.known(id);
    }

    /** Whether a lock was known for an hour without a rival. */
    public boolean isQuiet(Hash id) {
        HeardLock lock = records.known(id);
        return lock != null && lock.afterHour.quiet;
    }

    /** Whether another lock that follows the same one has been heard, whole or not. */
    public boolean hasRival(Hash id) {
        HeardLock lock = records.known(id);
        return lock != null && isFollowed(lock.known());
    }

    /** What this peer vouches for, if it has heard enough of a lock to do so. */
    public Optional<Word> word(Hash id) {
        HeardLock lock = records.known(id);
        return lock == null || !lock.afterHour.quiet
                ? Optional.empty()
                : Optional.of(new Word(lock.afterHour.paidMicros, lock.afterHour.capMicros));
    }

    /**
     * Whether a provider may serve a lock on without a risk of its own. All of it is firm, the money even when the lock came:
     * otherwise others may have held it back. Or the lock is firm, and for money whose hour this peer missed or saw disturbed
     * at least half of those that it asks speak, believed for the amount.
     *
     * @param mine what counts here, with others or without
     * @param said by those who were asked whether the lock counts
     */
    public boolean relies(Hash id, Settled mine, Map<PeerId, Boolean> said, ToLongFunction<PeerId> beliefMicros) {
        HeardLock lock = records.known(id);
        if (lock == null) {
            return false;
        }
        if (!records.terms.has(MoneyRule.RELY) && mine.counts(id)
                || lock.firm.counts && lock.backing == HeardLock.Backing.FIRM) {
            return true;
        }
        long yes = majorityMicros(said, beliefMicros);
        boolean enough =
                yes >= (records.terms.has(MoneyRule.WEIGHT) ? lock.known().amountMicros() : 0);
        return enough && mine.counts(id) && lock.firm.quiet;
    }

    /** Whether a lock can be relied on without anybody's word. */
    public boolean reliesAlone(Hash id) {
        return relies(id, own, Collections.emptyMap(), name -> 0);
    }

    /**
     * Whether what a lock pays this peer makes it believe the owner: the money behind it is firm, or at least half of those who were
     * asked count the lock. Money that counts here alone is worth nothing.
     */
    public boolean earnsBelief(Hash id, Map<PeerId, Boolean> said, ToLongFunction<PeerId> beliefMicros) {
        return firm.freeAfterMicros(id) >= 0 || majorityMicros(said, beliefMicros) > 0;
    }

    /** What those who say yes are believed for; below 0 if the others are believed for more. */
    private static long majorityMicros(Map<PeerId, Boolean> said, ToLongFunction<PeerId> beliefMicros) {
        long yes = 0;
        long all = 0;
        for (Map.Entry<PeerId, Boolean> answer : said.entrySet()) {
            long belief = Math.min(beliefMicros.applyAsLong(answer.getKey()), Long.MAX_VALUE / 4 - all);
            all += belief;
            yes += answer.getValue() ? belief : 0;
        }
        return 2 * yes >= all ? yes : -1;
    }

    /**
     * What an account would have left after a lock that has not been heard yet; below 0 if it would not be covered, or if the
     * lock before it is not known.
     */
    public long freeWithMicros(MoneyLock next, Settled settled) {
        long free = next.before() == null ? settled.freeMicros(next.account()) : settled.freeAfterMicros(next.before());
        return Amounts.plus(free, -next.amountMicros() - records.chargeMicros(next));
    }

    /** How many other locks have been heard that follow the same one as this. */
    public int followers(MoneyLock next) {
        return rivals(next).size();
    }

    /** Locks of which those who were awake may know more: this peer slept, and has not settled them since. */
    public List<MoneyLock> missed() {
        return missed.all(nowSeconds());
    }

    /** Income and remainders whose hour is still running here, by account. Takes time in proportion to all locks. */
    public Map<PeerId, Long> pendingMicros() {
        return Pending.micros(records, this);
    }

    /** Founders, and all other accounts that a lock has named. */
    public Stream<PeerId> accounts() {
        return Stream.concat(records.terms.grantsMicros().keySet().stream(), records.accounts.keySet().stream())
                .distinct();
    }

    /** How much of all granted money is neither free nor locked in this ledger. Takes time in proportion to its size. */
    public long unassignedMicros() {
        return Pending.unassignedMicros(records);
    }

    /** Whether a lock is one of {@link #missed}. */
    public boolean isMissed(Hash id) {
        HeardLock lock = records.known(id);
        return lock != null && missed.is(lock, nowSeconds());
    }

    /** Whether this peer has missed a lock and has no {@link #word} on it. As a juror it then abstains. */
    public boolean cannotJudge(Hash id) {
        return records.terms.has(MoneyRule.ABSTAIN) && isMissed(id) && !isQuiet(id);
    }

    /** Whether another lock has been heard that follows the same one as this. */
    public boolean isFollowed(MoneyLock next) {
        return followers(next) > 0;
    }

    /** How many locks the ledger has not forgotten. */
    public int lockCount() {
        return records.locks.size();
    }

    /** Whether a lock has come. */
    public boolean isKnown(Hash id) {
        return records.known(id) != null;
    }

    /** Whether the lock before this one, as far as it is known, is of the same account. */
    public boolean mayFollow(MoneyLock lock) {
        return arrivals.mayFollow(lock);
    }

    /** Whether those have signed a lock whom the one before it names, if it needs them; false if that one is not known. */
    public boolean isSignedBy(MoneyLock lock, Collection<PeerId> signers) {
        return lock.before() == null || arrivals.isSignedBy(lock, records.known(lock.before()), signers);
    }

    /** Whether a lock counts, or may count as far as it is known: no lock up to it has a rival that is not settled. */
    public boolean isUncontested(Hash id) {
        return LockChains.isUncontested(records, id);
    }

    /**
     * Whether a lock before this one has a rival. Even if it is firm here, it may have lost elsewhere: where it was not covered, it was
     * not heard until its rival came.
     */
    public boolean followsRivals(MoneyLock next) {
        return LockChains.followsRivals(records, next);
    }

    /** The last lock of an account that is known with all before it; of rivals the one that was heard first. */
    public Optional<MoneyLock> lastLock(PeerId name) {
        return LockChains.lastLock(records, name);
    }

    /** The last lock of an account that counts by this peer's own hearing, also if it is forgotten since. */
    public Optional<Hash> lastCounted(PeerId name) {
        MoneyAccount account = records.accounts.get(name);
        if (account == null) {
            return Optional.empty();
        }
        HeardLock last = account.afterHour.last;
        return Optional.ofNullable(last == null ? account.forgotten : last.id);
    }

    /** Whether no lock of an account will ever count again: it was contested, and that is long ago. */
    public boolean isEnded(PeerId name) {
        MoneyAccount account = records.accounts.get(name);
        return account != null && account.afterHour.isEnded;
    }

    /** Whether no lock of an account is open: then only what this peer has missed can change it. */
    public boolean isSettled(PeerId name) {
        MoneyAccount account = records.accounts.get(name);
        return account == null || folding.isSettled(account);
    }

    /** The last lock of an account that counts with everybody who is awake. */
    public Optional<MoneyLock> lastFirm(PeerId name) {
        MoneyAccount account = records.accounts.get(name);
        return Optional.ofNullable(account == null ? null : account.firm.last).map(HeardLock::known);
    }

    /** Whether anything has been heard of an account. */
    public boolean isKnown(PeerId name) {
        return records.accounts.containsKey(name) || records.terms.grant(name) > 0;
    }

    /** Locks that have been heard and follow the same one as this. */
    public List<MoneyLock> rivals(MoneyLock lock) {
        return LockChains.rivals(records, lock);
    }

    /** A lock and the known locks before it, newest first. */
    public Stream<MoneyLock> line(MoneyLock last) {
        return LockChains.line(records, last);
    }

    /** The locks that conflict with this one, or with one before it. */
    public List<MoneyLock> conflicts(MoneyLock lock) {
        return line(lock).flatMap(each -> rivals(each).stream()).toList();
    }

    /** Whether this peer was awake from an hour before it heard of a lock until now: it knows the money behind it. */
    public boolean hasMissedNothingSince(Hash id) {
        HeardLock lock = records.known(id);
        return lock != null && records.naps.isAwakeSince(lock.heardSeconds - MoneyTerms.HOUR);
    }

    /**
     * The witnesses whose word prevents that a lock falls: firmly appointed, the same since then, and in office for two hours
     * more. From now, since a lock may have been signed long ago and held back. They say nothing of the money behind it.
     */
    public List<PeerId> vouching(MoneyLock lock) {
        boolean isKnown = records.known(lock.id()) != null;
        long free = isKnown ? firm.freeAfterMicros(lock.id()) : freeWithMicros(lock, firm);
        if (records.terms.has(MoneyRule.BACKED) && free < 0 || lock.before() == null) {
            return List.of();
        }
        long from = records.terms.has(MoneyRule.OFFICE) ? nowSeconds() : lock.startSeconds();
        List<PeerId> five = null;
        for (HeardLock last = records.known(lock.before()); last != null && last.lock != null; last = last.before) {
            five = five == null ? last.lock.witnesses() : five;
            if (!last.lock.witnesses().equals(five) || last.lock.aloneFromSeconds() < from + 2L * MoneyTerms.HOUR) {
                return List.of();
            }
            if (last.firm.counts || !records.terms.has(MoneyRule.APPOINTED)) {
                return five;
            }
        }
        return List.of();
    }
}
