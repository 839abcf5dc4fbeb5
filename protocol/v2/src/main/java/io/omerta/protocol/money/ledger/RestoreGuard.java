package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.SignatureEntry;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a node may sign after it was restored from a backup or from its keys. It has forgotten some of its statements, and a second
 * statement in the place of one of them would convict it.
 *
 * <ul>
 *   <li>It signs a lock once every peer that it knows of has named the last one, or its owner has accepted the risk.
 *   <li>Unless it has recovered all its blocks and all answers, it closes no earlier lock and is no witness for a day.
 * </ul>
 */
public final class RestoreGuard {
    private static final long NEVER = Long.MIN_VALUE / 2;

    /** CLOCK_SKEW of transaction 00: a lock starts so long before it is signed. */
    public static final long BACKDATED_SECONDS = 60;

    /** With more peers than this, the owner decides. */
    private static final int PEERS_MAX = 8_192;

    /** A question is decided at the first tick after its answers are due. */
    private static final long QUESTION_SECONDS = 120;

    private static final int CLOSINGS_MAX = 4_096;

    private final Set<PeerId> silent = new TreeSet<>();
    private final Set<PeerId> answered = new TreeSet<>();

    /** Locks that peers say this node has closed, and that gossip has yet to bring. */
    private final Set<Hash> closed = new TreeSet<>();

    private long restoredSeconds = NEVER;
    private long formerMillis = NEVER;
    private long gapSeconds = NEVER;
    private boolean isAsking;
    private boolean isConfirmedByOwner;
    private boolean hasTwin;

    /** The account's last lock by the latest finding. A restart asks again. */
    private @Nullable Hash juryLast;

    private long juryChangedSeconds = NEVER;

    private final Ledger ledger;
    private final Journal journal;
    private final MoneyClock clock;
    private final PeerId self;
    private final Books books;
    private final MissingLocks missing;

    RestoreGuard(Ledger ledger, JuryAnswers answers, Journal journal, MoneyClock clock) {
        this.ledger = ledger;
        this.journal = journal;
        this.clock = clock;
        this.self = ledger.self();
        this.books = ledger.books();
        this.missing = new MissingLocks(ledger, answers, journal, clock);
    }

    /** The entries that record a restore. */
    public static List<SignatureEntry> entries(
            long seconds, long formerMillis, boolean hasGap, Collection<PeerId> met) {
        List<SignatureEntry> entries = new ArrayList<>();
        entries.add(new SignatureEntry.Restored(seconds, formerMillis));
        entries.add(
                new SignatureEntry.Asked(seconds, met.stream().limit(PEERS_MAX).toList(), false));
        if (hasGap) {
            entries.add(new SignatureEntry.Gap(seconds, null));
        }
        return entries;
    }

    // ---- State

    public boolean wasRestored() {
        return restoredSeconds != NEVER;
    }

    /** When the node was last restored; long ago if it never was. */
    public long restoredSeconds() {
        return restoredSeconds;
    }

    /** An unknown block of this identity up to this time is from before the restore; a later one is from a second node. */
    public long formerMillis() {
        return formerMillis;
    }

    /** Whether the node may sign its next lock. */
    public boolean maySign() {
        return !isAsking && !lacksOwnLock();
    }

    /** Whether the node still waits for its peers, or for its owner. */
    public boolean isAsking() {
        return isAsking;
    }

    /** The peers whose answers it waits for. */
    public List<PeerId> silent() {
        return List.copyOf(silent);
    }

    /** How many have answered while it waits. */
    public int answers() {
        return answered.size();
    }

    /** Whether it knows a lock of its own that may be later than its ledger's. The owner can override only {@link #isLastLockInDoubt}. */
    public boolean lacksOwnLock() {
        return missing.newest().isPresent();
    }

    /** Whether it waits only because of locks that may as well be earlier than its ledger's last one, as its jury says they are. */
    public boolean isLastLockInDoubt() {
        return !isAsking
                && missing.areUnordered()
                && books.lastLock(self)
                        .filter(last -> Objects.equals(last.id(), juryLast))
                        .isPresent();
    }

    /** Whether the owner has let it sign without all answers. */
    public boolean isConfirmedByOwner() {
        return isConfirmedByOwner;
    }

    /** Whether the node has paid after its restore in the place of a lock that it had forgotten. */
    public boolean hasConflict() {

        return wasRestored()
                && (books.isEnded(self)
                        || books.lastLock(self)
                                .filter(last -> books.hasRival(last.id()) || books.followsRivals(last))
                                .isPresent());
    }

    /** Whether another node has signed a lock of this account since the restore. */
    public boolean hasTwin() {
        return hasTwin;
    }

    /** The newest lock of the account that the node has learnt of. */
    public Optional<MoneyLock> lastLock() {
        return missing.newest().or(() -> books.lastLock(self));
    }

    /** All locks of the account that the node holds or was told of. Takes time in proportion to the ledger. */
    public List<MoneyLock> ownLocks() {
        Map<Hash, MoneyLock> own = new LinkedHashMap<>();
        missing.all().forEach(lock -> own.put(lock.id(), lock));
        for (Held held : ledger.held().all()) {
            if (held.lock.account().equals(self)) {
                own.put(held.lock.id(), held.lock);
            }
        }
        return List.copyOf(own.values());
    }

    boolean mayClose(MoneyLock lock) {
        return lock.startSeconds() + BACKDATED_SECONDS
                >= (closed.contains(lock.id()) ? restoredSeconds : forgottenUntilSeconds());
    }

    /** Whether a lock is from before the restore. */
    boolean precedesRestore(MoneyLock lock) {
        return lock.startSeconds() + BACKDATED_SECONDS < restoredSeconds;
    }

    /**
     * Whether the node may publish a receipt for a lock that it may have closed. A consumer's last receipt can exceed the closing, and
     * ledgers that confirm different ones never agree. A silent peer has half the remaining grace period to bring the closing. A
     * plain payment has only one receipt, so it need not wait.
     */
    boolean mayClaim(MoneyLock lock) {
        boolean mayLackClosing = isAsking || isConfirmedByOwner || closed.contains(lock.id());
        return !mayLackClosing
                || lock.rateMicros() == MoneyLock.GIFT_RATE
                || lock.graceSeconds() == 0
                || clock.seconds() >= claimDueSeconds(lock);
    }

    long claimDueSeconds(MoneyLock lock) {
        return (Math.max(lock.endSeconds(), restoredSeconds) + lock.serveUntilSeconds()) / 2;
    }

    boolean mayWitness() {
        return clock.seconds() > forgottenUntilSeconds() + MoneyTerms.DAY;
    }

    private long forgottenUntilSeconds() {
        return isAsking ? restoredSeconds : gapSeconds;
    }

    /** Whether a jury may open an account with another lock. It must not make a node forget its own: it would sign conflicting ones. */
    public boolean mayOpen(PeerId account) {
        return !account.equals(self) || lacksOwnLock();
    }

    public boolean mayOpenWith(MoneyLock lock) {
        return !lock.account().equals(self) || lacksOwnLock() && !missing.precedesLedger(lock);
    }

    // ---- Inputs

    /** Adds peers whose answers it waits for. */
    public void expect(Stream<PeerId> peers) {
        if (isAsking) {
            List<PeerId> added = peers.filter(
                            peer -> !peer.equals(self) && !silent.contains(peer) && !answered.contains(peer))
                    .distinct()
                    .limit(Math.max(0, PEERS_MAX - silent.size() - answered.size()))
                    .toList();
            if (!added.isEmpty()) {
                record(new SignatureEntry.Asked(clock.seconds(), added, false));
            }
        }
    }

    /** A peer has named the last lock of this account that it holds. */
    public void answered(PeerId peer) {
        if (silent.contains(peer)) {
            record(new SignatureEntry.Asked(clock.seconds(), List.of(peer), true));
        }
    }

    /** Stops asking if all have answered. */
    public void conclude() {
        if (isAsking && silent.isEmpty() && !answered.isEmpty() && answered.size() < PEERS_MAX) {
            record(new SignatureEntry.Released(clock.seconds(), false));
        }
    }

    /** The owner accepts that a silent peer may hold a later lock, or else that a reported one may be later. Each risk takes a call. */
    public void confirm() {
        if (isAsking) {
            noteGap();
            record(new SignatureEntry.Released(clock.seconds(), true));
        } else if (isLastLockInDoubt()) {
            missing.dismiss();
        }
    }

    /**
     * The jury has answered about an account. One juror that names a lock which the ledger lacks keeps the owner from dismissing that.
     *
     * @param found the last lock by its finding; null without one
     * @param named the last locks of all who answered
     */
    public void foundLast(PeerId account, @Nullable Hash found, Stream<Hash> named) {
        if (!account.equals(self)) {
            return;
        }
        if (named.anyMatch(missing::lacks)) {
            juryLast = null;
        } else if (found != null && clock.seconds() > juryChangedSeconds + QUESTION_SECONDS) {
            juryLast = found;
        }
    }

    /** A new juror may know a later lock, so the owner dismisses none before the next question has ended. */
    public void juryChanged() {
        juryLast = null;
        juryChangedSeconds = clock.seconds();
    }

    /** Some of what the node signed before the restore cannot be recovered. */
    public void noteGap() {
        if (gapSeconds < restoredSeconds) {
            record(new SignatureEntry.Gap(restoredSeconds, null));
        }
    }

    /** Notes a genuine lock of this account that the node does not hold; false if the ledger has merely pruned it. */
    boolean noteLock(Statement signed) {
        MoneyLock lock = signed.lock();
        missing.add(signed);
        if (missing.precedesLedger(lock) && lock.keptUntilSeconds() < clock.seconds()) {
            return false;
        }
        expect(Stream.concat(Stream.of(lock.provider()), lock.witnesses().stream()));
        return true;
    }

    void noteTwin() {
        hasTwin = true;
    }

    /** A peer has sent a closing that cannot be verified without its lock. */
    void noteClosing(Hash lock) {
        if (isAsking && closed.size() < CLOSINGS_MAX) {
            if (closed.add(lock)) {
                journal.append(new SignatureEntry.Gap(restoredSeconds, lock));
            }
        } else if (isAsking) {
            noteGap();
        }
    }

    /** Once an hour. A jury knows what expired locks have paid, so it has a day before the ledger takes them without that. */
    void review() {
        if (maySign()) {
            missing.clear();
        } else if (clock.seconds() > restoredSeconds + MoneyTerms.DAY) {
            missing.recoverAll();
        }
    }

    // ---- Journal

    private void record(SignatureEntry.Restore entry) {
        journal.append(entry);
        apply(entry);
    }

    void apply(SignatureEntry.Restore entry) {
        if (entry instanceof SignatureEntry.Restored restored) {
            restoredSeconds = restored.seconds();
            formerMillis = restored.formerMillis();
            isAsking = true;
            isConfirmedByOwner = false;
            silent.addAll(answered);
            answered.clear();
        } else if (entry instanceof SignatureEntry.Asked asked) {
            asked.peers().forEach(silent::remove);
            (asked.haveAnswered() ? answered : silent).addAll(asked.peers());
        } else if (entry instanceof SignatureEntry.Released released) {
            isAsking = false;
            isConfirmedByOwner = released.isByOwner();
            silent.clear();
            answered.clear();
        } else if (entry instanceof SignatureEntry.Gap gap) {
            if (gap.closedLock() == null) {
                gapSeconds = Math.max(gapSeconds, gap.seconds());
            } else {
                closed.add(gap.closedLock());
            }
        } else {
            ledger.parse(((SignatureEntry.Missing) entry).lock()).ifPresent(missing::add);
        }
    }

    void checkpoint(Checkpoint out) {
        missing.checkpoint(out);
        if (wasRestored()) {
            out.add(new SignatureEntry.Restored(restoredSeconds, formerMillis));
            if (isAsking) {
                out.add(new SignatureEntry.Asked(restoredSeconds, silent(), false));
                out.add(new SignatureEntry.Asked(restoredSeconds, List.copyOf(answered), true));
            } else {
                out.add(new SignatureEntry.Released(restoredSeconds, isConfirmedByOwner));
            }
        }
        closed.forEach(lock -> out.add(new SignatureEntry.Gap(restoredSeconds, lock)));
        if (gapSeconds != NEVER) {
            out.add(new SignatureEntry.Gap(gapSeconds, null));
        }
    }
}
