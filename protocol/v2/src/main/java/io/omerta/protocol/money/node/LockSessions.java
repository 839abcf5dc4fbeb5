package io.omerta.protocol.money.node;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The one session in which this peer pays with a lock or serves for it, and the one lock of that session. Statements name locks and
 * consumers choose the ids of sessions: without this, one lock would pay for two machines, or be closed behind its machine's back.
 */
final class LockSessions {
    /** More than the ended sessions that a node remembers: one that cannot be settled again must not be served in. */
    private static final int LOCKS_MAX = 16_384;

    private final MoneyNode node;

    /** By lock, the oldest first. */
    private final Map<Hash, Hash> sessions = new LinkedHashMap<>();

    private final Set<Hash> used = new TreeSet<>();

    LockSessions(MoneyNode node) {
        this.node = node;
    }

    /** Whether they belong together, or neither belongs to another yet. */
    boolean fit(Hash lock, Hash session) {
        Hash known = sessions.get(lock);
        return known == null ? !used.contains(session) : known.equals(session);
    }

    /** Two that {@link #fit} belong together from now on. */
    void bind(Hash lock, Hash session) {
        if (!sessions.containsKey(lock)) {
            node.write(entry(lock, session));
            put(lock, session);
        }
    }

    void restore(MoneyEntry entry) {
        byte[] both = entry.statement().toByteArray();
        if (both.length == 2 * Hash.BYTES) {
            put(Hash.of(Arrays.copyOf(both, Hash.BYTES)), Hash.of(Arrays.copyOfRange(both, Hash.BYTES, both.length)));
        }
    }

    List<MoneyEntry> checkpoint() {
        return sessions.entrySet().stream()
                .map(bound -> entry(bound.getKey(), bound.getValue()))
                .toList();
    }

    private void put(Hash lock, Hash session) {
        sessions.put(lock, session);
        used.add(session);
        if (sessions.size() > LOCKS_MAX) {
            used.remove(sessions.remove(sessions.keySet().iterator().next()));
        }
    }

    private MoneyEntry entry(Hash lock, Hash session) {
        byte[] both = new byte[2 * Hash.BYTES];
        lock.copyTo(both, 0);
        session.copyTo(both, Hash.BYTES);
        return MoneyEntry.of(MoneyEntry.Kind.BOUND, node.nowSeconds(), ByteString.ofOwned(both));
    }
}
