package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.Seal;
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
 * The rule of slots. A sealed statement wins, an earlier steward's first. Otherwise the one with the most testimonies of present
 * witnesses wins. Ties go to the higher total, then to the lower id.
 */
public final class Slots {
    /** Proof that a witness has signed for two rivals: the ids of its testimonies, and of the rivals that they name. */
    public record DoubleTestimony(Hash testimony, Hash candidate, Hash otherTestimony, Hash rival) {}

    /** A slot's winner, and the same again if it is decided. */
    record Standing(Candidate winner, @Nullable Candidate decided) {}

    private static final int UNSEALED = Integer.MAX_VALUE;

    private final LedgerTerms terms;
    private final Stewards stewards;
    private final Votes votes;
    private final Table<Slot, List<Candidate>> candidates;

    /** For each id the seals that name it, whether they count or not. */
    private final Table<Hash, List<Hash>> seals;

    private final Map<Slot, Standing> unsealed;
    private final Map<PeerId, DoubleTestimony> doubleTestimonies;

    private final Comparator<Candidate> ranking = Comparator.comparingInt(this::seniority)
            .thenComparingInt(candidate -> seniority(candidate) == UNSEALED ? -testimonies(candidate) : 0)
            .thenComparingLong(candidate -> candidate instanceof Outcome outcome ? -outcome.totalMicros() : 0)
            .thenComparing(Candidate::id);

    Slots(Store store, LedgerTerms terms, Stewards stewards, Votes votes) {
        this.terms = terms;
        this.stewards = stewards;
        this.votes = votes;
        this.candidates = store.history("slots.candidates", Codec.of(Slot.class), Codec.listOf(Candidate.class));
        this.seals = store.history("slots.seals", Codec.HASH, Codec.listOf(Hash.class));
        this.unsealed = store.commonSummary("slots.unsealed", Codec.of(Slot.class), Codec.of(Standing.class));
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

    /** The winner if it is sealed or has the testimony of a quorum; otherwise null. */
    public @Nullable Candidate decided(Slot slot) {
        Candidate winner = winner(slot);
        return winner != null && (hasQuorum(winner) || seniority(winner) != UNSEALED) ? winner : null;
    }

    /** The slots that have a candidate and no sealed one. */
    public Set<Slot> unsealed() {
        return Collections.unmodifiableSet(unsealed.keySet());
    }

    /** Whether a present witness has testified for a candidate in an unsealed slot. */
    public boolean hasTestified(PeerId witness, Candidate candidate) {
        return votes.has(candidate.id(), witness);
    }

    /** Whether a present witness has testified for any candidate in an unsealed slot. */
    public boolean hasTestified(PeerId witness, Slot slot) {
        return candidates(slot).stream().anyMatch(candidate -> hasTestified(witness, candidate));
    }

    /** The present witnesses that have testified for a candidate in an unsealed slot. */
    public int testimonies(Candidate candidate) {
        return votes.count(candidate.id(), witnesses());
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

    /** Whether a slot that has a candidate can still be won by testimony. */
    boolean isOpen(Slot slot) {
        return unsealed.containsKey(slot) || seniority(best(candidates(slot))) == UNSEALED;
    }

    /** What the last {@link #review} has found in an unsealed slot; null for any other. */
    @Nullable
    Standing reviewed(Slot slot) {
        return unsealed.get(slot);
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

    private boolean hasQuorum(Candidate candidate) {
        return testimonies(candidate) >= terms.quorum(witnesses().size());
    }

    private void findDoubleTestimony(List<Candidate> rivals) {
        record Said(Hash testimony, Hash candidate) {}
        Map<PeerId, Said> first = new LinkedHashMap<>();
        for (Candidate rival : rivals) {
            for (Votes.Vote vote : votes.of(rival.id())) {
                Said said = first.putIfAbsent(vote.witness(), new Said(vote.testimony(), rival.id()));
                if (said != null && !said.candidate().equals(rival.id())) {
                    doubleTestimonies.putIfAbsent(
                            vote.witness(),
                            new DoubleTestimony(said.testimony(), said.candidate(), vote.testimony(), rival.id()));
                }
            }
        }
    }

    private int seniority(Candidate candidate) {
        int earliest = UNSEALED;
        for (Hash seal : Objects.requireNonNullElse(seals.get(candidate.id()), List.<Hash>of())) {
            Integer seniority = stewards.seniority(seal);
            earliest = seniority == null ? earliest : Math.min(earliest, seniority);
        }
        return earliest;
    }

    private List<PeerId> witnesses() {
        return stewards.members().witnesses();
    }
}
