package io.omerta.importer;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The balances of protocol v2 at one node. They follow from the statements that it heard, from when it heard them and was online, and from
 * its jury's findings. Inputs come in the order of the journal.
 */
final class Books {
    /**
     * What an account has without the locks that the books hold.
     *
     * @param last its last lock before those, or null
     */
    record Opening(
            PeerId account,
            @Nullable Hash last,
            long confirmedMicros,
            long firmMicros,
            boolean isEnded,
            boolean isFirmEnded,
            List<Long> confirmedDepositDays,
            List<Long> firmDepositDays) {}

    final OnlineIntervals online = new OnlineIntervals();
    final Layer confirmed = new Layer(this, false);

    /** No balance is taken from it, but it decided which locks were pruned. */
    private final Layer firm = new Layer(this, true);

    private final OldTerms terms;
    private final Map<PeerId, Account> accounts = new TreeMap<>();
    private final Map<Hash, HeardLock> locks = new LinkedHashMap<>();

    /** Locks that have come before the one that they follow, by that one. */
    private final Map<Hash, List<HeardLock>> early = new TreeMap<>();

    private long settledSeconds = Long.MIN_VALUE / 2;
    private long heardSeconds = Long.MIN_VALUE / 2;

    Books(OldTerms terms) {
        this.terms = terms;
        terms.accountsMicros().forEach((founder, micros) -> accounts.put(founder, new Account(micros)));
    }

    // ---- Inputs

    /** Whether the books would take a lock that they do not have. */
    boolean takes(Lock lock) {
        HeardLock before = locks.get(lock.before());
        Account account = accounts.get(lock.account());
        return lock.isWellFormed(terms)
                && (lock.isFirst()
                        ? account == null || account.pruned == null
                        : before == null || before.lock.account().equals(lock.account()));
    }

    /** Enters a lock that the books {@link #takes take}. However late it comes, its claims have an hour to follow. */
    HeardLock hear(Lock lock, List<PeerId> signers, long seconds) {
        HeardLock heard = new HeardLock(lock, account(lock.account()), signers, heardAt(seconds));
        var unused = account(lock.provider());
        locks.put(lock.id(), heard);
        confirmed.entered(heard, Math.max(seconds, lock.deadlineSeconds()));
        firm.entered(heard, Math.max(seconds, lock.deadlineSeconds()));
        for (HeardLock later : Objects.requireNonNullElse(early.remove(lock.id()), List.<HeardLock>of())) {
            link(heard, later);
        }
        HeardLock before = locks.get(lock.before());
        if (heard.account.beginsWith(lock)) {
            heard.account.first.add(0, heard);
            complete(heard);
        } else if (before != null) {
            link(before, heard);
            complete(heard);
        } else {
            early.computeIfAbsent(lock.before(), none -> new ArrayList<>()).add(heard);
        }
        return heard;
    }

    private static void link(HeardLock before, HeardLock next) {
        if (before.account == next.account) {
            next.before = before;
            before.next.add(0, next);
        }
    }

    /** Begins the hours of a lock if it is whole now, and of those that follow it. */
    private void complete(HeardLock first) {
        ArrayDeque<HeardLock> open = new ArrayDeque<>(List.of(first));
        for (HeardLock next = open.poll(); next != null; next = open.poll()) {
            HeardLock before = next.before;
            if (before == null || (before.isWhole() && before.lock.isFollowedValidly(next.lock, next.signers))) {
                long begun = Math.max(next.heardSeconds, next.lock.startSeconds());
                next.wholeSeconds = before == null ? begun : Math.max(begun, before.wholeSeconds);
                confirmed.becameWhole(next);
                firm.becameWhole(next);
                open.addAll(next.next);
            }
        }
    }

    void hearClaim(HeardLock lock, long totalMicros, boolean isClosing, long seconds) {
        lock.add(totalMicros, isClosing, heardAt(seconds)).ifPresent(claim -> {
            confirmed.claimed(lock, claim);
            firm.claimed(lock, claim);
        });
    }

    /** What comes in a second that is settled already is heard in the next. */
    private long heardAt(long seconds) {
        advance(seconds - 1);
        heardSeconds = Math.max(heardSeconds, Math.max(seconds, settledSeconds + 1));
        return heardSeconds;
    }

    /** Takes the jury's finding on a lock. It takes back nothing that is settled, and pays nothing that the owner has not signed. */
    void adopt(HeardLock lock, long paidMicros, long capMicros) {
        if (!lock.isWhole() || lock.rivals().anyMatch(rival -> rival.confirmed.isQuiet)) {
            return;
        }
        HeardLock.Standing own = lock.confirmed;
        long signed = lock.mostClaimedMicros(Long.MAX_VALUE);
        long paid = Math.max(own.paidMicros, Math.min(paidMicros, Math.min(signed, own.capMicros)));
        long cap = Math.min(own.capMicros, Math.max(capMicros, paid));
        if (!own.isQuiet || paid != own.paidMicros || cap != own.capMicros) {
            confirmed.adopt(lock, paid, cap);
        }
    }

    /** Begins an account anew, without the locks that it had here. */
    void open(Opening opening) {
        Account account = account(opening.account());
        Pruning.dropAll(account.first, dropped -> locks.remove(dropped.lock.id()));
        account.pruned = opening.last();
        confirmed.open(account, opening.confirmedMicros(), opening.confirmedDepositDays(), opening.isEnded());
        firm.open(account, opening.firmMicros(), opening.firmDepositDays(), opening.isEnded() || opening.isFirmEnded());
    }

    /** Changes a balance by an amount that no lock explains. */
    void correct(PeerId name, long micros, long seconds) {
        advance(seconds);
        confirmed.correct(account(name), micros);
        firm.correct(account(name), micros);
    }

    /**
     * Keeps a lock from counting until {@link #resume}: a checkpoint has pruned income from its beginning, which would cover the lock
     * together with money that was taken before that income came.
     *
     * @param layers 1 for the confirmed one, plus 2 for the firm one
     */
    void bar(HeardLock lock, long layers) {
        if ((layers & 1) != 0) {
            confirmed.bar(lock);
        }
        if ((layers & 2) != 0) {
            firm.bar(lock);
        }
    }

    void resume(long seconds) {
        advance(seconds);
        confirmed.unbar();
        firm.unbar();
    }

    /** Forgets the locks that ended over a day ago, and reports each. Balances stay as they are. */
    void prune(Consumer<Hash> pruned) {
        Pruning pruning = new Pruning(settledSeconds, dropped -> {
            locks.remove(dropped.lock.id());
            pruned.accept(dropped.lock.id());
        });
        accounts.values().forEach(pruning::prune);
    }

    /** Settles all that is due by the end of this second. */
    void advance(long seconds) {
        for (long next = nextSeconds(); next <= seconds; next = nextSeconds()) {
            settledSeconds = Math.max(settledSeconds, next);
            confirmed.settleUntil(next);
            firm.settleUntil(next);
        }
        settledSeconds = Math.max(settledSeconds, seconds);
    }

    private long nextSeconds() {
        return Math.min(confirmed.nextSeconds(), firm.nextSeconds());
    }

    // ---- Queries

    long settledSeconds() {
        return settledSeconds;
    }

    long nowSeconds() {
        return Math.max(settledSeconds, heardSeconds);
    }

    /** The founders, and all others that a lock or a finding has named. */
    Set<PeerId> accounts() {
        return Collections.unmodifiableSet(accounts.keySet());
    }

    /** An empty one, which the books do not keep, if they know nothing of the name. */
    Account lookUp(PeerId name) {
        Account account = accounts.get(name);
        return account == null ? new Account(0) : account;
    }

    Account account(PeerId name) {
        return accounts.computeIfAbsent(name, newcomer -> new Account(0));
    }

    /** What an account has after its last confirmed lock, with its deposits. */
    long confirmedMicros(PeerId name) {
        Account.Balance balance = lookUp(name).confirmed;
        return balance.freeMicros + balance.deposits * OldTerms.DEPOSIT_MICROS;
    }

    @Nullable
    HeardLock lock(Hash id) {
        return locks.get(id);
    }

    /** In the order of their arrival. */
    Collection<HeardLock> locks() {
        return Collections.unmodifiableCollection(locks.values());
    }

    /** The other locks that follow the same one as a lock, which the books need not have. */
    List<HeardLock> rivals(Lock lock) {
        Account account = lookUp(lock.account());
        HeardLock before = locks.get(lock.before());
        List<HeardLock> row = account.beginsWith(lock)
                ? account.first
                : before == null ? early.getOrDefault(lock.before(), List.of()) : before.next;
        return row.stream()
                .filter(other -> other.account == account && !other.lock.id().equals(lock.id()))
                .toList();
    }

    /** Whether a lock counts, or may still count: no lock up to it has a rival that is not settled. */
    boolean isUncontested(HeardLock lock) {
        for (HeardLock each = lock; each != null && !each.confirmed.counts; each = each.before) {
            if (!each.confirmed.isQuiet && each.rivals().findAny().isPresent()) {
                return false;
            }
        }
        return lock.isWhole();
    }

    /** An account's last whole lock; of rivals, the one that was whole first. */
    Optional<HeardLock> lastLock(PeerId name) {
        Account account = lookUp(name);
        HeardLock last = account.confirmed.last;
        for (HeardLock next = firstWhole(account.after(last)); next != null; next = firstWhole(next.next)) {
            last = next;
        }
        return Optional.ofNullable(last);
    }

    private static @Nullable HeardLock firstWhole(List<HeardLock> rivals) {
        return rivals.stream()
                .filter(HeardLock::isWhole)
                .reduce((later, earlier) -> earlier.wholeSeconds <= later.wholeSeconds ? earlier : later)
                .orElse(null);
    }
}
