package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A lock that the attacker has signed, with the witnesses' signatures that it has so far. */
final class AttackLock {
    final MoneyLock lock;

    /** Those whom the previous lock requires. */
    final List<PeerId> witnesses;

    /** The honest nodes that were online when it was sent to them. */
    final SortedSet<Integer> recipients = new TreeSet<>();

    private final StatementWriter owner;
    private final Struct unsigned;
    private final Map<PeerId, Struct> signatures = new TreeMap<>();

    AttackLock(Members members, Struct unsigned, @Nullable AttackLock previous) {
        this.unsigned = unsigned;
        this.lock = members.reader.lock(unsigned);
        this.owner = members.writer(lock.account());
        this.witnesses = previous == null || lock.startSeconds() >= previous.lock.aloneFromSeconds()
                ? List.of()
                : previous.lock.witnesses();
    }

    void add(PeerId witness, Value signature) {
        signatures.put(witness, Struct.of(MoneyForms.WITNESS_SIGNATURE.shape(), witness, signature));
    }

    int signatures() {
        return signatures.size();
    }

    /** The first condition for entering a ledger that it does not meet. */
    String obstacle(Books books) {
        Hash before = lock.before();
        if (!lock.isWellFormed(books.terms())) {
            return "its times or amounts are beyond what a lock may say";
        }
        if (before != null && !books.isKnown(before)) {
            return "its previous lock is not in the ledger";
        }
        if (!books.mayFollow(lock)) {
            return "its previous lock belongs to another account";
        }
        if (!books.isSignedBy(lock, signatures.keySet())) {
            return "too few witnesses have signed it";
        }
        if (books.followers(lock) > 1) {
            return "the ledger already has two locks that conflict with it";
        }
        if (before != null && !books.isUncontested(before)) {
            return "an earlier lock of the account has a conflict";
        }
        return books.freeWithMicros(lock, books.own()) < 0
                ? "the account's confirmed money does not cover it with its deposit and fees"
                : "it was not sent again after it became valid";
    }

    Struct signed() {
        return owner.signed(unsigned, List.copyOf(signatures.values()));
    }
}
