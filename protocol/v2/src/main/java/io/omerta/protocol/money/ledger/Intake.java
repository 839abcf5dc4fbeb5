package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.StatementRefusal;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Opening;
import io.omerta.protocol.money.journal.LedgerEntry;
import io.omerta.protocol.money.statement.SignedLock;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which statements enter the ledger. What enters is gossiped at once, and only then does its hour begin. A lock that
 * confirmed money does not cover, or that follows a conflict, waits outside, so that identities without money can flood nobody.
 */
final class Intake {
    private final WaitingStatements waiting = new WaitingStatements();

    private final PeerId self;
    private final Books books;
    private final Function<ByteString, Optional<Statement>> parser;
    private final HeldStatements held;
    private final OldLocks old;
    private final List<LedgerEvent> events;
    private final WaitingChains chains;
    private final Ancestors ancestors;

    Intake(
            PeerId self,
            Books books,
            Function<ByteString, Optional<Statement>> parser,
            HeldStatements held,
            OldLocks old,
            List<LedgerEvent> events) {
        this.self = self;
        this.books = books;
        this.parser = parser;
        this.held = held;
        this.old = old;
        this.events = events;
        this.chains = new WaitingChains(waiting, books);
        this.ancestors = new Ancestors(held);
    }

    WaitingChains waiting() {
        return chains;
    }

    Ancestors ancestors() {
        return ancestors;
    }

    /** @param answers null unless the node has asked for the statement; gossip is judged by the ledger alone */
    Outcome receive(Statement statement, long nowSeconds, @Nullable JuryAnswers answers) {
        if (!statement.isLock()) {
            return receiveClaim(statement, nowSeconds, answers);
        }
        Outcome outcome = receiveLock(statement, nowSeconds, answers);
        if (outcome == Outcome.NEW) {
            releaseSuccessors(statement.lockId(), nowSeconds);
        }
        return outcome;
    }

    private Outcome receiveLock(Statement statement, long nowSeconds, @Nullable JuryAnswers answers) {
        Hash id = statement.lockId();
        if (held.get(id) != null) {
            return Outcome.KNOWN;
        }
        MoneyLock lock = statement.lock();
        if (!waiting.known(statement).isGenuine(lock)) {
            return refuse(StatementRefusal.FALSE);
        }

        if (!lock.isWellFormed(books.terms())) {
            events.add(new LedgerEvent.Invalid(lock));
            return refuse(StatementRefusal.OUT_OF_RANGE);
        }
        if (ancestors.takes(lock, nowSeconds)) {
            holdAncestors(statement, nowSeconds);
            return Outcome.KNOWN;
        }
        if (!old.takes(lock, nowSeconds) && !isWanted(answers, lock)) {
            return refuse(StatementRefusal.TOO_OLD);
        }
        Hash before = lock.before();
        if (before != null && !books.isKnown(before)) {
            ancestors.requestLinks(lock.account());
            return await(lock, statement);
        }
        if (!books.mayFollow(lock) || !books.isSignedBy(lock, signers(statement, nowSeconds))) {
            ancestors.requestLinks(lock.account());
            return refuse(StatementRefusal.FALSE);
        }
        return place(statement, nowSeconds, answers);
    }

    /** Finds a slot for a valid lock whose predecessor is in the ledger. */
    private Outcome place(Statement statement, long nowSeconds, @Nullable JuryAnswers answers) {
        MoneyLock lock = statement.lock();
        Hash before = lock.before();
        int conflicts = books.followers(lock);
        boolean isSurplus = conflicts > 1 && (answers == null || !answers.isVouchedFor(lock.id()));
        if ((isSurplus && startedConflicts(lock, nowSeconds) > 1) || books.isEnded(lock.account())) {
            old.gossipConflicts(lock);
            return refuse(StatementRefusal.NO_PLACE);
        }
        if (isSurplus && lock.startSeconds() > nowSeconds) {
            return await(lock, statement);
        }
        boolean isUncontested = before == null || books.isUncontested(before);
        if (conflicts == 0 && !(isUncontested && isCovered(answers, lock))) {
            return await(lock, statement);
        }
        enter(statement, nowSeconds, conflicts > 0);
        return Outcome.NEW;
    }

    private boolean isWanted(@Nullable JuryAnswers answers, MoneyLock lock) {
        return answers != null && (lock.account().equals(self) || answers.isVouchedFor(lock.id()));
    }

    private boolean isCovered(@Nullable JuryAnswers answers, MoneyLock lock) {
        return books.freeWithMicros(lock, answers == null ? books.own() : answers.balances(lock.amountMicros())) >= 0;
    }

    /** A postdated lock voids nothing before it starts, so it must not keep out a lock that does. */
    private long startedConflicts(MoneyLock lock, long nowSeconds) {
        return books.rivals(lock).stream()
                .filter(other -> other.startSeconds() <= nowSeconds)
                .count();
    }

    /** After the witnesses' term, the account's second signature replaces theirs: it could sign a new lock alone anyway. */
    private List<PeerId> signers(Statement statement, long nowSeconds) {
        SignedLock signed = statement.signedLock();
        Hash before = signed.lock().before();
        if (before == null || !signed.signers().contains(signed.lock().account())) {
            return signed.signers();
        }
        return books.lock(before)
                .filter(last -> last.aloneFromSeconds() <= nowSeconds)
                .map(MoneyLock::witnesses)
                .orElse(signed.signers());
    }

    private void enter(Statement signed, long nowSeconds, boolean isConflict) {
        MoneyLock lock = signed.lock();
        waiting.remove(lock.id());
        books.hearBeforeClaims(lock, signers(signed, nowSeconds), nowSeconds);
        hold(signed, books.nowSeconds(), isConflict);
    }

    private void hold(Statement signed, long seconds, boolean isConflict) {
        // The ledger's copy shares its names with other locks.
        Held added = held.add(books.lock(signed.lockId()).orElse(signed.lock()), signed, seconds);
        old.entered(added);
        reportAccepted(signed, added, isConflict);
    }

    /** Enters the lock with which an account is opened, without those before it. */
    void enterFirst(Statement signed, long nowSeconds) {
        dropAncestor(signed.lock().id());
        enter(signed, nowSeconds, false);
        waitingAncestor(signed.lock(), nowSeconds).ifPresent(before -> holdAncestors(before, nowSeconds));
        releaseSuccessors(signed.lock().id(), nowSeconds);
    }

    /**
     * Takes a waiting lock that the jury has confirmed into the ledger, with those before it, although their money is not confirmed here
     * yet. Their hours then run side by side instead of one after the other; each is still confirmed only once it is covered.
     *
     * @return false if the chain has a gap or a conflict, or the lock has no grace period in which to confirm its claims
     */
    boolean admitChain(Hash last, long nowSeconds) {
        for (Statement signed : chains.chainTo(last)) {
            MoneyLock lock = signed.lock();
            if (books.isKnown(lock.id())) {
                continue;
            }
            if (lock.graceSeconds() == 0
                    || books.isFollowed(lock)
                    || !books.mayFollow(lock)
                    || !books.isSignedBy(lock, signers(signed, nowSeconds))
                    || (lock.before() != null && !books.isUncontested(lock.before()))) {
                return false;
            }
            enter(signed, nowSeconds, false);
            releaseSuccessors(lock.id(), nowSeconds);
        }
        return books.isKnown(last);
    }

    /** Holds an ancestor with its claims, and those before it that wait. */
    private void holdAncestors(Statement newest, long nowSeconds) {
        Statement next = newest;
        while (next != null) {
            MoneyLock lock = holdAncestor(next, nowSeconds);
            waiting.remove(lock.id());
            releaseClaims(lock.id(), nowSeconds);
            next = waitingAncestor(lock, nowSeconds).orElse(null);
        }
    }

    private Optional<Statement> waitingAncestor(MoneyLock after, long nowSeconds) {
        return Optional.ofNullable(after.before())
                .flatMap(waiting::lock)
                .filter(before -> ancestors.takes(before.lock(), nowSeconds));
    }

    /** Holds a verified lock for gossip only. */
    private MoneyLock holdAncestor(Statement statement, long seconds) {
        MoneyLock lock = statement.lock();
        if (held.get(lock.id()) == null) {
            Held added = held.add(lock, statement, seconds);
            ancestors.add(added);
            if (seconds > added.gossipedUntilSeconds) {
                held.retire(added);
            }
            reportAncestor(statement, seconds, added);
        }
        return lock;
    }

    /** An account may be opened again with a lock that an earlier opening has put out of the ledger. */
    private void dropAncestor(Hash id) {
        Held lock = held.get(id);
        if (lock != null && lock.isAncestor) {
            ancestors.remove(lock);
        }
    }

    /** Enters a statement from the journal, which was verified when it arrived. */
    void replay(Statement statement, long seconds) {
        if (statement.isLock()) {
            MoneyLock lock = statement.lock();
            boolean isConflict = books.isFollowed(lock);
            dropAncestor(lock.id());
            if (held.get(lock.id()) == null && books.hearBeforeClaims(lock, signers(statement, seconds), seconds)) {
                hold(statement, seconds, isConflict);
            }
        } else {
            Held on = held.get(statement.lockId());
            if (on != null) {
                add(statement, on, seconds);
            }
        }
    }

    void replayAncestor(Statement statement, long seconds) {
        if (statement.isLock()) {
            holdAncestor(statement, seconds);
        } else {
            replay(statement, seconds);
        }
    }

    /** A waiting lock stays out of comparisons: such locks cost nothing, and thousands of them would hide the one difference that matters. */
    private Outcome await(MoneyLock lock, Statement statement) {
        if (!waiting.has(lock.id())) {
            waiting.add(lock.id(), statement);
            events.add(new LedgerEvent.Waiting(lock));
        }
        return Outcome.WAITS;
    }

    /** Offers what waited for a new lock, and for each lock that enters because of it. */
    private void releaseSuccessors(Hash first, long nowSeconds) {
        ArrayDeque<Hash> entered = new ArrayDeque<>(List.of(first));
        for (Hash lock = entered.poll(); lock != null; lock = entered.poll()) {
            releaseClaims(lock, nowSeconds);
            for (Statement next : waiting.after(lock)) {
                if (receiveLock(next, nowSeconds, null) == Outcome.NEW) {
                    entered.add(next.lockId());
                }
            }
        }
    }

    private void releaseClaims(Hash lock, long nowSeconds) {
        for (ByteString bytes : waiting.takeClaims(lock)) {
            parser.apply(bytes).ifPresent(claim -> receiveClaim(claim, nowSeconds, null));
        }
    }

    /** Offers all waiting locks again. */
    void retry(long nowSeconds) {
        for (Statement lock : waiting.locks()) {
            Hash id = lock.lockId();
            if (receive(lock, nowSeconds, null) == Outcome.REFUSED) {
                waiting.remove(id);
            }
        }
    }

    private Outcome receiveClaim(Statement statement, long nowSeconds, @Nullable JuryAnswers answers) {
        Hash id = statement.lockId();
        Held on = held.get(id);
        if (on == null) {
            waiting.addClaim(id, statement.bytes());
            return Outcome.WAITS;
        }
        if (nowSeconds > on.gossipedUntilSeconds && !isWanted(answers, on.lock)) {
            return refuse(StatementRefusal.TOO_OLD);
        }
        Optional<Claim> claimed = StatementReader.claim(statement.struct());
        if (claimed.isPresent() && !on.hasPlaceFor(claimed.get())) {
            return Outcome.KNOWN;
        }
        if (!statement.isGenuine(on.lock)) {
            return refuse(StatementRefusal.FALSE);
        }
        Claim claim = statement.claim(on.lock);
        if (!on.hasPlaceFor(claim)) {
            return Outcome.KNOWN;
        }
        add(statement, on, nowSeconds);
        return Outcome.NEW;
    }

    private void add(Statement statement, Held on, long seconds) {
        if (on.isAncestor) {
            held.add(on, statement, seconds);
            ancestors.noteClaims(on);
            reportAncestor(statement, seconds, on);
            return;
        }
        Claim claim = statement.claim(on.lock);
        boolean isConflict = claim.isLast() && on.isClosed();
        books.hear(claim, seconds);
        held.add(on, statement, books.nowSeconds());
        reportAccepted(statement, on, isConflict);
    }

    private void reportAccepted(Statement statement, Held on, boolean isConflict) {
        LedgerEntry entry =
                new LedgerEntry.Received(books.nowSeconds(), statement.bytes(), LedgerEntry.Backing.UNSETTLED);
        events.add(new LedgerEvent.Accepted(
                LedgerEvent.Addition.latest(statement, on), entry, isConflict ? proof(statement, on) : List.of()));
    }

    private List<ByteString> proof(Statement statement, Held on) {
        Stream<ByteString> others = statement.isLock()
                ? old.conflicts(on.lock).stream().map(Held::bytes)
                : on.claims().stream().filter(Held.Shown::isLast).map(Held.Shown::bytes);
        return Stream.concat(Stream.of(on.bytes()), others).toList();
    }

    private void reportAncestor(Statement statement, long seconds, Held on) {
        events.add(new LedgerEvent.AncestorHeld(
                LedgerEvent.Addition.latest(statement, on),
                new LedgerEntry.Ancestor(seconds, statement.bytes()),
                !on.isRetired));
    }

    private Outcome refuse(StatementRefusal reason) {
        events.add(new LedgerEvent.Refused(reason));
        return Outcome.REFUSED;
    }

    /** Begins an account anew, and keeps the statements of its locks for gossip only. */
    void open(Opening opening) {
        books.open(opening);
        ancestors.open(opening.name(), opening.last());
    }
}
