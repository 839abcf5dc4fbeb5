package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** True statements that may count later: a lock before them is missing, or money. Bounded; the oldest give way. */
final class WaitingStatements {
    private static final int LOCKS_MAX = 4_096;

    /** By their hashes. */
    private final Map<Hash, Struct> locks = new LinkedHashMap<>();

    /** Their hashes, by the lock that each names as the one before it. */
    private final Map<Hash, List<Hash>> following = new LinkedHashMap<>();

    /** Claims on locks that have not come, by lock. */
    private final Map<Hash, List<Struct>> claims = new LinkedHashMap<>();

    int size() {
        return locks.size() + claims.size();
    }

    List<Struct> locks() {
        return List.copyOf(locks.values());
    }

    void add(Hash id, Struct lock) {
        if (locks.size() == LOCKS_MAX) {
            remove(locks.keySet().iterator().next());
        }
        locks.put(id, lock);
        following.computeIfAbsent(before(lock), unknown -> new ArrayList<>(1)).add(id);
    }

    Optional<Struct> lock(Hash id) {
        return Optional.ofNullable(locks.get(id));
    }

    boolean has(Hash id) {
        return locks.containsKey(id);
    }

    /** Whether a lock waits with these very signatures, which were verified when it came. */
    boolean has(Hash id, Struct lock) {
        return Objects.equals(lock, locks.get(id));
    }

    void remove(Hash id) {
        Struct lock = locks.remove(id);
        if (lock == null) {
            return;
        }
        List<Hash> siblings = following.get(before(lock));
        if (siblings != null && siblings.remove(id) && siblings.isEmpty()) {
            following.remove(before(lock));
        }
    }

    private static Hash before(Struct lock) {
        return (Hash) ((Struct) lock.get(0)).get(1);
    }

    /** Locks that wait for this one. */
    List<Struct> after(Hash lock) {
        return following.getOrDefault(lock, List.of()).stream().map(locks::get).toList();
    }

    /** Keeps a claim, unless it is there already or there are too many. */
    void addClaim(Hash lock, Struct claim) {
        if (claims.size() == LOCKS_MAX && !claims.containsKey(lock)) {
            claims.remove(claims.keySet().iterator().next());
        }
        List<Struct> of = claims.computeIfAbsent(lock, unknown -> new ArrayList<>(1));
        if (of.size() <= Claim.STEPS && !of.contains(claim)) {
            of.add(claim);
        }
    }

    /** Claims that waited for a lock; they wait no more. */
    List<Struct> takeClaims(Hash lock) {
        List<Struct> taken = claims.remove(lock);
        return taken == null ? List.of() : taken;
    }
}
