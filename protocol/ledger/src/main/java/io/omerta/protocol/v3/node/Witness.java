package io.omerta.protocol.v3.node;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Testifies for the winner of each unsealed slot, and never twice in a slot. */
final class Witness implements Duty {
    /** A testimony is signed at once if the last one is this old. A busy network thus gets few, and a quiet one gets them fast. */
    static final long PAUSE_MILLIS = 10 * Millis.MINUTE;

    private static final String LAST = "last testimony";

    /** What counts has a pause of its own. Otherwise a free identity could delay every payment with an entry that has no money. */
    private static final String LAST_FOR_COUNTED = "last testimony for what counts";

    private final Author author;
    private final History history;
    private final BooleanSupplier maySign;
    private final Map<String, Long> times;
    private final Queue<Slot> changed;
    private final Set<Slot> owed = new LinkedHashSet<>();
    private boolean owesForCounted;

    Witness(Author author, Store store, History history, BooleanSupplier maySign) {
        this.author = author;
        this.history = history;
        this.maySign = maySign;
        this.times = store.summary("witness.times", Codec.TEXT, Codec.LONG);
        this.changed = new ArrayDeque<>(history.slots().unsealed());
    }

    @Override
    public void slotChanged(Slot slot) {
        if (isInOffice()) {
            changed.add(slot);
        }
    }

    @Override
    public long act(Consumer<Statement> publish, long nowMillis) {
        if (!isInOffice()) {
            // A list that names this node changes every unsealed slot.
            changed.clear();
            clearOwed();
            return Millis.NEVER;
        }
        for (Slot slot : changed) {
            if (isOwed(slot)) {
                owed.add(slot);
                owesForCounted |= counts(winner(slot));
            } else {
                owed.remove(slot);
            }
        }
        changed.clear();
        if (owed.isEmpty() || !maySign.getAsBoolean()) {
            return Millis.NEVER;
        }
        long allowedMillis =
                Millis.pauseEnd(times.get(owesForCounted ? LAST_FOR_COUNTED : LAST), PAUSE_MILLIS, nowMillis);
        if (nowMillis < allowedMillis) {
            return allowedMillis;
        }
        times.put(LAST, nowMillis);
        if (owesForCounted) {
            times.put(LAST_FOR_COUNTED, nowMillis);
        }
        List<Hash> winners = owed.stream().map(slot -> winner(slot).id()).toList();
        clearOwed();
        Batches.of(winners).forEach(ids -> publish.accept(author.testimony(ids)));
        return Millis.NEVER;
    }

    private void clearOwed() {
        owed.clear();
        owesForCounted = false;
    }

    private boolean counts(Candidate winner) {
        Entry entry = winner instanceof Outcome outcome ? outcome.lock() : (Entry) winner;
        return history.ledger().counts(entry.origin().id());
    }

    private boolean isInOffice() {
        return history.members().witnesses().contains(author.id());
    }

    private boolean isOwed(Slot slot) {
        Slots slots = history.slots();
        return slots.unsealed().contains(slot)
                && !(history.terms().has(Rule.TESTIFY_ONCE)
                        ? slots.hasTestified(author.id(), slot)
                        : slots.hasTestified(author.id(), winner(slot)));
    }

    private Candidate winner(Slot slot) {
        return requireNonNull(history.slots().winner(slot));
    }
}
