package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.SignatureEntry;
import io.omerta.protocol.money.statement.SignedLock;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The lock that this node has signed and its witnesses have not. It cannot be withdrawn: they could turn it into a conflict. */
public final class PendingLock {
    /** The node signs alone this long after its witnesses' term, when that has ended by every clock. */
    public static final long CLOCK_MARGIN_SECONDS = 60;

    private @Nullable SignedLock begun;

    private final Ledger ledger;
    private final StatementWriter writer;
    private final JuryAnswers answers;
    private final Journal journal;
    private final MoneyClock clock;
    private final Books books;

    PendingLock(Ledger ledger, StatementWriter writer, JuryAnswers answers, Journal journal, MoneyClock clock) {
        this.ledger = ledger;
        this.writer = writer;
        this.answers = answers;
        this.journal = journal;
        this.clock = clock;
        this.books = ledger.books();
    }

    /** Records a lock before its witnesses see it; false if it conflicts with one that the node has signed. */
    public boolean begin(SignedLock signed) {
        SignedLock known = current();
        if (known != null) {
            return known.lock().id().equals(signed.lock().id());
        }
        if (books.isFollowed(signed.lock())) {
            return false;
        }
        begun = signed;
        journal.append(entry(signed));
        return true;
    }

    /** The pending lock, or null. One that is no longer pending is forgotten. */
    public @Nullable SignedLock current() {
        if (begun != null && !isPending(begun.lock())) {
            begun = null;
        }
        return begun;
    }

    /** Like {@link #current}, but changes nothing. */
    public Optional<MoneyLock> peek() {
        return Optional.ofNullable(begun).map(SignedLock::lock).filter(this::isPending);
    }

    /** The lock that appointed the witnesses of the pending one. */
    public Optional<MoneyLock> previous() {
        return peek().map(MoneyLock::before).flatMap(books::lock);
    }

    boolean is(Hash lock) {
        return begun != null && begun.lock().id().equals(lock);
    }

    private boolean isPending(MoneyLock own) {
        return !books.isKnown(own.id()) && ledger.held(own.id()) == null && !isObsolete(own);
    }

    /** Replaced, or too old to reach anybody. A lock that follows unknown ones stays: the node has signed more than it remembers. */
    private boolean isObsolete(MoneyLock own) {
        boolean isNext = own.before() == null || books.isKnown(own.before());
        return books.isFollowed(own)
                || isPruned(own)
                || (isNext && !OldLocks.mayStillBeConfirmed(own, clock.seconds()));
    }

    /** Whether the ledger lacks a lock of this account only because it has expired and a later one is there. */
    boolean isPruned(MoneyLock own) {
        return books.lastLock(own.account())
                .filter(last -> own.startSeconds() <= last.startSeconds()
                        && !Objects.equals(last.id(), own.before())
                        && own.keptUntilSeconds() < clock.seconds())
                .isPresent();
    }

    /** Signs the pending lock in place of its witnesses, once their term is over. */
    public void completeAlone() {
        SignedLock own = current();
        if (own != null
                && previous()
                        .filter(last -> last.aloneFromSeconds() + CLOCK_MARGIN_SECONDS <= clock.seconds())
                        .isPresent()) {
            Struct signature = writer.witnessed(own.lock().id());
            ledger.receiveRequested(writer.signed((Struct) own.struct().get(0), List.of(signature)), answers);
        }
    }

    public boolean isCompletedAlone(MoneyLock own) {
        Held held = ledger.held(own.id());
        return held != null
                && ledger.reader()
                        .parse(held.statement())
                        .filter(signed -> StatementReader.signers(signed).equals(List.of(own.account())))
                        .isPresent();
    }

    void replay(Struct lock) {
        begun = ledger.reader().verifiedLock(lock);
    }

    void checkpoint(Checkpoint out) {
        SignedLock own = current();
        if (own != null) {
            out.add(entry(own));
        }
    }

    private SignatureEntry entry(SignedLock own) {
        return new SignatureEntry.Begun(clock.seconds(), ByteString.of(StatementReader.encode(own.struct())));
    }
}
