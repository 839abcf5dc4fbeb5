package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Opening;
import io.omerta.protocol.money.books.Word;
import io.omerta.protocol.money.journal.BalanceChange;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.LedgerEntry;
import io.omerta.protocol.money.journal.LedgerEntry.Backing;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementStorage;
import io.omerta.protocol.money.statement.StatementTable;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The statements that a node holds and the balances that follow from them. {@link Intake} decides what enters, and {@link Books} what
 * is confirmed.
 *
 * <p>The ledger calls no other part. After a command that can add statements, its owner collects the results with {@link #takeEvents}.
 */
public final class Ledger implements LedgerView {
    private final Absences absences = new Absences();
    private final PrunedLocks pruned = new PrunedLocks();
    private final List<LedgerEvent> events = new ArrayList<>();

    private final Journal journal;
    private final MoneyClock clock;
    private final PeerId self;
    private final Books books;
    private final StatementReader reader;
    private final StatementTable table;
    private final HeldStatements held;
    private final Intake intake;
    private final Expiry expiry;
    private final Corrections corrections;
    private final CarryOver carryOver;

    public Ledger(
            NodeIdentity identity,
            MoneyTerms terms,
            StatementStorage storage,
            CarriedBalances carried,
            Journal journal,
            MoneyClock clock) {
        this.journal = journal;
        this.clock = clock;
        this.self = identity.peerId();
        this.books = storage.isShared() ? Books.ofSharedLocks(terms) : new Books(terms);
        this.reader = new StatementReader(identity.hasher(), identity.verifier());
        this.table = storage.table();
        this.held = new HeldStatements(identity.hasher(), storage.newStore());
        this.intake = new Intake(self, books, this::parse, held, new OldLocks(self, books, held, absences), events);
        this.expiry = new Expiry(books, held, intake.ancestors());
        this.corrections = new Corrections(books, held);
        this.carryOver = new CarryOver(carried, corrections, journal);
    }

    // ---- Queries

    @Override
    public PeerId self() {
        return self;
    }

    @Override
    public Books books() {
        return books;
    }

    @Override
    public StatementReader reader() {
        return reader;
    }

    @Override
    public HeldStatements held() {
        return held;
    }

    @Override
    public WaitingChains waiting() {
        return intake.waiting();
    }

    @Override
    public Absences absences() {
        return absences;
    }

    @Override
    public Optional<Statement> parse(ByteString bytes) {
        return table.parse(bytes, reader);
    }

    /** Whether a lock is known to come before the one with which its account was opened. */
    public boolean precedesOpening(PeerId account, Hash lock) {
        return intake.ancestors().precedesOpening(account, lock);
    }

    /** Whether a claim has arrived since then on an ancestor that an account pays or is paid by. It changes no balance here. */
    public boolean hasClaimOnAncestor(PeerId account, long sinceSeconds) {
        return intake.ancestors().isClaimedSince(account, sinceSeconds);
    }

    /** Whether this ledger has pruned a lock after it confirmed a successor. It remembers only the {@link PrunedLocks latest} ones. */
    public boolean hasPruned(Hash lock) {
        return pruned.contains(lock);
    }

    /** Remembers locks that the ledger never had, as if it had pruned them. */
    void notePruned(List<Hash> locks) {
        locks.forEach(pruned::add);
        journal.append(new LedgerEntry.Pruned(clock.seconds(), locks));
    }

    // ---- Statements

    /** Offers a statement from gossip. */
    public Outcome receive(Statement statement) {
        return intake.receive(statement, clock.seconds(), null);
    }

    /** Offers a statement from a session. */
    public Outcome receive(Struct statement) {
        return receive(table.of(statement, reader));
    }

    /** Offers a statement that the node has asked for. It has no age limit if it is the node's own or vouched for. */
    public Outcome receiveRequested(Struct statement, JuryAnswers answers) {
        return intake.receive(table.of(statement, reader), clock.seconds(), answers);
    }

    void recover(Statement ownLock, JuryAnswers answers) {
        if (receiveRequested(ownLock.struct(), answers) == Outcome.NEW) {
            events.add(new LedgerEvent.Recovered(ownLock.lock()));
        }
    }

    /** Offers the waiting locks again: their money may have been confirmed since. */
    public void retryWaiting() {
        intake.retry(clock.seconds());
    }

    /** The events since the last call, in order. */
    public List<LedgerEvent> takeEvents() {
        if (events.isEmpty()) {
            return List.of();
        }
        List<LedgerEvent> taken = List.copyOf(events);
        events.clear();
        return taken;
    }

    /** The ancestors to request from neighbours now. */
    public List<Hash> takeRequests() {
        return intake.ancestors().takeRequests();
    }

    /** The ancestors that are past their deadline, and that no call since the start has returned. */
    public List<Held> takeEndedAncestors() {
        return intake.ancestors().takeEnded(clock.seconds());
    }

    // ---- Findings of the jury

    /** Starts an account anew. Its locks become ancestors. */
    public void open(Opening opening) {
        journal.append(new LedgerEntry.Opened(clock.seconds(), opening));
        intake.open(opening);
    }

    /** Enters the verified lock that follows an opening. */
    public void enterFirst(Statement lock) {
        intake.enterFirst(lock, clock.seconds());
    }

    /** Enters a waiting lock and those before it without waiting for their money; false if that is not possible. */
    public boolean admitChain(Hash last) {
        return intake.admitChain(last, clock.seconds());
    }

    /** Journals what {@link Books#adopt} has taken for a lock. */
    public void recordFinding(Hash id) {
        Held lock = held.get(id);
        Word word = books.word(id).orElse(null);
        if (lock != null && word != null) {
            LedgerEntry.Adopted entry = new LedgerEntry.Adopted(books.nowSeconds(), id, word);
            lock.adopt(entry);
            journal.append(entry);
        }
    }

    public void correct(BalanceChange change) {
        journal.append(change);
        corrections.apply(change);
    }

    // ---- Time

    /** Confirms what is due. */
    public void advance() {
        books.advance(clock.seconds());
    }

    public void onlineFrom(long seconds, long absentSeconds) {
        books.awakeFrom(seconds);
        absences.add(absentSeconds);
    }

    public void offlineFrom(long seconds) {
        books.asleepFrom(seconds);
    }

    /** Adds the balances of protocol v1 if their time has come. */
    public void carryOver() {
        carryOver.applyIfDue(clock.seconds());
    }

    /** Forgets expired locks; balances stay. Once an hour is enough. */
    public void prune() {
        int locks = books.lockCount();
        pruneBooks();
        if (books.lockCount() < locks) {
            journal.append(new LedgerEntry.Resumed(clock.seconds(), true));
        }
        corrections.prune();
    }

    private void pruneBooks() {
        books.foldAndReport(lock -> pruned.add(lock.id()));
    }

    /** Stops gossiping expired locks, and drops the statements of those that were pruned. */
    public void expire(boolean wasPruned) {
        expiry.tick(clock.seconds(), wasPruned);
    }

    // ---- Journal

    public void replay(LedgerEntry entry) {
        long seconds = entry.seconds();
        if (entry instanceof LedgerEntry.Received received) {
            parse(received.statement()).ifPresent(statement -> {
                intake.replay(statement, seconds);
                if (received.backing() != Backing.UNSETTLED) {
                    books.back(statement.lockId(), received.backing() == Backing.FIRM);
                }
            });
        } else if (entry instanceof LedgerEntry.Ancestor ancestor) {
            parse(ancestor.statement()).ifPresent(statement -> intake.replayAncestor(statement, seconds));
        } else if (entry instanceof LedgerEntry.NewestAncestor newest) {
            intake.ancestors().replay(newest);
        } else if (entry instanceof LedgerEntry.Opened opened) {
            if (seconds > 0) {
                books.advance(seconds);
            }
            intake.open(opened.opening());
        } else if (entry instanceof LedgerEntry.Adopted adopted) {
            replayFinding(adopted);
        } else if (entry instanceof LedgerEntry.Uncovered uncovered) {
            books.bar(uncovered.lock(), uncovered.layers());
        } else if (entry instanceof LedgerEntry.Resumed resumed) {
            books.resume(seconds);
            if (resumed.wasPruned()) {
                // Otherwise a replay would need memory for every lock since the last checkpoint.
                pruneBooks();
                expiry.tick(seconds, true);
            }
        } else if (entry instanceof LedgerEntry.Pruned old) {
            old.locks().forEach(pruned::add);
        } else if (entry instanceof LedgerEntry.Carried carried) {
            carryOver.apply(carried);
        } else {
            carryOver.replay((LedgerEntry.WasCarried) entry);
        }
    }

    private void replayFinding(LedgerEntry.Adopted entry) {
        books.advance(entry.seconds() - 1);
        Held lock = held.get(entry.lock());
        if (lock != null) {
            lock.adopt(entry);
            books.adopt(entry.lock(), entry.word());
        }
    }

    public void checkpoint(Checkpoint out) {
        books.openings().forEach(out::addOpening);
        boolean isAnyUncovered = false;
        for (Held lock : held.all()) {
            Hash id = lock.lock.id();
            long seconds = lock.receivedSeconds;
            if (books.isKnown(id)) {
                Backing backing = books.isBacked(id)
                        .map(isFirm -> isFirm ? Backing.FIRM : Backing.LOOSE)
                        .orElse(Backing.UNSETTLED);
                out.addHistory(seconds, () -> new LedgerEntry.Received(seconds, lock.bytes(), backing));
                if (books.uncovered(id) != 0) {
                    isAnyUncovered = true;
                    out.addHistory(new LedgerEntry.Uncovered(seconds, id, books.uncovered(id)));
                }
                checkpointClaims(lock, false, out);
                lock.adopted().forEach(out::addHistory);
            } else if (lock.isAncestor) {
                out.addHistory(seconds, () -> new LedgerEntry.Ancestor(seconds, lock.bytes()));
                checkpointClaims(lock, true, out);
            }
        }
        intake.ancestors().checkpoint(out);
        corrections.checkpoint(out);
        pruned.checkpoint(out, clock.seconds());

        if (isAnyUncovered) {
            out.endWith(new LedgerEntry.Resumed(books.settledSeconds(), false));
        }
    }

    /** Adds how much of protocol v1's balances the openings include. */
    public void checkpointCarryOver(Checkpoint out) {
        carryOver.checkpoint(out, clock.seconds());
    }

    private static void checkpointClaims(Held lock, boolean isAncestor, Checkpoint out) {
        for (int i = 0; i < lock.claimCount(); i++) {
            int index = i;
            long seconds = Math.max(lock.receivedSeconds, lock.claim(i).receivedSeconds());
            out.addHistory(
                    seconds,
                    () -> isAncestor
                            ? new LedgerEntry.Ancestor(
                                    seconds, lock.claim(index).bytes())
                            : new LedgerEntry.Received(
                                    seconds, lock.claim(index).bytes(), Backing.UNSETTLED));
        }
    }
}
