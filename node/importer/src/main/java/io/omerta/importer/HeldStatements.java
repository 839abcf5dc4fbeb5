package io.omerta.importer;

import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The statements that a node has held, and their way into its {@link Books}. They were verified when they came. */
final class HeldStatements {
    /** A lock that is so long overdue at its arrival might never have reached the other nodes. */
    private static final long DOUBTED_FROM_SECONDS = 13 * OldTerms.DAY;

    /** After its deadline, an unknown lock was still taken for so long. */
    static final long ACCEPTED_SECONDS = 14 * OldTerms.DAY;

    /** A lock with its claims. If the books lack it, it is from before a jury's opening of its account, or pruned. */
    static final class Held {
        final Lock lock;
        final Set<Struct> published = new LinkedHashSet<>();

        /** Null if it never entered the books. */
        @Nullable
        HeardLock heard;

        /** The highest receipt that the node has kept for itself. */
        @Nullable
        Struct kept;

        /** The closing that the node has signed. */
        @Nullable
        Struct closed;

        private Held(Lock lock) {
            this.lock = lock;
        }

        Stream<Struct> claims() {
            return Stream.concat(published.stream(), Stream.of(kept, closed).filter(Objects::nonNull));
        }
    }

    private final PeerId self;
    private final Books books;
    private final StatementReader reader;
    private final Map<Hash, Held> held = new LinkedHashMap<>();
    private final List<Held> prunedDeals = new ArrayList<>();

    HeldStatements(PeerId self, Books books, StatementReader reader) {
        this.self = self;
        this.books = books;
        this.reader = reader;
    }

    void hear(Struct statement, long seconds) {
        if (StatementReader.isLock(statement)) {
            Lock lock = Lock.of(statement, reader);
            if (books.lock(lock.id()) == null && books.takes(lock)) {
                enter(lock, statement, seconds);
            }
            return;
        }
        Held on = held.get(StatementReader.lockOf(statement));
        if (on != null) {
            on.published.add(statement);
            HeardLock heard = books.lock(on.lock.id());
            if (heard != null) {
                books.hearClaim(heard, totalMicros(statement, on.lock), Statements.isClosing(statement), seconds);
            }
        }
    }

    void enter(Lock lock, Struct statement, long seconds) {
        HeardLock heard = books.hear(lock, signers(lock, statement, seconds), seconds);
        long overdue = seconds - lock.deadlineSeconds();
        heard.isDoubted = overdue > DOUBTED_FROM_SECONDS
                && overdue <= ACCEPTED_SECONDS + 1
                && !lock.account().equals(self);
        Held entered = new Held(lock);
        entered.heard = heard;
        held.remove(lock.id());
        held.put(lock.id(), entered);
    }

    /** After the witnesses' term, the account's second signature replaces theirs. */
    List<PeerId> signers(Lock lock, Struct statement, long seconds) {
        List<PeerId> signers = ((ValueList) statement.get(2))
                .elements(Struct.class).stream()
                        .map(each -> (PeerId) each.get(0))
                        .toList();
        HeardLock before = books.lock(lock.before());
        return signers.contains(lock.account()) && before != null && before.lock.aloneFromSeconds() <= seconds
                ? before.lock.witnesses()
                : signers;
    }

    /** Takes a statement from before an opening. The opening includes what it has paid. */
    void hearAncestor(Struct statement, long seconds) {
        if (StatementReader.isLock(statement)) {
            Lock lock = Lock.of(statement, reader);
            held.putIfAbsent(lock.id(), new Held(lock));
        } else {
            hear(statement, seconds);
        }
    }

    /** Takes a receipt or closing that the node has not published with this. */
    void keep(Struct claim) {
        if (StatementReader.isLock(claim)) {
            throw new IllegalArgumentException("it holds a lock instead of a claim");
        }
        Held on = held.get(StatementReader.lockOf(claim));
        if (on != null && Statements.isClosing(claim)) {
            on.closed = claim;
        } else if (on != null) {
            on.kept = claim;
        }
    }

    void prune(Hash id) {
        Held pruned = held.remove(id);
        if (pruned != null && pruned.lock.hasParty(self)) {
            prunedDeals.add(pruned);
        }
    }

    long totalMicros(Struct claim, Lock lock) {
        return reader.verifiedClaim(claim, reader.lock(lock.fields())).totalMicros();
    }

    @Nullable
    Held get(Hash id) {
        return held.get(id);
    }

    /** In the order of their arrival. */
    Collection<Held> all() {
        return Collections.unmodifiableCollection(held.values());
    }

    /** The node's own deals that the journal still has, although the books have pruned them. */
    List<Held> prunedDeals() {
        return Collections.unmodifiableList(prunedDeals);
    }
}
