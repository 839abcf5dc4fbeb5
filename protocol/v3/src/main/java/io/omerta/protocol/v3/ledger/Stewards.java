package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.Seal;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The rules of money and of stewards. All admissions and seals of the present steward count, and of a former one those that lead to a
 * pinned head. A member gets the highest grant that was signed for it, at most the member list's.
 */
final class Stewards {
    /** An admission, or a seal without its ids. */
    private final Map<Hash, StewardAct> acts;

    /** Of the acts that count. An earlier steward has a lower number. */
    private Map<Hash, Integer> seniorities = new LinkedHashMap<>();

    private final Map<PeerId, Long> highestGrants = new LinkedHashMap<>();

    /** Where a pinned chain breaks off, because the act has not arrived. */
    private final Set<Hash> awaited = new LinkedHashSet<>();

    private final Map<PeerId, Set<Hash>> heads = new LinkedHashMap<>();
    private final Set<Hash> followed = new LinkedHashSet<>();
    private Members members;

    Stewards(Store store, Members members) {
        this.acts = store.summary("steward.acts");
        this.members = members;
        acts.values().forEach(this::moveHead);
        follow(members);
    }

    Members members() {
        return members;
    }

    /** Null for an act that does not count. */
    @Nullable
    Integer seniority(Hash act) {
        return seniorities.get(act);
    }

    long grantMicros(PeerId member) {
        return Math.min(highestGrants.getOrDefault(member, 0L), members.grantMicros());
    }

    Set<PeerId> admitted() {
        return highestGrants.keySet();
    }

    /** The acts of a steward that none of its others follows: one, unless it was restored. */
    List<Hash> heads(PeerId steward) {
        return List.copyOf(heads.getOrDefault(steward, Collections.emptySet()));
    }

    /** Returns the acts whose seniority has changed. */
    List<Hash> add(StewardAct act) {
        acts.put(act.id(), act instanceof Seal ? new Seal(act.id(), act.steward(), act.previous(), List.of()) : act);
        moveHead(act);
        if (awaited.contains(act.id())) {
            return follow(members);
        }
        return countIfPresent(act) ? List.of(act.id()) : List.of();
    }

    /** Returns the acts whose seniority has changed. */
    List<Hash> follow(Members list) {
        Map<Hash, Integer> before = seniorities;
        members = list;
        seniorities = new LinkedHashMap<>();
        highestGrants.clear();
        awaited.clear();
        for (int seniority = 0; seniority < list.pinned().size(); seniority++) {
            countChain(list.pinned().get(seniority), seniority);
        }
        acts.values().forEach(this::countIfPresent);
        return acts.keySet().stream()
                .filter(id -> !Objects.equals(before.get(id), seniority(id)))
                .toList();
    }

    private void moveHead(StewardAct act) {
        Set<Hash> own = heads.computeIfAbsent(act.steward(), unused -> new TreeSet<>());
        if (!followed.contains(act.id())) {
            own.add(act.id());
        }
        if (act.previous() != null) {
            followed.add(act.previous());
            own.remove(act.previous());
        }
    }

    private void countChain(Hash head, int seniority) {
        StewardAct last = acts.get(head);
        for (Hash id = head; id != null; ) {
            StewardAct act = acts.get(id);
            if (act == null || last == null) {
                awaited.add(id);
                return;
            }
            if (!act.steward().equals(last.steward())) {
                return;
            }
            count(act, seniority);
            id = act.previous();
        }
    }

    private boolean countIfPresent(StewardAct act) {
        boolean isPresent = act.steward().equals(members.steward());
        if (isPresent) {
            count(act, members.pinned().size());
        }
        return isPresent;
    }

    private void count(StewardAct act, int seniority) {
        seniorities.putIfAbsent(act.id(), seniority);
        if (act instanceof Admission admission) {
            highestGrants.merge(admission.member(), Math.max(0, admission.grantMicros()), Math::max);
        }
    }
}
