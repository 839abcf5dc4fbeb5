package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Word;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What each peer's ledger says, whether the peer keeps a private one or uses the {@link SharedLedger}. The answers are the same either
 * way. A returned ledger is right only about what was asked for, and only in that second.
 */
final class Ledgers {
    /** Replayed statements that are too cheap to give up sharing for. */
    private static final long FREE_REPLAYS = 200_000;

    private static final int CHECKED_PEERS_MAX = 32;

    /** Peers whose ledgers are equal on a lock: one peer, or all sharing peers from that one on. */
    record Group(PaymentPeer first, int size) {
        int sizeWithout(PaymentPeer peer) {
            boolean isMember = peer == first || (size > 1 && peer.isAlwaysOnline() && peer.number() > first.number());
            return isMember ? size - 1 : size;
        }
    }

    private final List<PaymentPeer> peers;
    private final Names names;
    private final SharedLedger shared;
    private final List<Group> singles;
    private final List<Group> grouped = new ArrayList<>();
    private List<PaymentPeer> withPrivateLedger;

    /** How many statements may be replayed before private ledgers would have been cheaper. */
    private long replayBudget = FREE_REPLAYS;

    private long settledSeconds;
    private List<Notice> notices = List.of();

    /** @param shares whether peers that are always online share a ledger */
    Ledgers(List<PaymentPeer> peers, Names names, MoneyTerms terms, boolean shares) {
        this.peers = peers;
        this.names = names;
        List<PaymentPeer> sharing =
                peers.stream().filter(peer -> shares && peer.isAlwaysOnline()).toList();
        sharing.forEach(PaymentPeer::share);
        this.withPrivateLedger = peers.stream().filter(peer -> !peer.shares()).toList();
        this.shared = new SharedLedger(peers, sharing, names, terms);
        this.singles = peers.stream().map(peer -> new Group(peer, 1)).toList();
        // The first stands alone, so that a violation can name a peer other than the provider.
        for (PaymentPeer peer : peers) {
            if (!peer.shares() || peer == sharing.get(0)) {
                grouped.add(new Group(peer, 1));
            } else if (peer == sharing.get(1)) {
                grouped.add(new Group(peer, sharing.size() - 1));
            }
        }
    }

    private int sharingPeers() {
        return peers.size() - withPrivateLedger.size();
    }

    /**
     * Sends a lock between honest peers, or a claim on it.
     *
     * @return by when it has reached everybody
     */
    long publish(MoneyLock lock, Broadcast sent, long seconds) {
        long latest = sent.latestSeconds();
        for (PaymentPeer peer : withPrivateLedger) {
            Delivery delivery = sent.to(peer);
            peer.expect(delivery);
            latest = Math.max(latest, delivery.seconds());
        }
        if (sharingPeers() > 0) {
            shared.add(lock, sent, seconds);
            replayBudget += sharingPeers();
        }
        return latest;
    }

    /** The attacker shows a lock to somebody. */
    void attacked(MoneyLock lock) {
        Stream.of(List.of(lock.provider()), lock.witnesses(), lock.meters())
                .flatMap(List::stream)
                .mapToInt(names::peer)
                .filter(peer -> peer >= 0)
                .forEach(shared::paidByAttacker);
    }

    /** Everything up to the end of a second has happened. */
    void advance(long seconds) {
        if (sharingPeers() > 0 && seconds >= settledSeconds + AwakeTimes.HOUR) {
            settledSeconds = seconds;
            shared.settle(seconds);
            if (shared.replayedStatements() > replayBudget) {
                stopSharing(seconds, "replaying the locks on which they differ cost more");
            }
        }
    }

    void stopSharing(long seconds, String reason) {
        if (sharingPeers() > 0) {
            shared.dissolve(seconds);
            withPrivateLedger = peers;
            if ((long) peers.size() * peers.size() > FREE_REPLAYS) {
                notices = List.of(Notice.warning(
                        WarningId.SLOW_ENGINE,
                        "workload.engine",
                        "peers kept private ledgers from day " + (seconds / AwakeTimes.DAY + 1) + " on, because "
                                + reason
                                + "; results are the same, but time and heap grow with the square of the peers"));
            }
        }
    }

    /** Nobody will ask about a lock again. */
    void release(MoneyLock lock) {
        shared.release(lock);
    }

    /** Lets private ledgers forget released locks. */
    void fold(Predicate<MoneyLock> isReleased, long seconds) {
        withPrivateLedger.forEach(peer -> peer.books(seconds).fold(isReleased));
    }

    /** Checks evenly spaced peers: the private ledger, and a sharing peer's replay of its own account. */
    void requireInvariants(long seconds) {
        int step = 1 + (peers.size() - 1) / CHECKED_PEERS_MAX;
        for (int peer = 0; peer < peers.size(); peer += step) {
            PaymentPeer checked = peers.get(peer);
            checked.requireInvariants();
            if (checked.shares()) {
                inspect(() ->
                        shared.account(checked, checked, true, seconds).requireInvariants("peer " + checked.number()));
            }
        }
    }

    /** Runs reads that are no part of the model, without their cost ending the sharing. */
    void inspect(Runnable reads) {
        long before = shared.replayedStatements();
        reads.run();
        replayBudget += shared.replayedStatements() - before;
    }

    /** How many locks were settled once for all sharing peers. */
    long sharedLocks() {
        return shared.finalLocks();
    }

    long replayedStatements() {
        return shared.replayedStatements();
    }

    List<Notice> notices() {
        return notices;
    }

    // ---- Reading

    /** A peer's free money in its own ledger. */
    long freeMicros(PaymentPeer peer, long seconds) {
        OptionalLong known = peer.shares() ? shared.accountOf(peer).idleMicros(seconds) : OptionalLong.empty();
        return known.orElseGet(() -> ofAccount(peer, peer, seconds).own().freeMicros(peer.id()));
    }

    /** Whether it is clear without a replay that a peer has so much, and that none of it can be disputed. */
    boolean surelyHas(PaymentPeer peer, long micros) {
        SharedAccount account = shared.accountOf(peer);
        return peer.shares() && !account.isPaidByAttacker && account.leastFreeMicros() >= micros;
    }

    /** For the balance of an honest peer's account, and its open locks. */
    Books ofAccount(PaymentPeer peer, PaymentPeer owner, long seconds) {
        return peer.shares() ? shared.account(peer, owner, false, seconds) : peer.books(seconds);
    }

    /** For whether a lock is covered, confirmed and firm, and its confirmed amounts; at its provider also whether it is backed. */
    Books ofLock(PaymentPeer peer, MoneyLock lock, long seconds) {
        SharedLock found = find(peer, lock);
        if (found == null) {
            return peer.books(seconds);
        }
        return found.isCovered || found.isFinal()
                ? shared.isolated(peer, found, seconds)
                : shared.account(peer, found.payer.owner, false, seconds);
    }

    /** As {@link #ofLock}, and for every lock that its money may come from, unless that {@link #isFinal is final}. */
    Books withSources(PaymentPeer peer, MoneyLock lock, long seconds) {
        SharedLock found = find(peer, lock);
        return found == null || found.isFinal()
                ? ofLock(peer, lock, seconds)
                : shared.account(peer, found.payer.owner, true, seconds);
    }

    Optional<Word> word(PaymentPeer peer, MoneyLock lock, long seconds) {
        SharedLock found = find(peer, lock);
        return (found == null ? peer.books(seconds) : shared.isolated(peer, found, seconds)).word(lock.id());
    }

    /** Whether the shared ledger knows that a lock is firm and paid in full at a peer. */
    boolean isFinal(PaymentPeer peer, MoneyLock lock) {
        SharedLock found = find(peer, lock);
        return found != null && found.isFinal();
    }

    /** Whether a peer reads a lock from the shared ledger. */
    boolean isShared(PaymentPeer peer, MoneyLock lock) {
        return find(peer, lock) != null;
    }

    /** Whether a lock is open in the shared ledger. */
    boolean isOpen(MoneyLock lock) {
        SharedLock found = shared.find(lock);
        return found != null && !found.isFinal();
    }

    /** All peers in order, grouped if they have confirmed a lock with the same amounts. */
    List<Group> byConfirmed(MoneyLock lock) {
        SharedLock found = shared.find(lock);
        return found != null && found.isAgreed() ? grouped : singles;
    }

    /** The same if it is also firm at all of a group. */
    List<Group> byFirm(MoneyLock lock) {
        return isOpen(lock) ? singles : byConfirmed(lock);
    }

    private @Nullable SharedLock find(PaymentPeer peer, MoneyLock lock) {
        return peer.isAlwaysOnline() ? shared.find(lock) : null;
    }
}
