package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * The undecided slots in which every witness has testified. Honest restores can divide the witnesses so, and the steward then seals the
 * winner once the slot is quiet. Three days without new testimony are not enough for that, since the steward may have slept through
 * them. So it then asks its neighbours, and waits for the first answer and ten minutes more.
 */
final class Splits {
    static final long QUIET_MILLIS = 3 * Millis.DAY;

    /** For the other links to come up: the first neighbour may be a liar, or have slept too. */
    static final long LISTENING_MILLIS = 10 * Millis.MINUTE;

    record Split(int testimonies, long sinceMillis) {
        long dueMillis() {
            return sinceMillis + QUIET_MILLIS;
        }
    }

    private final Map<Slot, Split> splits;
    private final LongConsumer askNeighbours;

    /** Of the question that is under way, and of its first answer. */
    private long askedMillis = Millis.NEVER;

    private long answeredMillis = Millis.NEVER;
    private boolean hasNewAnswer;

    /** What was due by then is quiet. */
    private long heardMillis = Long.MIN_VALUE;

    private long lastMillis = Long.MAX_VALUE;

    Splits(Store store, LongConsumer askNeighbours) {
        this.splits = store.summary("steward.splits", Codec.of(Slot.class), Codec.of(Split.class));
        this.askNeighbours = askNeighbours;
    }

    void note(Slot slot, int testimonies, long nowMillis) {
        Split before = splits.get(slot);
        if (before == null || before.testimonies() != testimonies) {
            splits.put(slot, new Split(testimonies, nowMillis));
        }
    }

    void forget(Slot slot) {
        splits.remove(slot);
    }

    void clear() {
        splits.clear();
        endQuestion();
    }

    /** A listed neighbour has sent all that it has. */
    void answered() {
        hasNewAnswer = askedMillis != Millis.NEVER && answeredMillis == Millis.NEVER;
    }

    boolean hasNewAnswer() {
        return hasNewAnswer;
    }

    /** Returns when to call it again. */
    long listen(long nowMillis) {
        if (nowMillis < lastMillis) {
            // A start, or the clock was set back.
            splits.replaceAll(
                    (slot, split) -> new Split(split.testimonies(), Math.min(split.sinceMillis(), nowMillis)));
            heardMillis = Long.MIN_VALUE;
            endQuestion();
        }
        lastMillis = nowMillis;
        if (hasNewAnswer) {
            hasNewAnswer = false;
            answeredMillis = nowMillis;
            // The others may have been given up as silent, in the same outage that has delayed this answer.
            askNeighbours.accept(nowMillis);
        }
        if (answeredMillis != Millis.NEVER) {
            if (nowMillis < answeredMillis + LISTENING_MILLIS) {
                return answeredMillis + LISTENING_MILLIS;
            }
            heardMillis = askedMillis;
            endQuestion();
        }
        long dueMillis = Millis.NEVER;
        for (Split split : splits.values()) {
            dueMillis = split.dueMillis() > heardMillis ? Math.min(dueMillis, split.dueMillis()) : dueMillis;
        }
        if (nowMillis < dueMillis) {
            endQuestion();
            return dueMillis;
        }
        // A link that comes up later reconciles by itself.
        if (askedMillis == Millis.NEVER) {
            askedMillis = nowMillis;
            askNeighbours.accept(nowMillis);
        }
        return Millis.NEVER;
    }

    boolean hasQuiet() {
        return !splits.isEmpty() && quiet().findAny().isPresent();
    }

    Stream<Slot> quiet() {
        return splits.entrySet().stream()
                .filter(split -> split.getValue().dueMillis() <= heardMillis)
                .map(Map.Entry::getKey);
    }

    private void endQuestion() {
        askedMillis = Millis.NEVER;
        answeredMillis = Millis.NEVER;
        hasNewAnswer = false;
    }
}
