package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.store.Added;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The testimony that can rank a statement: that of the witnesses on the path, for what is unsealed or has not arrived. */
final class Votes {
    /** One id of a testimony. */
    record Vote(
            PeerId witness, Hash testimony, @Added @Nullable Hash term) {}

    private final Map<Hash, List<Vote>> byCandidate;

    /** How many votes each testimony still has here. */
    private final Map<Hash, Integer> remaining;

    private final History.Observer observer;

    Votes(Store store, History.Observer observer) {
        this.byCandidate = store.backlog("votes", Codec.HASH, Codec.listOf(Vote.class));
        this.remaining = store.backlog("votes.remaining", Codec.HASH, Codec.of(Integer.class));
        this.observer = observer;
    }

    List<Vote> of(Hash candidate) {
        return byCandidate.getOrDefault(candidate, List.of());
    }

    /** @param unsealed those of the testimony's ids that still matter */
    void add(Testimony testimony, List<Hash> unsealed) {
        Vote vote = new Vote(testimony.witness(), testimony.id(), testimony.term());
        // Witnesses name much the same ids, so most of these can share one list.
        List<Vote> earlier = List.of();
        List<Vote> withVote = List.of(vote);
        for (Hash id : unsealed) {
            if (!of(id).equals(earlier)) {
                earlier = of(id);
                withVote = Lists.with(earlier, vote);
            }
            byCandidate.put(id, withVote);
        }
        if (!unsealed.isEmpty()) {
            remaining.put(testimony.id(), unsealed.size());
        }
        observer.testimonyMatters(testimony.id(), !unsealed.isEmpty());
    }

    void forget(Hash candidate) {
        forget(candidate, witness -> true);
    }

    void forget(Hash candidate, Predicate<PeerId> witnesses) {
        List<Vote> kept = new ArrayList<>();
        for (Vote vote : of(candidate)) {
            if (!witnesses.test(vote.witness())) {
                kept.add(vote);
            } else if (remaining.merge(vote.testimony(), -1, Integer::sum) == 0) {
                remaining.remove(vote.testimony());
                observer.testimonyMatters(vote.testimony(), false);
            }
        }
        byCandidate.compute(candidate, (id, old) -> kept.isEmpty() ? null : List.copyOf(kept));
    }

    /** Leaves it to the caller to {@link #add} each testimony again. */
    void forgetAll() {
        byCandidate.clear();
        remaining.clear();
    }
}
