package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Books;
import io.omerta.protocol.money.Jury;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What others say that accounts have, for a peer that missed locks which nobody passes on any more: a newcomer, or one that slept for
 * days. It asks about an account when it meets it. If its jury names a last lock that it does not know, the account begins anew with
 * that one; if the same lock and another balance, the balance is corrected.
 */
final class ToldBalances {

    private static final int ACCOUNTS_MAX = 4_096;
    private static final int COMPARED_MAX = 131_072;

    /** Questions without a finding after which an account is asked about less often, or a Sybil identity no more. */
    private static final int TRIES = 12;

    /** Locks that were open when a balance was corrected may be in it, and count here again: it is compared until they have ended. */
    private static final long WATCHED_SECONDS = MoneyTerms.DAY + 4L * MoneyTerms.HOUR;

    /** Between two questions about an account that seems right, or of which the jury finds nothing. */
    private static final long REST_SECONDS = MoneyTerms.HOUR / 2;

    /** A node that receives a payment late, as after a partition, lags behind the others for so long. */
    private static final long LAG_SECONDS = MoneyTerms.HOUR + 600;

    /** @param last the account's last lock that counts, or what its first one names as the one before it */
    record Balance(Hash last, long freeMicros) {}

    private static final class Doubt {
        final Map<PeerId, Balance> answers = new LinkedHashMap<>();
        int tries;
        long differenceMicros;
        long differsSinceSeconds;
        long restsUntilSeconds;

        long comparedSeconds;

        long watchedUntilSeconds;

        @Nullable
        Hash lacked;

        /** A lock that jurors name as the last, and that this ledger has left behind. */
        @Nullable
        Hash outdated;

        void renew() {
            tries = 0;
            restsUntilSeconds = 0;
        }
    }

    private final MoneyNode node;
    private final Hearing hearing;
    private final Freshness freshness;

    /** Those first that were not asked about for longest. */
    private final Map<PeerId, Doubt> doubts = new LinkedHashMap<>();

    /** Those of them that were unknown to the ledger when last looked at, in the same order. */
    private final Set<PeerId> unknown = new LinkedHashSet<>();

    /** Accounts that were asked about since the last long nap. */
    private final Set<PeerId> compared = new LinkedHashSet<>();

    /** Accounts of the daily comparison that have had no place among the doubts yet. */
    private final Set<PeerId> daily = new LinkedHashSet<>();

    /** Until then the ledger is known to be incomplete, since an account had to be opened. */
    private long rebuildsUntilSeconds;

    ToldBalances(MoneyNode node, Hearing hearing, Freshness freshness) {
        this.freshness = freshness;
        this.hearing = hearing;
        this.node = node;
    }

    /** Notes an account to ask about; false if it is due already, or has no place. */
    boolean doubt(PeerId account) {
        Doubt known = doubts.get(account);
        if (known != null) {
            boolean rested = known.restsUntilSeconds > node.nowSeconds();
            known.restsUntilSeconds = 0;
            return rested;
        }
        if (doubts.size() == ACCOUNTS_MAX) {
            Optional<PeerId> free = oldestUnknown();
            if (free.isEmpty() && isFreeName(account)) {
                return false;
            }
            remove(free.orElseGet(() -> doubts.keySet().iterator().next()));
        }
        putLast(account, new Doubt());
        return true;
    }

    private void putLast(PeerId account, Doubt doubt) {
        remove(account);
        doubts.put(account, doubt);
        if (isFreeName(account)) {
            unknown.add(account);
        }
    }

    private void remove(PeerId account) {
        doubts.remove(account);
        unknown.remove(account);
    }

    private Optional<PeerId> oldestUnknown() {
        for (Iterator<PeerId> all = unknown.iterator(); all.hasNext(); all.remove()) {
            PeerId account = all.next();
            if (isFreeName(account)) {
                return Optional.of(account);
            }
        }
        return Optional.empty();
    }

    /** Anybody can make up such accounts, so they must not keep this peer from asking about those with money. */
    private boolean isFreeName(PeerId account) {
        return !node.books().isKnown(account) && !account.equals(node.identity().peerId());
    }

    boolean isCompared(PeerId account) {
        return compared.contains(account);
    }

    /** Whether the jury has found something else than these books say. */
    boolean differs(PeerId account) {
        Doubt doubt = doubts.get(account);
        return doubt != null && (doubt.differenceMicros != 0 || doubt.lacked != null);
    }

    void slept(long napSeconds) {
        compared.clear();
        watchUnclosed(napSeconds);
        doubts.values().forEach(Doubt::renew);
    }

    /** Compares every account anew. A node that was online may still have been cut off, together with its neighbour. */
    void compareAll() {
        watchUnclosed(MoneyTerms.DAY);
        node.books().accounts().limit(COMPARED_MAX).forEach(daily::add);
    }

    private void watchUnclosed(long napSeconds) {
        for (Held held : node.held().all()) {
            // Its claims may have come and gone meanwhile.
            if (!held.isClosed()
                    && !held.isAncestor
                    && held.passedUntilSeconds > node.nowSeconds() - napSeconds
                    && held.lock.deadlineSeconds() < node.nowSeconds()) {
                node.catchingUp().watchParties(held.lock);
            }
        }
    }

    /** Notes an account that was not compared since the last long absence, as long as that leaves room for urgent ones. */
    void survey(PeerId account) {
        if (!isCompared(account) && doubts.size() < ACCOUNTS_MAX / 2) {
            doubt(account);
        }
    }

    /** An account has begun anew, without its balance. */
    void opened(PeerId account) {
        watch(account, node.nowSeconds());
        doubts.values().forEach(Doubt::renew);
        rebuildsUntilSeconds = node.nowSeconds() + 2 * LAG_SECONDS;
    }

    /** The accounts whose turn it is. */
    List<PeerId> next(int most) {
        for (Iterator<PeerId> all = daily.iterator(); all.hasNext() && doubts.size() < ACCOUNTS_MAX / 2; all.remove()) {
            doubt(all.next());
        }
        List<PeerId> due = doubts.entrySet().stream()
                .filter(doubt -> doubt.getValue().restsUntilSeconds <= node.nowSeconds())
                .map(Map.Entry::getKey)
                .toList();
        List<PeerId> free =
                due.stream().filter(this::isFreeName).limit(most / 2).toList();
        List<PeerId> next = Stream.concat(free.stream(), due.stream().filter(account -> !isFreeName(account)))
                .limit(most)
                .toList();
        for (PeerId account : next) {
            Doubt doubt = Objects.requireNonNull(doubts.get(account));
            doubt.answers.clear();
            putLast(account, doubt);
        }
        return next;
    }

    void hear(PeerId witness, PeerId account, Balance balance) {
        Doubt doubt = doubts.get(account);
        if (doubt != null && !Objects.equals(balance.last(), doubt.outdated)) {
            doubt.answers.put(witness, balance);
        }
    }

    /** Once all have had time to answer; whether it is worth while to ask again at once. */
    boolean decide(List<PeerId> accounts, Jury jury) {
        if (accounts.isEmpty()) {
            return false;
        }
        Map<PeerId, Long> pending = node.books().pendingMicros();
        Set<PeerId> awaited = hearing.lines().waitingProviders();
        boolean goesOn = false;
        List<Hash> lacked = new ArrayList<>();
        for (PeerId account : accounts) {
            Doubt doubt = doubts.get(account);
            if (doubt == null) {
                continue;
            }
            if (compared.add(account) && compared.size() > COMPARED_MAX) {
                compared.remove(compared.iterator().next());
            }
            Balance found = new BalanceVote(node, doubt.answers, jury).found().orElse(null);
            doubt.tries++;
            doubt.lacked = null;
            boolean hasTakenSide = node.disputes().hasTakenSide(account);
            boolean isSame = false;
            if (found != null
                    && (found.last().equals(node.lastCounted(account)) || isUncovered(account, found.last()))) {
                isSame = compare(account, doubt, found, pending.getOrDefault(account, 0L), awaited.contains(account));
            } else if (hasTakenSide) {
                isSame = true; // nothing that the jury could say would change it
            } else if (found != null && isLacked(account, found.last())) {
                doubt.lacked = found.last();
                lacked.add(found.last());
            }
            if (isSame) {
                freshness.agree(account);
            }
            // Those who are asked may have to ask first themselves.
            goesOn |= !isSame && doubt.tries < (differs(account) ? TRIES : 3);
            if (isSame || doubt.tries >= TRIES) {
                rest(account, doubt, isSame);
            }
        }
        // An opening stands for all earlier income of its account, which the old locks of another would pay a second
        // time.
        if (!isIncomplete() && lacked.stream().allMatch(hearing.lines()::hasLine)) {
            lacked.removeIf(last -> hearing.admitLine(last, node.nowSeconds()));
        }
        node.want(lacked);
        freshness.review();
        return goesOn;
    }

    /** A jury that is offline for the night must not leave a wrong balance for good. */
    private void rest(PeerId account, Doubt doubt, boolean isSame) {
        boolean isDone = isSame || (isFreeName(account) && doubt.differenceMicros == 0);
        if (isDone && node.nowSeconds() >= doubt.watchedUntilSeconds) {
            remove(account);
        } else if (!differs(account) && node.nowSeconds() >= rebuildsUntilSeconds) {
            doubt.restsUntilSeconds = node.nowSeconds() + REST_SECONDS;
            doubt.tries = isSame ? 0 : doubt.tries;
        }
    }

    /** Whether a lock of an account lacks nothing but money here. */
    private boolean isUncovered(PeerId account, Hash id) {
        Books books = node.books();
        return books.lock(id).filter(lock -> lock.account().equals(account)).isPresent()
                && books.isQuiet(id)
                && books.isUncontested(id)
                && !books.own().counts(id);
    }

    private boolean isLacked(PeerId account, Hash last) {
        return !node.books().isKnown(last)
                && !hearing.ancestors().precedesOpening(account, last)
                && !last.equals(node.reader().beginning(account))
                && RestoredAccount.of(node).mayOpen(account);
    }

    /**
     * Corrects a balance by a difference that is found twice in a row, since hours end a little sooner at some nodes than at others.
     *
     * @param pendingMicros what the ledger will add by itself. The jury may have added it already; to take that too would count it twice
     * @param isAwaited whether a lock to the account waits outside the ledger, which may bring any amount
     * @return whether the balance is now that of the jury
     */
    private boolean compare(PeerId account, Doubt doubt, Balance found, long pendingMicros, boolean isAwaited) {
        Settled own = node.books().own();
        long difference = Math.min(found.freeMicros(), 1L << 60)
                - (isUncovered(account, found.last())
                        ? own.freeAfterMicros(found.last())
                        : Math.max(0, own.freeMicros(account)));
        // Who has heard all that an account has spent can only have missed income; what others have added they may take
        // back.
        boolean knowsSpending = !node.catchingUp().hasGap()
                || !isIncomplete()
                || account.equals(node.identity().peerId());
        if (difference < 0 && knowsSpending && doubt.watchedUntilSeconds == 0) {
            difference = 0;
        }
        if (difference < 0 && account.equals(node.identity().peerId())) {
            // Disputed income is held already.
            difference = Math.min(0, difference + node.disputes().income().micros());
        }
        boolean isExact = difference <= 0 || pendingMicros == 0;

        if (difference > 0) {
            difference = Math.max(0, difference - pendingMicros);
        }
        // After a double spend in a partition, the other side has given the same money to somebody else.
        if (difference > 0
                && !isIncomplete()
                && !lacksLocks()
                && difference > node.books().unassignedMicros()) {
            difference = 0;
            isExact = false;
        }
        if (Long.signum(difference) != Long.signum(doubt.differenceMicros)
                || node.nowSeconds() - doubt.comparedSeconds > REST_SECONDS) {
            doubt.differsSinceSeconds = node.nowSeconds();
        }
        doubt.comparedSeconds = node.nowSeconds();
        if (difference != 0 && difference == doubt.differenceMicros && isDue(doubt, isAwaited)) {
            MoneyEntry entry = new MoneyEntry(
                    MoneyEntry.Kind.CORRECTED, node.nowSeconds(), MoneyEntry.NOTHING, difference, List.of(account));
            node.write(entry);
            correct(entry);
            difference = 0;
        }
        doubt.differenceMicros = difference;
        return difference == 0 && isExact;
    }

    /** With a grace period, gossip brings all that a node has missed as a rule, and a difference is a lag that ends by itself. */
    private boolean isIncomplete() {
        return (node.terms().graceSecondsAt(node.nowSeconds()) == 0
                        && node.catchingUp().hasSlept())
                || node.nowSeconds() < rebuildsUntilSeconds;
    }

    private boolean isDue(Doubt doubt, boolean isAwaited) {
        long lasted = node.nowSeconds() - doubt.differsSinceSeconds;
        if (doubt.differenceMicros < 0) {
            return isIncomplete() || lasted >= LAG_SECONDS;
        }
        // Money is added only after it was taken from its former owner. Where locks are missing, attackers can
        // prevent that, so the wait has a limit.
        if (isAwaited || doubt.differenceMicros > node.books().unassignedMicros()) {
            return lasted >= (isIncomplete() ? REST_SECONDS : 2 * LAG_SECONDS);
        }
        return isIncomplete() || doubt.watchedUntilSeconds > 0 || lasted >= LAG_SECONDS;
    }

    private boolean lacksLocks() {
        return node.catchingUp().hasGap() && doubts.values().stream().anyMatch(doubt -> doubt.lacked != null);
    }

    void correct(MoneyEntry entry) {
        for (PeerId account : entry.names()) {
            node.corrections().make(account, entry);
            watch(account, entry.seconds());
        }
    }

    /** Keeps asking about an account that others have changed. */
    void watch(PeerId account, long sinceSeconds) {
        doubt(account);
        Doubt doubt = doubts.get(account);
        if (doubt == null) {
            return;
        }
        doubt.watchedUntilSeconds = Math.max(doubt.watchedUntilSeconds, sinceSeconds + watchedSeconds());
        doubt.tries = 0;
    }

    /** Until the last claim on an earlier lock is confirmed, and its deposit is free. */
    private long watchedSeconds() {
        return WATCHED_SECONDS + node.terms().graceSeconds() + (long) MoneyTerms.STAMP_DAYS * MoneyTerms.DAY;
    }

    /** Entries from which it is restored which accounts are watched. */
    List<MoneyEntry> checkpoint() {
        List<MoneyEntry> entries = new ArrayList<>();
        doubts.forEach((account, doubt) -> {
            if (doubt.watchedUntilSeconds > 0) {
                entries.add(new MoneyEntry(
                        MoneyEntry.Kind.CORRECTED,
                        doubt.watchedUntilSeconds - watchedSeconds(),
                        MoneyEntry.NOTHING,
                        0,
                        List.of(account)));
            }
        });
        return entries;
    }

    /** Whether the jury has named this lock as the last of its account, and the books lack it. */
    boolean lacks(MoneyLock lock) {
        Doubt doubt = doubts.get(lock.account());
        return doubt != null
                && doubt.lacked != null
                && doubt.lacked.equals(lock.id())
                && !node.books().isKnown(doubt.lacked);
    }

    /**
     * Dismisses a lock that the jury has named as the last if it is older than the ledger's: those jurors are behind. Only a node that may
     * have missed it takes it, since its own last lock may then be a double spend, whatever the dates say.
     */
    boolean dismisses(MoneyLock lock) {
        PeerId account = lock.account();
        Doubt doubt = doubts.get(account);
        boolean isOlder = node.books()
                .lastCounted(account)
                .flatMap(node.books()::lock)
                .filter(last -> lock.startSeconds() < last.startSeconds())
                .isPresent();
        if (doubt == null || !isOlder || (node.catchingUp().hasGap() && !freshness.isAgreed(account))) {
            return false;
        }
        doubt.outdated = lock.id();
        doubt.lacked = null;
        return true;
    }
}
