package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.v3.ledger.Fact.Addition;
import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Seal;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A set of statements and a member list, with the two ledgers that follow from them. Equal sets and lists give equal ledgers, in
 * whichever order they came about. A statement costs time for the entries that it moves, not for the length of the history.
 */
public final class History {
    /** Is told of changes while they are made, so it must only take notes. */
    public interface Observer {
        Observer NONE = new Observer() {};

        /** A slot has a new candidate, testimony or seal, or the member list has changed. */
        default void slotChanged(Slot slot) {}

        /** An entry has left the ledger's winning chain. */
        default void displaced(Entry entry) {}

        /** An entry may have begun or ceased to count in either ledger. Clearing is put off, so this can come while one is read. */
        default void recounted(Entry entry) {}

        /** Whether a testimony is of a present witness, and names anything that is not in a sealed slot. */
        default void testimonyMatters(Hash testimony, boolean matters) {}
    }

    private static final String IN_FORCE = "in force";

    private final LedgerTerms terms;
    private final Observer observer;
    private final Table<Hash, Fact> facts;
    private final Table<Hash, Testimony> testimonies;
    private final Map<String, Members> list;
    private final Stewards stewards;
    private final Votes votes;
    private final Slots slots;
    private final Ledger ledger;
    private final Ledger firm;

    /** @param first the member list of a new store; a used one has its own */
    public History(Store store, LedgerTerms terms, Members first, Observer observer) {
        this.terms = terms;
        this.observer = observer;
        this.facts = store.history("facts", Codec.HASH, Codec.of(Fact.class));
        this.testimonies = store.history("testimonies", Codec.HASH, Codec.of(Testimony.class));
        this.list = store.summary("members", Codec.TEXT, Codec.of(Members.class));
        boolean isNew = list.isEmpty();
        this.stewards = new Stewards(store, terms, list.computeIfAbsent(IN_FORCE, unused -> first));
        this.votes = new Votes(store, observer);
        this.slots = new Slots(store, terms, stewards, votes);
        this.ledger = new Ledger(store, "ledger", terms, slots::winner, observer::displaced, observer::recounted);
        this.firm = new Ledger(store, "firm", terms, slots::decided, entry -> {}, observer::recounted);
        if (isNew && terms.base() != null) {
            terms.base().accounts().forEach(opening -> updateGrant(opening.account()));
            for (Base.OpenLock open : terms.openLocks()) {
                updateGrant(open.lock().account());
                ledger.open(open);
                firm.open(open);
            }
        }
    }

    /** Over all winners. A payment that counts here can be spent. */
    public Ledger ledger() {
        return ledger;
    }

    /** Over decided winners. A payment that counts here is firm, and so is its funding. */
    public Ledger firm() {
        return firm;
    }

    public Slots slots() {
        return slots;
    }

    public LedgerTerms terms() {
        return terms;
    }

    public Members members() {
        return stewards.members();
    }

    public @Nullable Fact fact(Hash id) {
        return facts.get(id);
    }

    /** What the steward has added to a member's balance in the base. */
    public long addedMicros(PeerId member) {
        return stewards.addedMicros(member);
    }

    /** Reads the whole history. */
    public void forEach(Consumer<Fact> action) {
        facts.forEach(action);
    }

    /** The ends of a steward's chain, in ascending order: none or one, unless the steward was restored. */
    public List<Hash> heads(PeerId steward) {
        return stewards.heads(steward);
    }

    /** Returns false, and changes nothing, if the fact is invalid or known. */
    public boolean add(Fact fact) {
        if (!fact.isValid() || facts.get(fact.id()) != null) {
            return false;
        }
        facts.put(fact.id(), fact);
        if (fact instanceof Candidate candidate) {
            slots.add(candidate);
            update(candidate.slot());
        } else if (fact instanceof Testimony testimony) {
            testimonies.put(testimony.id(), testimony);
            hear(testimony).forEach(this::update);
        } else {
            if (fact instanceof Seal seal) {
                slots.add(seal);
            }
            apply(stewards.add((StewardAct) fact));
        }
        return true;
    }

    /** Changes the member list. */
    public void follow(Members members) {
        List<PeerId> before = members().witnesses();
        list.put(IN_FORCE, members);
        List<Hash> changed = stewards.follow(members);
        if (!before.equals(members.witnesses())) {
            hearAgain(peer -> before.contains(peer) != members.witnesses().contains(peer));
        }
        apply(changed);
        stewards.admitted().forEach(this::updateGrant);
        List.copyOf(slots.unsealed()).forEach(this::update);
    }

    /** Returns the slots in which the testimony counts. */
    private List<Slot> hear(Testimony testimony) {
        List<Hash> counted = new ArrayList<>();
        List<Slot> open = new ArrayList<>();
        if (members().witnesses().contains(testimony.witness())) {
            for (Hash id : testimony.ids()) {
                if (!(facts.get(id) instanceof Candidate candidate)) {
                    counted.add(id);
                } else if (slots.isOpen(candidate.slot())) {
                    counted.add(id);
                    open.add(candidate.slot());
                    if (!terms.has(Rule.LASTING_TESTIMONY)) {
                        slots.candidates(candidate.slot())
                                .forEach(rival -> votes.forget(rival.id(), testimony.witness()::equals));
                    }
                }
            }
        }
        votes.add(testimony, counted);
        return open;
    }

    /** @param changed admissions and seals that have begun or ceased to count, or have another seniority */
    private void apply(List<Hash> changed) {
        if (changed.stream().anyMatch(id -> stewards.seniority(id) == null && facts.get(id) instanceof Seal)) {
            // A list has left out seals of a former steward, so their slots are open again.
            hearAgain(witness -> true);
        }
        for (Hash id : changed) {
            Fact act = facts.get(id);
            if (act instanceof Admission admission) {
                updateGrant(admission.member());
            } else if (act instanceof Addition addition) {
                updateGrant(addition.member());
            } else if (act instanceof Seal seal) {
                seal.ids().forEach(this::updateSlotOf);
            }
        }
    }

    /** Reads all testimony, which only a change of witnesses or the loss of a seal needs. */
    private void hearAgain(Predicate<PeerId> witnesses) {
        votes.forgetWitnesses(witnesses);
        testimonies.forEach(testimony -> {
            if (witnesses.test(testimony.witness())) {
                hear(testimony);
            }
        });
    }

    private void updateGrant(PeerId member) {
        ledger.create(member, stewards.grantMicros(member), stewards.carriedMicros(member));
        firm.create(member, stewards.grantMicros(member), stewards.carriedMicros(member));
    }

    private void updateSlotOf(Hash id) {
        if (facts.get(id) instanceof Candidate candidate) {
            update(candidate.slot());
        }
    }

    private void update(Slot slot) {
        Slots.Standing before = slots.reviewed(slot);
        Slots.Standing after = slots.review(slot);
        if (before == null || !before.winner().equals(after.winner())) {
            ledger.follow(slot, after.winner());
        }
        if (before == null || !Objects.equals(before.decided(), after.decided())) {
            firm.follow(slot, after.decided());
        }
        observer.slotChanged(slot);
    }
}
