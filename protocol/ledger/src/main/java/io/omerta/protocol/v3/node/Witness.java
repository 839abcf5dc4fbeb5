package io.omerta.protocol.v3.node;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Testifies for the winner of each unsealed slot, once in a term, and for its steward's acts. Signs off when the next term is proposed. */
final class Witness implements Duty {

    private static final String LAST = "last testimony";

    /** What counts has a pause of its own. Otherwise a free identity could delay every payment with an entry that has no money. */
    private static final String LAST_FOR_COUNTED = "last testimony for what counts";

    private final long pauseMillis;
    private final Author author;
    private final History history;
    private final Restore restore;
    private final Steward steward;
    private final Map<String, Long> times;
    private final UnsealedSlots changed;
    private final Set<Slot> owed = new LinkedHashSet<>();
    private boolean owesForCounted;
    private boolean haveOfficesChanged = true;

    /** The name of the term in which it has acted last. */
    private @Nullable Hash term;

    Witness(RuleSet rules, Author author, Store store, History history, Restore restore, Steward steward) {
        this.pauseMillis = rules.get(ProtocolRule.TESTIMONY_PAUSE);
        this.author = author;
        this.history = history;
        this.restore = restore;
        this.steward = steward;
        this.term = history.offices().present().name();
        this.times = store.summary("witness.times", Codec.TEXT, Codec.LONG);
        this.changed = new UnsealedSlots(history);
    }

    @Override
    public void slotChanged(Slot slot) {
        if (isInOffice()) {
            changed.add(slot);
        }
    }

    @Override
    public void officesChanged() {
        haveOfficesChanged = true;
    }

    @Override
    public long act(Consumer<Statement> publish, long nowMillis) {
        if (!isInOffice() || history.hasSignedOff(author.id())) {
            // A term that names this node changes every unsealed slot.
            changed.clear();
            owed.clear();
            owesForCounted = false;
            return Millis.NEVER;
        }
        changed.drain(slot -> {
            if (isOwed(slot)) {
                owed.add(slot);
                owesForCounted |= counts(winner(slot));
            } else {
                owed.remove(slot);
            }
        });
        if ((owed.isEmpty() && !haveOfficesChanged) || restore.waits()) {
            return Millis.NEVER;
        }
        if (haveOfficesChanged) {
            haveOfficesChanged = false;
            serveOffice(publish, nowMillis);
            // If that has signed anything, the node calls again.
            if (haveOfficesChanged || owed.isEmpty()) {
                return Millis.NEVER;
            }
        }
        long allowedMillis = Millis.pauseEnd(
                times.get(owesForCounted ? LAST_FOR_COUNTED : LAST),
                UnsealedSlots.pauseMillis(owed, pauseMillis),
                nowMillis);
        if (nowMillis < allowedMillis) {
            return allowedMillis;
        }
        times.put(LAST, nowMillis);
        if (owesForCounted) {
            times.put(LAST_FOR_COUNTED, nowMillis);
        }
        testifyInSlots(publish);
        return Millis.NEVER;
    }

    /** Only a steward or an owner can cause any of this, so it neither waits for the pause nor starts one. */
    private void serveOffice(Consumer<Statement> publish, long nowMillis) {
        Terms terms = history.offices();
        Optional<Term> successor = terms.proposed().stream()
                .max(Comparator.<Term>comparingInt(
                                next -> terms.signOffsFor(next.id()).size())
                        .thenComparing(Term::id));
        if (successor.isPresent()) {
            // A restored steward could seal nothing when it proposed the term.
            steward.sealAhead(publish, nowMillis);
            signOff(successor.get(), publish);
            return;
        }
        if (!Objects.equals(term, terms.present().name())) {
            term = terms.present().name();
            testifyInSlots(publish);
        }
        if (history.members().steward().equals(terms.present().steward())) {
            testify(
                    history.unsealedActs().stream()
                            .filter(act -> !hasTestified(act))
                            .map(Fact::id)
                            .toList(),
                    publish);
        }
    }

    private void signOff(Term successor, Consumer<Statement> publish) {
        Slots slots = history.slots();
        List<Hash> ids = Stream.<Fact>concat(
                        slots.unsealed().stream().flatMap(slot -> slots.candidates(slot).stream()),
                        history.unsealedActs().stream())
                .filter(this::hasTestified)
                .map(Fact::id)
                .toList();
        Fact.Needs needs = new Known(author, history).needs(publish);
        // Half of a statement is left for what it needs.
        List<List<Hash>> batches = ids.isEmpty() ? List.of(ids) : Batches.of(ids, Reader.IDS_MAX / 2);
        List<Hash> before = List.of();
        for (int i = 0; i < batches.size(); i++) {
            Fact.Needs own = new Fact.Needs(
                    Stream.concat(before.stream(), needs.offices().stream()).toList(), needs.money());
            Statement batch = author.signOff(successor.id(), batches.get(i), i == batches.size() - 1, own);
            publish.accept(batch);
            before = List.of(batch.id());
        }
    }

    private boolean hasTestified(Fact statement) {
        return history.slots().hasTestified(author.id(), statement);
    }

    private void testifyInSlots(Consumer<Statement> publish) {
        List<Slot> portion = UnsealedSlots.portion(owed);
        List<Hash> winners = portion.stream().map(slot -> winner(slot).id()).toList();
        portion.forEach(owed::remove);
        owesForCounted &= !owed.isEmpty();
        testify(winners, publish);
    }

    private void testify(List<Hash> ids, Consumer<Statement> publish) {
        Batches.of(ids)
                .forEach(batch -> publish.accept(
                        author.testimony(history.offices().present().name(), batch)));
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
                && slots.isFree(winner(slot))
                && !(history.terms().has(Rule.TESTIFY_ONCE)
                        ? slots.hasTestified(author.id(), slot)
                        : slots.hasTestified(author.id(), winner(slot)));
    }

    private Candidate winner(Slot slot) {
        return requireNonNull(history.slots().winner(slot));
    }
}
