package io.omerta.protocol.v3.node;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Seals what is decided, admits members, and prepares member lists. It never changes the witnesses by itself. */
final class Steward implements Duty {
    static final long SEAL_PAUSE_MILLIS = Millis.DAY;

    /** A rank is ahead if it is so far beyond the steward's clock. */
    private static final long AHEAD_MILLIS = Millis.DAY;

    private static final String LAST = "last seal";

    private final Author author;
    private final History history;
    private final Archive archive;
    private final BooleanSupplier maySign;
    private final Map<String, Long> times;
    private final Splits splits;
    private final Queue<Slot> changed;
    private final Set<Slot> decided = new LinkedHashSet<>();

    Steward(Author author, Store store, History history, Archive archive, Splits splits, BooleanSupplier maySign) {
        this.author = author;
        this.history = history;
        this.archive = archive;
        this.maySign = maySign;
        this.times = store.summary("steward.times", Codec.TEXT, Codec.LONG);
        this.splits = splits;
        this.changed = new ArrayDeque<>(history.slots().unsealed());
    }

    boolean isInOffice() {
        return history.members().steward().equals(author.id());
    }

    Statement admission(PeerId member, long grantMicros, long nowMillis) {
        return author.admission(head(false, nowMillis), member, grantMicros);
    }

    Statement addition(PeerId member, long totalMicros, long nowMillis) {
        return author.addition(head(false, nowMillis), member, totalMicros);
    }

    /**
     * The list that follows another. Testimony of former witnesses does not count, so all that they have decided is sealed first. A
     * change of steward pins the heads of the former one.
     */
    LedgerList nextList(
            LedgerList last,
            PeerId steward,
            List<PeerId> witnesses,
            long grantMicros,
            Consumer<Statement> publish,
            long nowMillis) {
        Members before = last.members();
        if (grantMicros < before.grantMicros()) {
            throw new IllegalArgumentException("the grant can only rise: it is " + before.grantMicros()
                    + " micro-credits, and " + grantMicros + " were given");
        }
        if (!witnesses.equals(before.witnesses())) {
            // A node that is only now appointed has taken no notes. Its seals count from this list on.
            changed.addAll(history.slots().unsealed());
            review(nowMillis);
            seal(publish, nowMillis);
        }
        Set<Hash> pinned = new LinkedHashSet<>(before.pinned());
        if (!steward.equals(before.steward())) {
            pinned.addAll(history.heads(before.steward()));
        }
        return new LedgerList(
                new Members(steward, witnesses, grantMicros, List.copyOf(pinned)),
                pinned.stream()
                        .map(head -> history.fact(head) instanceof StewardAct act ? act.steward() : steward)
                        .toList(),
                history.heads(steward),
                last.number() + 1);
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
            changed.clear();
            decided.clear();
            splits.clear();
            return Millis.NEVER;
        }
        review(nowMillis);
        long nextMillis = splits.listen(nowMillis);
        if ((decided.isEmpty() && !splits.hasQuiet())
                || !maySign.getAsBoolean()
                || !history.terms().has(Rule.SEAL)) {
            return nextMillis;
        }
        long dueMillis = Millis.pauseEnd(times.get(LAST), SEAL_PAUSE_MILLIS, nowMillis);
        if (nowMillis < dueMillis) {
            return Math.min(dueMillis, nextMillis);
        }
        seal(publish, nowMillis);
        return nextMillis;
    }

    private void review(long nowMillis) {
        Slots slots = history.slots();
        for (Slot slot : changed) {
            decided.remove(slot);
            if (!slots.unsealed().contains(slot)) {
                splits.forget(slot);
            } else if (slots.decided(slot) != null) {
                splits.forget(slot);
                decided.add(slot);
            } else if (history.members().witnesses().stream().allMatch(witness -> slots.hasTestified(witness, slot))) {
                splits.note(
                        slot,
                        slots.candidates(slot).stream()
                                .mapToInt(slots::testimonies)
                                .sum(),
                        nowMillis);
            } else {
                splits.forget(slot);
            }
        }
        changed.clear();
    }

    private void seal(Consumer<Statement> publish, long nowMillis) {
        List<Hash> winners = Stream.concat(decided.stream(), splits.quiet())
                .map(slot -> requireNonNull(history.slots().winner(slot)).id())
                .toList();
        if (!winners.isEmpty() && history.terms().has(Rule.SEAL)) {
            times.put(LAST, nowMillis);
            for (boolean isAhead : List.of(false, true)) {
                Batches.of(winners.stream()
                                .filter(id -> isAhead(id, nowMillis) == isAhead)
                                .toList())
                        .forEach(ids -> publish.accept(author.seal(head(isAhead, nowMillis), ids)));
            }
        }
    }

    private boolean isAhead(Hash id, long nowMillis) {
        return archive.rank(id) * Millis.MINUTE > nowMillis + AHEAD_MILLIS;
    }

    /**
     * The head to extend. A seal ranks above all that it names, so one payment with a false date would move all later seals to the end
     * of a newcomer's catching up, and fill its heap with unsealed slots. What is ahead is therefore sealed on a branch of its own. All
     * branches count, like those after a restore, and a handover pins them all.
     */
    private @Nullable Hash head(boolean isAhead, long nowMillis) {
        List<Hash> heads = history.heads(author.id()).stream()
                .sorted(Comparator.comparingInt(archive::rank))
                .toList();
        if (heads.isEmpty()) {
            return null;
        }
        Hash head = heads.get(isAhead ? heads.size() - 1 : 0);
        return isAhead(head, nowMillis) == isAhead || (isAhead && heads.size() > 1) ? head : null;
    }
}
