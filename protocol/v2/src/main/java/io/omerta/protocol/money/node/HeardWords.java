package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Word;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/** What others have told this peer of locks: by hearing what it may have missed, and whether the lock counts with them. */
final class HeardWords {
    private static final int WITNESSES_MAX = 64;
    private static final int LOCKS_MAX = 4_096;

    private final Map<PeerId, Map<Hash, Word>> words = new LinkedHashMap<>();
    private final Map<PeerId, Map<Hash, Boolean>> counts = new LinkedHashMap<>();

    /** Takes one word in place of an older one of the same witness. */
    void hear(PeerId witness, Hash lock, Word word) {
        bounded(words, witness).put(lock, word);
    }

    /** Takes whether a lock counts with a witness. */
    void hear(PeerId witness, Hash lock, boolean isCounted) {
        bounded(counts, witness).put(lock, isCounted);
    }

    /** A witness is no longer sure whether a lock counts. */
    void abstain(PeerId witness, Hash lock) {
        Map<Hash, Boolean> said = counts.get(witness);
        if (said != null) {
            said.remove(lock);
        }
    }

    private static <T> Map<Hash, T> bounded(Map<PeerId, Map<Hash, T>> all, PeerId witness) {
        if (all.size() == WITNESSES_MAX && !all.containsKey(witness)) {
            all.remove(all.keySet().iterator().next());
        }
        Map<Hash, T> one = all.computeIfAbsent(witness, unknown -> new LinkedHashMap<>());
        if (one.size() == LOCKS_MAX) {
            one.remove(one.keySet().iterator().next());
        }
        return one;
    }

    Map<PeerId, Map<Hash, Word>> words() {
        return words;
    }

    /** Forgets words on locks of which this peer knows enough itself. */
    void forget(Predicate<Hash> isSettled) {
        words.values().forEach(locks -> locks.keySet().removeIf(isSettled));
        words.values().removeIf(Map::isEmpty);
        counts.values().forEach(locks -> locks.keySet().removeIf(isSettled));
        counts.values().removeIf(Map::isEmpty);
    }

    boolean isEmpty() {
        return words.isEmpty();
    }

    /** Who has said whether a lock counts. */
    Map<PeerId, Boolean> said(Hash lock) {
        Map<PeerId, Boolean> said = new LinkedHashMap<>();
        counts.forEach((witness, locks) -> {
            Boolean counted = locks.get(lock);
            if (counted != null) {
                said.put(witness, counted);
            }
        });
        return said;
    }
}
