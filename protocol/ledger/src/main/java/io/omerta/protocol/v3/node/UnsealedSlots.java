package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Reader;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.function.Consumer;

/** The unsealed slots that a duty has yet to look at, and what a node does when there are many. */
public final class UnsealedSlots {
    /** A witness or steward with so many slots to sign for does not wait for its pause. */
    static final int MANY = 20_000;

    /** It then signs for so many in a second, which leaves most of that second to other inputs. */
    static final int PORTION = 2 * Reader.IDS_MAX;

    /** A change of the term reviews all unsealed slots in one input. For so many, its notes fit the default heap. */
    public static final int SLOTS_MAX = 400_000;

    private final History history;
    private Queue<Slot> changed = new ArrayDeque<>();
    private boolean isNew = true;

    UnsealedSlots(History history) {
        this.history = history;
    }

    /** What to tell an owner whose node is near {@link #SLOTS_MAX} or beyond. */
    public static String advice(long unsealedSlots) {
        return String.format(
                Locale.ROOT,
                "%,d slots are unsealed, and a node pays and rents only below %,d; the steward and a quorum of the witnesses"
                        + " must come online, and \"omerta node witnesses\" shows who is behind",
                unsealedSlots,
                SLOTS_MAX);
    }

    static long pauseMillis(Collection<Slot> due, long usualMillis) {
        return due.size() < MANY ? usualMillis : Math.min(usualMillis, Millis.SECOND);
    }

    static List<Slot> portion(Collection<Slot> due) {
        return due.stream().limit(due.size() < MANY ? MANY : PORTION).toList();
    }

    void add(Slot slot) {
        changed.add(slot);
    }

    /** Gives the slots that have changed since the last call; after a start, all unsealed ones first. */
    void drain(Consumer<Slot> review) {
        if (isNew) {
            history.slots().unsealed().forEach(review);
        }
        changed.forEach(review);
        clear();
    }

    void clear() {
        isNew = false;
        if (changed.size() > MANY) {
            changed = new ArrayDeque<>(); // a queue never shrinks
        }
        changed.clear();
    }
}
