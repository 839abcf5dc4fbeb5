package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.Seal;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rule of slots. A sealed statement wins, an earlier steward's first. Otherwise the one with a quorum in the latest term wins, and
 * then the one for which most of the present witnesses have testified. Ties go to the higher total, then to the lower id.
 */
public final class Slots {
    /** Proof that a witness has signed for two rivals in one term: the ids of its testimonies, and of the rivals that they name. */
    public record DoubleTestimony(Hash testimony, Hash candidate, Hash otherTestimony, Hash rival) {}

    /** A slot's winner, and the same again if it is decided. */
    record Standing(Candidate winner, @Nullable Candidate decided) {}

    private static final int UNSEALED = Integer.MAX_VALUE;

    private final LedgerTerms terms;
    private final Stewards stewards;
    private final Votes votes;
    private final Terms offices;
    private final Table<Slot, List<Candidate>> candidates;

    /** For each id the seals that name it, whether they count or not. */
    private final Table<Hash, List<Hash>> seals;

    private final Map<Slot, Standing> unsealed;
    private final Map<PeerId, DoubleTestimony> doubleTestimonies;

    private final Comparator<Candidate> ranking = Comparator.<Candidate>comparingInt(this::seniority)
            .thenComparingInt(this::quorumRank)
            .thenComparingInt(candidate -> seniority(candidate) == UNSEALED ? -supporters(candidate) : 0)
            .thenComparingLong(candidate -> candidate instanceof Outcome outcome ? -outcome.totalMicros() : 0)
            .thenComparing(Candidate::id);

    Slots(Store store, LedgerTerms terms, Terms offices, Stewards stewards, Votes votes) {
        this.offices = offices;
        this.terms = terms;
        this.stewards = stewards;
        this.votes = votes;
        this.candidates = store.history("slots.candidates", Codec.of(Slot.class), Codec.listOf(Candidate.class));
        this.seals = store.history("slots.seals", Codec.HASH, Codec.listOf(Hash.class));
        this.unsealed = store.backlog("slots.unsealed", Codec.of(Slot.class), Codec.of(Standing.class));
        this.doubleTestimonies = store.summary("slots.double_testimonies", Codec.PEER, Codec.of(DoubleTestimony.class));
    }

    public List<Candidate> candidates(Slot slot) {
        List<Candidate> known = candidates.get(slot);
        return known == null ? List.of() : known;
    }

    /** Null for an empty slot. */
    public @Nullable Candidate winner(Slot slot) {
        List<Candidate> rivals = candidates(slot);
        return rivals.isEmpty() ? null : best(rivals);
    }

    /** The winner if it is sealed or has a quorum in the present term; otherwise null. */
    public @Nullable Candidate decided(Slot slot) {
        Candidate winner = winner(slot);
        return winner != null && isDecided(winner) ? winner : null;
    }

    /** The slots that have a candidate and no sealed one. */
    public Set<Slot> unsealed() {
        return Collections.unmodifiableSet(unsealed.keySet());
    }

    /** Whether a statement is sealed, or has a quorum in the present term. Of two such rivals only the winner counts. */
    public boolean isDecided(Fact statement) {
        return hasQuorum(statement) || isSealed(statement);
    }

    public boolean isSealed(Fact statement) {
        return seniority(statement) != UNSEALED;
    }

    /** Whether a witness has testified for an unsealed statement in the present term. */
    public boolean hasTestified(PeerId witness, Fact statement) {
        return hasTestified(witness, votes.of(statement.id()), offices.present());
    }

    private boolean hasTestified(PeerId witness, List<Votes.Vote> given, Term term) {
        for (Votes.Vote vote : given) {
            if (vote.witness().equals(witness)
                    && (Objects.equals(vote.term(), term.name()) || !terms.has(Rule.VOTE_NAMES_TERM))) {
                return true;
            }
        }
        return false;
    }

    /** Whether a witness may testify for it: no former term can have decided for a rival since its own last quorum, or the last forced term. */
    public boolean isFree(Candidate candidate) {
        List<Term> path = offices.path();
        for (int i = path.size() - 1; i > 0 && !path.get(i).isForced() && terms.has(Rule.CARRY_OVER); i--) {
            Term former = path.get(i - 1);
            if (hasQuorum(candidate, path.get(i)) || hasQuorum(candidate, former)) {
                return true;
            }
            for (Candidate rival : candidates(candidate.slot())) {
                if (!rival.equals(candidate) && testimonies(rival, former) > 0) {
                    return false;
                }
            }
        }
        return true;
    }

    /** The same for any candidate in an unsealed slot. */
    public boolean hasTestified(PeerId witness, Slot slot) {
        return candidates(slot).stream().anyMatch(candidate -> hasTestified(witness, candidate));
    }

    /** The witnesses that have testified for an unsealed statement in the present term. */
    public int testimonies(Fact statement) {
        return testimonies(statement, offices.present());
    }

    private int testimonies(Fact statement, Term term) {
        List<Votes.Vote> given = votes.of(statement.id());
        int count = 0;
        for (PeerId witness : term.witnesses()) {
            count += hasTestified(witness, given, term) ? 1 : 0;
        }
        return count;
    }

    /**
     * The present witnesses that have testified for a candidate in one of their terms on the path. Other testimony has not spread when a
     * term begins, and would split its witnesses.
     */
    private int supporters(Candidate candidate) {
        List<Votes.Vote> given = votes.of(candidate.id());
        return (int) offices.present().witnesses().stream()
                .filter(witness -> offices.path().stream()
                        .anyMatch(term -> term.witnesses().contains(witness) && hasTestified(witness, given, term)))
                .count();
    }

    /** Lower for a later term with a quorum. */
    private int quorumRank(Candidate candidate) {
        List<Term> path = offices.path();
        int place = terms.has(Rule.OLD_QUORUM_RANKS) && !isSealed(candidate) ? path.size() : 0;
        while (place > 0 && !hasQuorum(candidate, path.get(place - 1))) {
            place--;
        }
        return -place;
    }

    /** The ids of the testimonies for a candidate in an unsealed slot. */
    public List<Hash> testimonyIds(Candidate candidate) {
        return votes.of(candidate.id()).stream().map(Votes.Vote::testimony).toList();
    }

    /** The first proof against each witness. It changes no balance, and an honest witness that was restored can cause one. */
    public Map<PeerId, DoubleTestimony> doubleTestimonies() {
        return Collections.unmodifiableMap(doubleTestimonies);
    }

    void add(Candidate candidate) {
        candidates.put(candidate.slot(), Lists.with(candidates(candidate.slot()), candidate));
    }

    void add(Seal seal) {
        List<Hash> only = List.of(seal.id());
        for (Hash id : seal.ids()) {
            List<Hash> known = seals.get(id);
            seals.put(id, known == null ? only : Lists.with(known, seal.id()));
        }
    }

    /** Removes a sealed statement that has no rival. */
    void forget(Candidate candidate) {
        candidates.remove(candidate.slot());
        seals.remove(candidate.id());
    }

    /** Whether a slot that has a candidate can still be won by testimony. */
    boolean isOpen(Slot slot) {
        return unsealed.containsKey(slot) || seniority(best(candidates(slot))) == UNSEALED;
    }

    /** What the last {@link #review} has found in an unsealed slot; null for any other. */
    @Nullable
    Standing reviewed(Slot slot) {
        return unsealed.get(slot);
    }

    /** Whether a {@link #review} would find nothing new after a testimony: it has no rival, and has too few votes or its quorum already. */
    boolean standsAfterTestimony(Candidate candidate) {
        Standing standing = unsealed.get(candidate.slot());
        return standing != null
                && terms.has(Rule.LASTING_TESTIMONY)
                && terms.has(Rule.PRESENT_QUORUM)
                && (standing.decided() != null
                        || votes.of(candidate.id()).size()
                                < terms.quorum(offices.present().witnesses().size()))
                && candidates(candidate.slot()).size() == 1;
    }

    /** Brings the summary up to date after a change in a slot. */
    Standing review(Slot slot) {
        List<Candidate> rivals = candidates(slot);
        if (rivals.size() > 1) {
            findDoubleTestimony(rivals);
        }
        Candidate winner = best(rivals);
        boolean isSealed = seniority(winner) != UNSEALED;
        Standing standing = new Standing(winner, isSealed || hasQuorum(winner) ? winner : null);
        if (isSealed) {
            unsealed.remove(slot);
            rivals.forEach(rival -> votes.forget(rival.id()));
        } else {
            unsealed.put(slot, standing);
        }
        return standing;
    }

    private Candidate best(List<Candidate> rivals) {
        return rivals.size() == 1 ? rivals.get(0) : Collections.min(rivals, ranking);
    }

    private boolean hasQuorum(Fact statement) {
        return terms.has(Rule.PRESENT_QUORUM)
                ? hasQuorum(statement, offices.present())
                : offices.path().stream().anyMatch(term -> hasQuorum(statement, term));
    }

    private boolean hasQuorum(Fact statement, Term term) {
        return testimonies(statement, term) >= terms.quorum(term.witnesses().size());
    }

    private void findDoubleTestimony(List<Candidate> rivals) {
        record Said(Hash testimony, Hash candidate) {}
        record Seat(PeerId witness, @Nullable Hash term) {}
        Map<Seat, Said> first = new LinkedHashMap<>();
        for (Candidate rival : rivals) {
            for (Votes.Vote vote : votes.of(rival.id())) {
                Said said = first.putIfAbsent(
                        new Seat(vote.witness(), vote.term()), new Said(vote.testimony(), rival.id()));
                if (said != null && !said.candidate().equals(rival.id())) {
                    doubleTestimonies.putIfAbsent(
                            vote.witness(),
                            new DoubleTestimony(said.testimony(), said.candidate(), vote.testimony(), rival.id()));
                }
            }
        }
    }

    private int seniority(Fact candidate) {
        int earliest = UNSEALED;
        for (Hash seal : Objects.requireNonNullElse(seals.get(candidate.id()), List.<Hash>of())) {
            Integer seniority = stewards.seniority(seal);
            earliest = seniority == null ? earliest : Math.min(earliest, seniority);
        }
        return earliest;
    }
}
