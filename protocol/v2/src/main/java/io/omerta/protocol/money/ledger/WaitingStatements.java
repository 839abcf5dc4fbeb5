package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Statements that lack an earlier lock or money. Bounded; the oldest give way. */
final class WaitingStatements {
    private static final int LOCKS_MAX = 4_096;

    /** By their hashes. */
    private final Map<Hash, Statement> locks = new LinkedHashMap<>();

    /** Their hashes, by the lock that each names as the one before it. */
    private final Map<Hash, List<Hash>> following = new LinkedHashMap<>();

    /** Claims on locks that have not come, by lock. */
    private final Map<Hash, List<ByteString>> claims = new LinkedHashMap<>();

    int size() {
        return locks.size() + claims.size();
    }

    List<Statement> locks() {
        return locks.isEmpty() ? List.of() : List.copyOf(locks.values());
    }

    void add(Hash id, Statement lock) {
        if (locks.size() == LOCKS_MAX) {
            remove(locks.keySet().iterator().next());
        }
        locks.put(id, lock);
        following.computeIfAbsent(before(lock), unknown -> new ArrayList<>(1)).add(id);
    }

    Optional<Statement> lock(Hash id) {
        return Optional.ofNullable(locks.get(id));
    }

    boolean has(Hash id) {
        return locks.containsKey(id);
    }

    /** The waiting lock with the same bytes, whose signatures are verified already; otherwise the given one. */
    Statement known(Statement lock) {
        Statement known = locks.get(lock.lockId());
        return known != null && known.bytes().equals(lock.bytes()) ? known : lock;
    }

    void remove(Hash id) {
        Statement lock = locks.remove(id);
        if (lock == null) {
            return;
        }
        List<Hash> siblings = following.get(before(lock));
        if (siblings != null && siblings.remove(id) && siblings.isEmpty()) {
            following.remove(before(lock));
        }
    }

    private static Hash before(Statement lock) {
        return (Hash) ((Struct) lock.struct().get(0)).get(1);
    }

    /** Locks that wait for this one. */
    List<Statement> after(Hash lock) {
        return following.getOrDefault(lock, List.of()).stream().map(locks::get).toList();
    }

    /** Keeps a claim, unless it is there already or there are too many. */
    void addClaim(Hash lock, ByteString claim) {
        if (claims.size() == LOCKS_MAX && !claims.containsKey(lock)) {
            claims.remove(claims.keySet().iterator().next());
        }
        List<ByteString> of = claims.computeIfAbsent(lock, unknown -> new ArrayList<>(1));
        if (of.size() <= Claim.STEPS && !of.contains(claim)) {
            of.add(claim);
        }
    }

    /** Claims that waited for a lock; they wait no more. */
    List<ByteString> takeClaims(Hash lock) {
        List<ByteString> taken = claims.remove(lock);
        return taken == null ? List.of() : taken;
    }
}
