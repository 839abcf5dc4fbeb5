package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.SignatureEntry;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.SignedLock;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Everything that this node has signed and must never contradict. Each signature is journalled before it leaves the node, and a repeated
 * request gets the same answer. Signatures that the node has lost are recalled from its peers.
 */
public final class OwnSignatures {

    /** Beyond the grace period: twice the age up to which {@link OldLocks} accepts a lock. */
    private static final long REMEMBERED_SECONDS = 30L * MoneyTerms.DAY;

    private final Ledger ledger;
    private final JuryAnswers answers;
    private final Journal journal;
    private final MoneyClock clock;
    private final PeerId self;
    private final RestoreGuard restore;
    private final PendingLock pending;
    private final WitnessPromises witness;
    private final OwnClaims claims;
    private final LockSessions sessions;

    public OwnSignatures(
            Ledger ledger, StatementWriter writer, JuryAnswers answers, Journal journal, MoneyClock clock) {
        this.ledger = ledger;
        this.answers = answers;
        this.journal = journal;
        this.clock = clock;
        this.self = ledger.self();
        this.restore = new RestoreGuard(ledger, answers, journal, clock);
        this.pending = new PendingLock(ledger, writer, answers, journal, clock);
        this.witness = new WitnessPromises(ledger, writer, answers, restore, journal, clock);
        this.claims = new OwnClaims(ledger, writer, restore, journal, clock);
        this.sessions = new LockSessions(journal, clock);
    }

    public RestoreGuard restore() {
        return restore;
    }

    public PendingLock pending() {
        return pending;
    }

    public WitnessPromises witness() {
        return witness;
    }

    public OwnClaims claims() {
        return claims;
    }

    public LockSessions sessions() {
        return sessions;
    }

    /** Once an hour, after the ledger was pruned. */
    public void prune() {
        restore.review();
        claims.prune();
        claims.claimUnclosed();
    }

    /** Forgets the promises and session bindings that nobody can invoke any more. */
    public void forgetOld(Supplier<Set<Hash>> rememberedSessions) {
        witness.prune(promise -> isOver(promise.previous(), promise.seconds()));
        sessions.prune(bound -> isOver(bound.lock(), bound.seconds()), rememberedSessions);
    }

    private boolean isOver(Hash lock, long sinceSeconds) {
        return clock.seconds() - sinceSeconds > ledger.books().terms().graceSeconds() + REMEMBERED_SECONDS
                && ledger.held(lock) == null
                && !ledger.books().isKnown(lock)
                && !ledger.waiting().contains(lock);
    }

    /** Whether a statement is a genuine lock of this account that starts at or after a time, and is unknown here. */
    public boolean isUnknownOwnLock(Struct statement, long sinceSeconds) {
        if (!StatementReader.isLock(statement)) {
            return false;
        }
        MoneyLock lock = ledger.reader().lock((Struct) statement.get(0));
        return lock.account().equals(self)
                && lock.startSeconds() >= sinceSeconds
                && ledger.held(lock.id()) == null
                && !ledger.waiting().contains(lock.id())
                && !pending.is(lock.id())
                && ledger.reader().signedLock(statement).isPresent();
    }

    /** Looks for forgotten locks of this account in gossip, before the ledger refuses them or lets them wait. */
    public void inspect(Statement statement) {
        if (restore.wasRestored()
                && statement.isLock()
                && statement.lock().account().equals(self)
                && ledger.held(statement.lockId()) == null
                // Only a peer's answer can put the last lock in doubt with an expired one of its second.
                && (restore.lacksOwnLock() || !pending.isPruned(statement.lock()))
                && statement.isGenuine(statement.lock())) {
            noteForgotten(statement);
        }
    }

    private void noteForgotten(Statement lock) {
        if (restore.noteLock(lock)
                && restore.wasRestored()
                && !journal.isReplaying()
                && isUnknownOwnLock(
                        lock.struct(), restore.formerMillis() / 1000 + 1 - RestoreGuard.BACKDATED_SECONDS)) {
            restore.noteTwin();
        }
    }

    /** Takes a statement that a peer says this node has signed. One that it has not signed is ignored. */
    public void recall(Struct statement) {
        if (StatementReader.isLock(statement)) {
            recallLock(statement);
        } else if (statement.shape().equals(MoneyForms.CLOSING.shape())) {
            claims.recall(statement);
        }
    }

    /** Takes a lock that this node may have signed as its owner or as a witness; true if it is a genuine lock of this account. */
    public boolean recallLock(Struct statement) {
        Held known = ledger.held(ledger.reader().id((Struct) statement.get(0)));
        if (known != null) {
            return known.lock.account().equals(self);
        }
        SignedLock signed = ledger.reader().signedLock(statement).orElse(null);
        if (signed == null) {
            return false;
        }
        witness.recall(signed);
        boolean isOwn = signed.lock().account().equals(self);
        // A backup may be from the middle of several locks of one second.
        if (isOwn && (restore.isAsking() || restore.isConfirmedByOwner() || !pending.isPruned(signed.lock()))) {
            recallOwn(signed);
        }
        return isOwn;
    }

    private void recallOwn(SignedLock own) {
        ledger.parse(ByteString.of(StatementReader.encode(own.struct()))).ifPresent(this::noteForgotten);
        if (!restore.wasRestored()) {
            if (ledger.receiveRequested(own.struct(), answers) != Outcome.NEW) {
                pending.begin(own);
            }
        } else if (clock.seconds() <= own.lock().keptUntilSeconds()) {
            // An expired lock would come without its claims, and seem to have paid nothing.
            ledger.receive(own.struct());
        }
    }

    public void replay(SignatureEntry entry) {
        if (entry instanceof SignatureEntry.Begun begun) {
            parse(begun.lock()).ifPresent(pending::replay);
        } else if (entry instanceof SignatureEntry.Witnessed witnessed) {
            witness.remember(witnessed);
        } else if (entry instanceof SignatureEntry.Kept kept) {
            parse(kept.claim()).ifPresent(claim -> claims.rememberReceipt(claim, kept.totalMicros()));
        } else if (entry instanceof SignatureEntry.Closed closed) {
            parse(closed.closing()).ifPresent(claims::rememberClosing);
        } else if (entry instanceof SignatureEntry.Bound bound) {
            sessions.remember(bound);
        } else if (entry instanceof SignatureEntry.Recalled recalled) {
            parse(recalled.statement()).ifPresent(this::recall);
        } else {
            restore.apply((SignatureEntry.Restore) entry);
        }
    }

    private Optional<Struct> parse(ByteString statement) {
        return ledger.reader().parse(statement.toByteArray());
    }

    public SignatureSnapshot snapshot() {
        return new SignatureSnapshot(this, lock -> ledger.held(lock) != null);
    }

    /** Adds all but the {@link #sessions}. */
    public void checkpoint(Checkpoint out) {
        restore.checkpoint(out);
        pending.checkpoint(out);
        witness.checkpoint(out);
        claims.checkpoint(out);
    }
}
