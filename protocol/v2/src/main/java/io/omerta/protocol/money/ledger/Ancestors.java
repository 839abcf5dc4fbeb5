package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.LedgerEntry;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Locks from before the one with which an account was opened here, and the claims on them. Their effect is in the balances that the
 * jury has reported, so they stay outside the ledger. They are held because others still gossip them: every comparison would otherwise
 * send them again, for the whole grace period.
 */
final class Ancestors {
    private static final int LOCKS_MAX = 65_536;

    /** As many as fit into one gossip message. */
    private static final int REQUESTS_MAX = 1_024;

    /** What is known of the past of one opened account. */
    private static final class Chain {
        /** The lock before the opening. */
        @Nullable
        Hash newest;

        /** Locks that the opening or an ancestor follows, and that are not held. */
        final Set<Hash> missing = new TreeSet<>();

        /** Those that neighbours were asked for. */
        final Set<Hash> requested = new TreeSet<>();
    }

    private final HeldStatements held;
    private final Map<PeerId, Chain> chains = new TreeMap<>();
    private final Set<Hash> requests = new TreeSet<>();

    /** By payer and provider, when the latest claim on one of their ancestors arrived. */
    private final Map<PeerId, Long> claimedSeconds = new TreeMap<>();

    private final PriorityQueue<Held> byDeadline =
            new PriorityQueue<>(Comparator.comparingLong(lock -> lock.lock.deadlineSeconds()));

    private int count;

    Ancestors(HeldStatements held) {
        this.held = held;
    }

    /** An account begins anew after a lock: all of its locks that are held leave the ledger. */
    void open(PeerId account, @Nullable Hash last) {
        for (Held lock : held.all()) {
            if (lock.lock.account().equals(account) && !lock.isAncestor) {
                add(lock);
            }
        }
        if (last != null) {
            chain(account).newest = last;
            seek(account, last);
        }
    }

    /** Whether a lock is one to hold. An expired one is of use only as a link to earlier locks with a longer grace period. */
    boolean takes(MoneyLock lock, long nowSeconds) {
        Chain chain = chains.get(lock.account());
        return chain != null
                && count < LOCKS_MAX
                && (nowSeconds <= lock.keptUntilSeconds() ? chain.missing : chain.requested).contains(lock.id());
    }

    boolean isEmpty() {
        return count == 0;
    }

    void add(Held lock) {
        lock.isAncestor = true;
        count++;
        byDeadline.add(lock);
        found(lock.lock.account(), lock.lock.id());
        seek(lock.lock.account(), lock.lock.before());
        noteClaims(lock);
    }

    /** A lock has become an ancestor, or has a new claim. */
    void noteClaims(Held lock) {
        withLatestClaim(lock, (party, seconds) -> claimedSeconds.merge(party, seconds, Math::max));
    }

    boolean isClaimedSince(PeerId party, long seconds) {
        return claimedSeconds.getOrDefault(party, Long.MIN_VALUE) >= seconds;
    }

    private static void withLatestClaim(Held lock, BiConsumer<PeerId, Long> action) {
        if (lock.claimCount() > 0) {
            long seconds = lock.claim(lock.claimCount() - 1).receivedSeconds();
            action.accept(lock.lock.account(), seconds);
            action.accept(lock.lock.provider(), seconds);
        }
    }

    void remove(Held lock) {
        count--;
        withLatestClaim(lock, claimedSeconds::remove);
        held.remove(lock);
        found(lock.lock.account(), lock.lock.before());
    }

    /** Whether the ledger's chain of an account is known to follow this lock. */
    boolean precedesOpening(PeerId account, Hash id) {
        Chain chain = chains.get(account);
        Hash next = chain == null ? null : chain.newest;
        while (next != null && !next.equals(id)) {
            Held lock = held.get(next);
            next = lock == null ? null : lock.lock.before();
        }
        return next != null;
    }

    /** A lock of an account fits nowhere. It may be an ancestor behind a link that is no longer gossiped. */
    void requestLinks(PeerId account) {
        Chain chain = chains.get(account);
        if (chain != null) {
            chain.requested.addAll(chain.missing);
            requests.addAll(chain.missing);
        }
    }

    /** The ancestors whose deadline has passed, each of them once. */
    List<Held> takeEnded(long nowSeconds) {
        List<Held> ended = new ArrayList<>();
        while (!byDeadline.isEmpty() && byDeadline.element().lock.deadlineSeconds() <= nowSeconds) {
            ended.add(byDeadline.remove());
        }
        ended.removeIf(Held::isReleased);
        return ended;
    }

    /** The locks to ask neighbours for now. */
    List<Hash> takeRequests() {
        if (requests.isEmpty()) {
            return List.of();
        }
        List<Hash> taken = requests.stream().limit(REQUESTS_MAX).toList();
        taken.forEach(requests::remove);
        return taken;
    }

    /** Whether an expired ancestor links to an earlier one, or may still turn out to. */
    boolean isLink(Held lock, long nowSeconds) {
        Hash before = lock.lock.before();
        return before != null && (held.get(before) != null || nowSeconds - lock.receivedSeconds < MoneyTerms.DAY);
    }

    void replay(LedgerEntry.NewestAncestor entry) {
        chain(entry.account()).newest = entry.lock();
    }

    void checkpoint(Checkpoint out) {
        chains.forEach((account, chain) -> {
            Held newest = chain.newest == null ? null : held.get(chain.newest);
            if (newest != null && newest.isAncestor) {
                out.add(new LedgerEntry.NewestAncestor(newest.receivedSeconds, account, newest.lock.id()));
            }
        });
    }

    private void seek(PeerId account, @Nullable Hash id) {
        if (id != null && held.get(id) == null) {
            chain(account).missing.add(id);
        }
    }

    private void found(PeerId account, @Nullable Hash id) {
        if (id != null) {
            chain(account).missing.remove(id);
            chain(account).requested.remove(id);
            requests.remove(id);
        }
    }

    private Chain chain(PeerId account) {
        return chains.computeIfAbsent(account, first -> new Chain());
    }
}
