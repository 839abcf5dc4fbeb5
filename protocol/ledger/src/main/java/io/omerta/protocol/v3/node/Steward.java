package io.omerta.protocol.v3.node;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Opens its term, seals what is decided, and settles the network key. It never changes members or witnesses by itself. */
final class Steward implements Duty {

    /** A rank is ahead if it is so far beyond the steward's clock. */
    private static final long AHEAD_MILLIS = Millis.DAY;

    private static final String LAST = "last seal";
    private static final String LAST_OF_ACTS = "last seal of acts";

    private final long sealPauseMillis;
    private final Author author;
    private final History history;
    private final Known known;
    private final Archive archive;
    private final Restore restore;
    private final Map<String, Long> times;
    private boolean haveOfficesChanged = true;
    private List<Hash> decidedActs = List.of();
    private final UnsealedSlots changed;
    private final Set<Slot> decided = new LinkedHashSet<>();

    Steward(RuleSet rules, Author author, Store store, History history, Archive archive, Restore restore) {
        this.sealPauseMillis = rules.get(ProtocolRule.SEAL_PAUSE);
        this.author = author;
        this.history = history;
        this.known = new Known(author, history);
        this.archive = archive;
        this.restore = restore;
        this.times = store.summary("steward.times", Codec.TEXT, Codec.LONG);
        this.changed = new UnsealedSlots(history);
    }

    /** Whether the present term is this node's, and it has opened it. */
    boolean isInOffice() {
        return history.members().steward().equals(author.id()) && isNamed();
    }

    private boolean isNamed() {
        return history.offices().present().steward().equals(author.id());
    }

    /** The act that the next witnessed one follows. */
    @Nullable
    Hash actsHead() {
        return heads(true).stream().reduce((lower, higher) -> higher).orElse(null);
    }

    void changeKey(Consumer<Statement> publish, long nowMillis) {
        publish.accept(author.keyChange(actsHead(), known.keys(), nowMillis, known.openings(publish)));
    }

    /** The next witnesses would have to decide again what is not sealed. */
    void sealAhead(Consumer<Statement> publish, long nowMillis) {
        if (isInOffice() && !restore.waits()) {
            review();
            seal(decided, publish, nowMillis);
        }
    }

    @Override
    public void slotChanged(Slot slot) {
        if (isNamed()) {
            changed.add(slot);
        }
    }

    @Override
    public void officesChanged() {
        haveOfficesChanged = true;
    }

    @Override
    public long act(Consumer<Statement> publish, long nowMillis) {
        if (!isNamed()) {
            changed.clear();
            decided.clear();
            return Millis.NEVER;
        } else if (restore.isAlone()) {
            return Millis.NEVER;
        } else if (haveOfficesChanged) {
            keepOffice(publish, nowMillis);
        }
        review();
        long dueMillis = Math.min(
                dueMillis(decided, LAST, UnsealedSlots.pauseMillis(decided, sealPauseMillis), nowMillis),
                dueMillis(decidedActs, LAST_OF_ACTS, sealPauseMillis, nowMillis));
        if (dueMillis == Millis.NEVER
                || !isInOffice()
                || restore.waits()
                || !history.terms().has(Rule.SEAL)) {
            return Millis.NEVER;
        } else if (nowMillis < dueMillis) {
            return dueMillis;
        }
        seal(UnsealedSlots.portion(decided), publish, nowMillis);
        return Millis.NEVER;
    }

    private long dueMillis(Collection<?> unsealed, String last, long pauseMillis, long nowMillis) {
        return unsealed.isEmpty() ? Millis.NEVER : Millis.pauseEnd(times.get(last), pauseMillis, nowMillis);
    }

    private void keepOffice(Consumer<Statement> publish, long nowMillis) {
        List<Term> handovers = history.offices().handovers();
        if (!handovers.isEmpty()
                && history.offices().openings(handovers.getLast()).isEmpty()) {
            publish.accept(known.opening(handovers.getLast(), publish));
        }
        while (history.roll().newestKeyIds().size() > 1
                && history.roll().terms().members().steward().equals(author.id())) {
            changeKey(publish, nowMillis);
        }
    }

    private void review() {
        Slots slots = history.slots();
        changed.drain(slot -> {
            decided.remove(slot);
            if (slots.unsealed().contains(slot) && (slots.decided(slot) != null || isSealableSplit(slot))) {
                decided.add(slot);
            }
        });
        if (haveOfficesChanged) {
            haveOfficesChanged = false;
            decidedActs = history.unsealedActs().stream()
                    .filter(history::isDecided)
                    .map(Fact::id)
                    .toList();
        }
    }

    private boolean isSealableSplit(Slot slot) {
        return !history.terms().has(Rule.SEAL_ONLY_DECIDED)
                && history.members().witnesses().stream()
                        .allMatch(witness -> history.slots().hasTestified(witness, slot));
    }

    private void seal(Collection<Slot> slots, Consumer<Statement> publish, long nowMillis) {
        List<Hash> winners = Stream.concat(
                        slots.stream()
                                .map(slot -> requireNonNull(history.slots().winner(slot))
                                        .id()),
                        decidedActs.stream())
                .toList();
        if (!winners.isEmpty() && history.terms().has(Rule.SEAL)) {
            times.put(slots.isEmpty() ? LAST_OF_ACTS : LAST, nowMillis);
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
        List<Hash> heads = heads(false);
        if (heads.isEmpty()) {
            return null;
        }
        Hash head = heads.get(isAhead ? heads.size() - 1 : 0);
        return isAhead(head, nowMillis) == isAhead || (isAhead && heads.size() > 1) ? head : null;
    }

    /** Of one of the two chains, the lowest rank first. */
    private List<Hash> heads(boolean areWitnessed) {
        return history.heads(author.id()).stream()
                .filter(head -> history.fact(head) instanceof StewardAct act && act.isWitnessed() == areWitnessed)
                .sorted(Comparator.comparingInt(archive::rank))
                .toList();
    }
}
