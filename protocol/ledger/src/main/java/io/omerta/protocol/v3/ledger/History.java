package io.omerta.protocol.v3.ledger;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Follow;
import io.omerta.protocol.v3.ledger.Fact.OfOffice;
import io.omerta.protocol.v3.ledger.Fact.Origin;
import io.omerta.protocol.v3.ledger.Fact.Seal;
import io.omerta.protocol.v3.ledger.Fact.SignOff;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A set of statements, with the offices and the two ledgers that follow from them. For one owner, equal sets give equal results, in
 * whichever order they came about. A statement costs time for the entries that it moves, not for the length of the history.
 */
public final class History {
    /** Is told of changes while they are made, so it must only take notes. */
    public interface Observer {
        Observer NONE = new Observer() {};

        /** A slot has a new candidate, testimony or seal, or the term has changed. */
        default void slotChanged(Slot slot) {}

        /** The slot that {@link #slotChanged} names next has rivals. */
        default void contested() {}

        /** It has another decided winner, or its first. */
        default void decided() {}

        /** There is a new statement of office, or the {@link History#unsealedActs} or their testimony have changed. */
        default void officesChanged() {}

        /** An entry has left the ledger's winning chain. */
        default void displaced(Entry entry) {}

        /** An entry may have begun or ceased to count in either ledger. Clearing is put off, so this can come while one is read. */
        default void recounted(Entry entry) {}

        /** Whether a testimony or sign-off is of a witness on the path, and names anything that is not sealed. */
        default void testimonyMatters(Hash testimony, boolean matters) {}
    }

    private final LedgerTerms terms;
    private final Observer observer;
    private final Table<Hash, Fact> facts;
    private final Table<Hash, Testimony> testimonies;
    private final Follows follows;
    private final Terms offices;
    private final Roll roll;
    private final Map<Hash, StewardAct> unsealedActs = new LinkedHashMap<>();
    private final Stewards stewards;
    private final Votes votes;
    private final Slots slots;
    private final Ledger ledger;
    private final Ledger firm;

    /** Of the owner that the store names, if any. */
    public History(Store store, LedgerTerms terms, Members first, Observer observer) {
        this(store, terms, first, null, observer);
    }

    /**
     * @param first what a new store {@linkplain Follows#assumed assumes}
     * @param owner whose follows count
     */
    public History(Store store, LedgerTerms terms, Members first, @Nullable PeerId owner, Observer observer) {
        this.terms = terms;
        this.observer = observer;
        this.facts = store.history("facts", Codec.HASH, Codec.of(Fact.class));
        this.testimonies = store.history("testimonies", Codec.HASH, Codec.of(Testimony.class));
        this.follows = new Follows(store, owner, first);
        this.offices = new Terms(store, "terms", terms, facts, follows, this::needsOf, this::signedOff);
        this.stewards = new Stewards(store, terms, offices.members());
        this.roll = new Roll(
                terms,
                follows,
                new Terms(
                        store,
                        "roll",
                        terms,
                        facts,
                        follows,
                        fact -> fact.needs().offices(),
                        testimony -> {}),
                stewards);
        this.votes = new Votes(store, observer);
        this.slots = new Slots(store, terms, offices, stewards, votes);
        stewards.acts().forEach(this::noteIfUnsealed);
        this.ledger = new Ledger(store, "ledger", terms, slots::winner, observer::displaced, observer::recounted);
        this.firm = new Ledger(store, "firm", terms, slots::decided, entry -> {}, observer::recounted);
        if (terms.base() != null && ledger.isNew()) {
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

    /** The terms by which the ledgers go. Each statement of office counts here once all that it names has arrived. */
    public Terms offices() {
        return offices;
    }

    /** Whether a witness has left the present term. A sign-off binds it also while something that it names is missing here. */
    public boolean hasSignedOff(PeerId witness) {
        for (Terms.Signed signed : roll.terms().signOffsIn(offices.present())) {
            if (signed.witness().equals(witness)) {
                return true;
            }
        }
        return false;
    }

    /** The witnesses whose sign-offs name something that is missing here. They testify no more, and begin no term. */
    public List<PeerId> strandedWitnesses() {
        return roll.terms().signOffsIn(offices.present()).stream()
                .filter(signed -> !offices.signOffsIn(offices.present()).contains(signed))
                .map(Terms.Signed::witness)
                .toList();
    }

    public Roll roll() {
        return roll;
    }

    public Follows follows() {
        return follows;
    }

    /** All acts that count in the ledger. Seals are without their ids. */
    public Collection<StewardAct> acts() {
        return Collections.unmodifiableCollection(stewards.acts());
    }

    /** The witnessed acts that count and have no seal. */
    public Collection<StewardAct> unsealedActs() {
        return Collections.unmodifiableCollection(unsealedActs.values());
    }

    /** Whether a steward's act counts in the ledger. */
    public boolean counts(StewardAct act) {
        return stewards.seniority(act.id()) != null;
    }

    /** Whether an act that counts does so in the firm ledger too. */
    public boolean isDecided(StewardAct act) {
        return !act.isWitnessed() || !terms.has(Rule.WITNESSED_ADMISSIONS) || slots.isDecided(act);
    }

    /**
     * The last acts that count, in the order of their stewards. Only those that a member list pins need not have arrived. Otherwise a
     * steward could pin an admission that it keeps secret until long after its term.
     */
    public List<Hash> countedHeads() {
        List<Hash> ofList = offices.first().pinned();
        return Stream.concat(members().pinned().stream(), heads(members().steward()).stream())
                .filter(head -> facts.get(head) instanceof StewardAct || ofList.contains(head))
                .distinct()
                .toList();
    }

    /** A history without statements, for the same owner. */
    public History emptyLike(Store store) {
        History empty = new History(store, terms, follows.assumed(), follows.owner(), Observer.NONE);
        Optional.ofNullable(follows.origin()).ifPresent(empty::follow);
        return empty;
    }

    public @Nullable Fact fact(Hash id) {
        return facts.get(id);
    }

    /** What the steward has added to a member's balance in the base. */
    public long addedMicros(PeerId member) {
        return stewards.addedMicros(member, act -> true);
    }

    /** Reads the whole history. */
    public void forEach(Consumer<Fact> action) {
        facts.forEach(action);
    }

    /** The ends of a steward's chains, in ascending order: at most one of each, unless the steward was restored. */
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
            count(testimony);
        } else if (fact instanceof StewardAct act) {
            if (act instanceof Seal seal) {
                slots.add(seal);
            }
            apply(stewards.add(act));
            roll.add(act);
        } else if (fact instanceof Follow follow) {
            follows.add(follow);
        }
        followOffices(offices.add(fact), roll.terms().add(fact));
        if (fact instanceof OfOffice) {
            observer.officesChanged();
        }
        return true;
    }

    /** For the {@link Pruner}. A seal stays, without its ids. */
    void forget(Fact fact) {
        switch (fact) {
            case Candidate candidate -> {
                facts.remove(fact.id());
                slots.forget(candidate);
                // The chains keep this entry, which the next one extends, until that is forgotten too.
                if (candidate instanceof Entry entry && entry.previous() != null) {
                    ledger.forget(entry.previous());
                    firm.forget(entry.previous());
                }
            }
            case Testimony _ -> {
                facts.remove(fact.id());
                testimonies.remove(fact.id());
            }
            case Seal seal -> facts.put(seal.id(), new Seal(seal.id(), seal.steward(), seal.previous(), List.of()));
            default -> {}
        }
    }

    /** Says whose member lists count while the owner follows nothing else. */
    public void follow(Origin origin) {
        if (!origin.equals(follows.origin())) {
            follows.set(origin);
            var unused = roll.terms().choose();
            followOffices(offices.choose(), true);
        }
    }

    /** Changes what holds without a member list. */
    public void assume(Members members) {
        follows.assume(members);
        followOffices(offices.choose(), roll.terms().choose());
    }

    private List<Hash> needsOf(OfOffice fact) {
        List<Hash> testified = fact instanceof SignOff off && terms.has(Rule.SIGN_OFF_WAITS) ? off.ids() : List.of();
        return Stream.of(testified, fact.needs().money(), fact.needs().offices())
                .flatMap(List::stream)
                .toList();
    }

    private void signedOff(Testimony testimony) {
        count(testimony);
        observer.officesChanged();
    }

    private void count(Testimony testimony) {
        testimonies.put(testimony.id(), testimony);
        for (Fact named : hear(testimony)) {
            if (named instanceof Candidate candidate && slots.standsAfterTestimony(candidate)) {
                observer.slotChanged(candidate.slot());
            } else {
                update(named);
            }
        }
    }

    private void followOffices(boolean haveTermsChanged, boolean hasRollChanged) {
        if (haveTermsChanged) {
            List<Hash> changed = stewards.follow(offices.members());
            hearAgain();
            apply(changed);
            stewards.admitted().forEach(this::updateGrant);
            List.copyOf(slots.unsealed()).forEach(this::update);
            observer.officesChanged();
        }
        if (hasRollChanged) {
            roll.rebuild();
        }
    }

    /** Returns the statements for which the testimony counts. */
    private List<Fact> hear(Testimony testimony) {
        List<Hash> counted = new ArrayList<>();
        List<Fact> open = new ArrayList<>();
        for (Hash id : isOfWitness(testimony) ? testimony.ids() : List.<Hash>of()) {
            Fact named = facts.get(id);
            if (named instanceof Candidate candidate
                    ? slots.isOpen(candidate.slot())
                    : named == null || !slots.isSealed(named)) {
                counted.add(id);
                if (named != null) {
                    open.add(named);
                }
                if (named instanceof Candidate candidate && !terms.has(Rule.LASTING_TESTIMONY)) {
                    slots.candidates(candidate.slot())
                            .forEach(rival -> votes.forget(rival.id(), testimony.witness()::equals));
                }
            }
        }
        votes.add(testimony, counted);
        return open;
    }

    private boolean isOfWitness(Testimony testimony) {
        return offices.present().witnesses().contains(testimony.witness())
                || offices.path().stream()
                        .anyMatch(term -> term.witnesses().contains(testimony.witness())
                                && (Objects.equals(term.name(), testimony.term()) || !terms.has(Rule.VOTE_NAMES_TERM)));
    }

    /** @param changed acts that have begun or ceased to count, or have another seniority */
    private void apply(List<Hash> changed) {
        for (Hash id : changed) {
            Fact act = requireNonNull(facts.get(id));
            if (act instanceof Seal seal) {
                seal.ids().stream().map(facts::get).filter(Objects::nonNull).forEach(this::update);
            } else {
                update(act);
            }
        }
    }

    /** Reads all testimony, which only a change of the terms needs: it has other witnesses, or has cancelled seals. */
    private void hearAgain() {
        votes.forgetAll();
        testimonies.forEach(this::hear);
    }

    private void updateGrant(PeerId member) {
        ledger.create(member, stewards.grantMicros(member, act -> true), stewards.carriedMicros(member, act -> true));
        firm.create(
                member, stewards.grantMicros(member, this::isDecided), stewards.carriedMicros(member, this::isDecided));
    }

    private void update(Fact named) {
        if (named instanceof Candidate candidate) {
            update(candidate.slot());
        } else if (named instanceof StewardAct act) {
            if (act.isWitnessed()) {
                noteIfUnsealed(act);
                if (slots.isSealed(act)) {
                    votes.forget(act.id());
                }
                observer.officesChanged();
            }
            Optional.ofNullable(Stewards.beneficiary(act)).ifPresent(this::updateGrant);
        }
    }

    private void noteIfUnsealed(StewardAct act) {
        if (act.isWitnessed() && counts(act) && !slots.isSealed(act)) {
            unsealedActs.put(act.id(), act);
        } else {
            unsealedActs.remove(act.id());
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
            if (after.decided() != null) {
                observer.decided();
            }
        }
        if (slots.candidates(slot).size() > 1) {
            observer.contested();
        }
        observer.slotChanged(slot);
    }
}
