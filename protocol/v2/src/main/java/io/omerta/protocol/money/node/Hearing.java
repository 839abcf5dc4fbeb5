package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Books;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Opening;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.ledger.StatementRefusal;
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

/**
 * Decides which statements the books hear. What is heard is passed on at once, and only then its hour begins: a lock that is not
 * covered by money that counts here, or whose line is contested, waits outside, so that names without money cannot flood anybody.
 */
final class Hearing {
    /** What became of a statement. */
    enum Result {
        NEW,
        KNOWN,
        /** It may count later, and is looked at again then. */
        WAITS,
        REFUSED
    }

    /** Told what is new. */
    interface Listener {
        /** @param contradicts whether it and another one prove somebody a liar */
        void heard(Statement statement, Held held, boolean contradicts);

        /** A statement is held for gossip only. */
        void heardOfAncestor(Statement statement, Held held);

        void refused(StatementRefusal reason);

        /** A genuine lock is refused because the terms do not allow it. */
        void invalid(MoneyLock lock);

        /** A lock begins to wait for one before it, or for money. */
        void waits(MoneyLock lock);
    }

    /** How a statement has come. */
    interface Context {
        /** Whether this peer wants a lock, and claims on it, however old they are. */
        boolean isWanted(MoneyLock lock);

        /** Whether others whom this peer believes vouch for a lock. */
        boolean isVouchedFor(Hash lock);

        /** By what it is decided whether there is money behind a lock. */
        Settled counted(MoneyLock lock);
    }

    /** Passed on by a neighbour. */
    private final Context gossip = new Context() {
        @Override
        public boolean isWanted(MoneyLock lock) {
            return false;
        }

        @Override
        public boolean isVouchedFor(Hash lock) {
            return false;
        }

        @Override
        public Settled counted(MoneyLock lock) {
            return books.own();
        }
    };

    private final Books books;
    private final Function<ByteString, Optional<Statement>> parser;
    private final HeldStatements held;
    private final OldLocks old;
    private final Ancestors ancestors;
    private final WaitingLines lines;
    private final Listener listener;
    private final WaitingStatements waiting = new WaitingStatements();

    Hearing(
            Books books,
            Function<ByteString, Optional<Statement>> parser,
            HeldStatements held,
            OldLocks old,
            Listener listener) {
        this.books = books;
        this.parser = parser;
        this.held = held;
        this.old = old;
        this.lines = new WaitingLines(waiting, books);
        this.ancestors = new Ancestors(held);
        this.listener = listener;
    }

    /** How many statements wait outside the books. */
    int waiting() {
        return waiting.size();
    }

    List<Statement> waitingLocks() {
        return List.copyOf(waiting.locks());
    }

    WaitingLines lines() {
        return lines;
    }

    Ancestors ancestors() {
        return ancestors;
    }

    boolean isWaiting(Hash lock) {
        return waiting.has(lock);
    }

    Result hear(Statement statement, long nowSeconds) {
        return hear(statement, nowSeconds, gossip);
    }

    Result hear(Statement statement, long nowSeconds, Context asked) {
        if (!statement.isLock()) {
            return hearClaim(statement, nowSeconds, asked);
        }
        Result result = hearLock(statement, nowSeconds, asked);
        if (result == Result.NEW) {
            hearFollowing(statement.lockId(), nowSeconds);
        }
        return result;
    }

    private Result hearLock(Statement statement, long nowSeconds, Context asked) {
        Hash id = statement.lockId();
        if (held.get(id) != null) {
            return Result.KNOWN;
        }
        MoneyLock lock = statement.lock();
        if (!waiting.known(statement).isGenuine(lock)) {
            return refuse(StatementRefusal.FALSE);
        }

        if (!lock.isWellFormed(books.terms())) {
            listener.invalid(lock);
            return refuse(StatementRefusal.OUT_OF_RANGE);
        }
        if (ancestors.takes(lock, nowSeconds)) {
            holdAncestors(statement, nowSeconds);
            return Result.KNOWN;
        }
        if (!old.takes(lock, nowSeconds) && !asked.isWanted(lock)) {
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
        int rivals = books.followers(lock);
        boolean isSurplus = rivals > 1 && !asked.isVouchedFor(id);
        if ((isSurplus && startedRivals(lock, nowSeconds) > 1) || books.isEnded(lock.account())) {
            old.passOnRivals(lock);
            return refuse(StatementRefusal.NO_PLACE);
        }
        if (isSurplus && lock.startSeconds() > nowSeconds) {
            return await(lock, statement);
        }
        boolean mayCount = before == null || books.isUncontested(before);
        if (rivals == 0 && !(mayCount && books.freeWithMicros(lock, asked.counted(lock)) >= 0)) {
            return await(lock, statement);
        }
        enter(statement, nowSeconds, rivals > 0);
        return Result.NEW;
    }

    /** A postdated lock voids nothing before it starts, so it must not keep out a lock that does. */
    private long startedRivals(MoneyLock lock, long nowSeconds) {
        return books.rivals(lock).stream()
                .filter(rival -> rival.startSeconds() <= nowSeconds)
                .count();
    }

    /** Once their office is over, an account's second signature stands for those of the witnesses: it could sign a new lock alone. */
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

    private void enter(Statement signed, long nowSeconds, boolean isRival) {
        MoneyLock lock = signed.lock();
        waiting.remove(lock.id());
        books.hearBeforeClaims(lock, signers(signed, nowSeconds), nowSeconds);
        hold(signed, books.nowSeconds(), isRival);
    }

    private void hold(Statement signed, long seconds, boolean isRival) {
        // The ledger's copy shares its names with other locks.
        Held added = held.add(books.lock(signed.lockId()).orElse(signed.lock()), signed, seconds);
        old.entered(added);
        listener.heard(signed, added, isRival);
    }

    /** Hears the lock with which an account begins anew, without those before it. */
    void begin(Statement signed, long nowSeconds) {
        dropAncestor(signed.lock().id());
        enter(signed, nowSeconds, false);
        waitingAncestor(signed.lock(), nowSeconds).ifPresent(before -> holdAncestors(before, nowSeconds));
        hearFollowing(signed.lock().id(), nowSeconds);
    }

    /**
     * Takes a waiting lock that the jury has confirmed into the ledger, with those before it, although their money is not confirmed here
     * yet. Their hours then run side by side instead of one after the other; each is still confirmed only once it is covered.
     *
     * @return false if the line has a gap or a conflict, or the lock has no grace period in which to confirm its claims
     */
    boolean admitLine(Hash last, long nowSeconds) {
        for (Statement signed : lines.waitingLine(last)) {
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
            hearFollowing(lock.id(), nowSeconds);
        }
        return books.isKnown(last);
    }

    /** Holds an ancestor with its claims, and those before it that wait. */
    private void holdAncestors(Statement newest, long nowSeconds) {
        Statement next = newest;
        while (next != null) {
            MoneyLock lock = holdAncestor(next, nowSeconds);
            waiting.remove(lock.id());
            hearWaitingClaims(lock.id(), nowSeconds);
            next = waitingAncestor(lock, nowSeconds).orElse(null);
        }
    }

    private Optional<Statement> waitingAncestor(MoneyLock after, long nowSeconds) {
        return Optional.ofNullable(after.before())
                .flatMap(waiting::lock)
                .filter(before -> ancestors.takes(before.lock(), nowSeconds));
    }

    /** Holds a verified lock for gossip only. */
    MoneyLock holdAncestor(Statement statement, long seconds) {
        MoneyLock lock = statement.lock();
        if (held.get(lock.id()) == null) {
            Held added = held.add(lock, statement, seconds);
            ancestors.add(added);
            if (seconds > added.passedUntilSeconds) {
                held.retire(added);
            }
            listener.heardOfAncestor(statement, added);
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

    /** Takes again what was heard in an earlier life, and verified then. */
    void restore(Statement statement, long seconds) {
        if (statement.isLock()) {
            MoneyLock lock = statement.lock();
            boolean isRival = books.isFollowed(lock);
            dropAncestor(lock.id());
            if (held.get(lock.id()) == null && books.hearBeforeClaims(lock, signers(statement, seconds), seconds)) {
                hold(statement, seconds, isRival);
            }
        } else {
            Held on = held.get(statement.lockId());
            if (on != null) {
                add(statement, on, seconds);
            }
        }
    }

    /** It stays out of comparisons: such locks cost nothing, and thousands of them would hide the one difference that matters. */
    private Result await(MoneyLock lock, Statement statement) {
        if (!waiting.has(lock.id())) {
            waiting.add(lock.id(), statement);
            listener.waits(lock);
        }
        return Result.WAITS;
    }

    /** What waited for a lock that has come, and for what came by that. */
    private void hearFollowing(Hash first, long nowSeconds) {
        ArrayDeque<Hash> heard = new ArrayDeque<>(List.of(first));
        for (Hash lock = heard.poll(); lock != null; lock = heard.poll()) {
            hearWaitingClaims(lock, nowSeconds);
            for (Statement next : waiting.after(lock)) {
                if (hearLock(next, nowSeconds, gossip) == Result.NEW) {
                    heard.add(next.lockId());
                }
            }
        }
    }

    private void hearWaitingClaims(Hash lock, long nowSeconds) {
        for (ByteString bytes : waiting.takeClaims(lock)) {
            parser.apply(bytes).ifPresent(claim -> hearClaim(claim, nowSeconds, gossip));
        }
    }

    /** Looks again at what waits: money may have come since. */
    void retry(long nowSeconds) {
        for (Statement lock : waiting.locks()) {
            Hash id = lock.lockId();
            if (hear(lock, nowSeconds, gossip) == Result.REFUSED) {
                waiting.remove(id);
            }
        }
    }

    private Result hearClaim(Statement statement, long nowSeconds, Context asked) {
        Hash id = statement.lockId();
        Held on = held.get(id);
        if (on == null) {
            waiting.addClaim(id, statement.bytes());
            return Result.WAITS;
        }
        if (nowSeconds > on.passedUntilSeconds && !asked.isWanted(on.lock)) {
            return refuse(StatementRefusal.TOO_OLD);
        }
        Optional<Claim> claimed = StatementReader.claim(statement.struct());
        if (claimed.isPresent() && !on.hasPlaceFor(claimed.get())) {
            return Result.KNOWN;
        }
        if (!statement.isGenuine(on.lock)) {
            return refuse(StatementRefusal.FALSE);
        }
        Claim claim = statement.claim(on.lock);
        if (!on.hasPlaceFor(claim)) {
            return Result.KNOWN;
        }
        add(statement, on, nowSeconds);
        return Result.NEW;
    }

    private void add(Statement statement, Held on, long seconds) {
        if (on.isAncestor) {
            held.add(on, statement, seconds);
            listener.heardOfAncestor(statement, on);
            return;
        }
        Claim claim = statement.claim(on.lock);
        boolean contradicts = claim.isLast() && on.isClosed();
        books.hear(claim, seconds);
        held.add(on, statement, books.nowSeconds());
        listener.heard(statement, on, contradicts);
    }

    private Result refuse(StatementRefusal reason) {
        listener.refused(reason);
        return Result.REFUSED;
    }

    /** Begins an account anew, and keeps the statements of its locks for gossip only. */
    void open(Opening opening) {
        books.open(opening);
        ancestors.open(opening.name(), opening.last());
    }
}
