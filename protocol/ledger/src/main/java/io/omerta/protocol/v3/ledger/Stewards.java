package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.v3.ledger.Fact.Addition;
import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.Seal;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules of money and of stewards. All admissions and seals of the present steward count, and of a former one those that lead to a
 * pinned head. A member gets the highest grant that was signed for it, at most the member list's, less what it had before the base.
 */
final class Stewards {
    /** @param earlier the act of the same signer that arrived before this one */
    record Filed(StewardAct act, @Nullable Hash earlier) {}

    /** Every admission, and every seal without its ids. Anybody can sign these, so they are not in the heap. */
    private final Table<Hash, Filed> filed;

    private final Table<PeerId, Hash> lastFiled;

    /** Those that count. */
    private final Map<Hash, StewardAct> acts;

    /** Of the acts that count. An earlier steward has a lower number. */
    private Map<Hash, Integer> seniorities = new LinkedHashMap<>();

    private final Map<PeerId, Long> highestGrants = new LinkedHashMap<>();

    private final Map<PeerId, Long> highestAdditions = new LinkedHashMap<>();

    /** Where a pinned chain breaks off, because the act has not arrived. */
    private final Set<Hash> awaited = new LinkedHashSet<>();

    /** Of the present steward; null until somebody asks, which only a steward's node does. */
    private @Nullable Heads heads;

    /** The seniority of each steward all of whose acts count. */
    private final Map<PeerId, Integer> inOffice = new LinkedHashMap<>();

    private final LedgerTerms terms;
    private Members members;

    Stewards(Store store, LedgerTerms terms, Members members) {
        this.terms = terms;
        this.acts = store.commonSummary("steward.acts", Codec.HASH, Codec.of(StewardAct.class));
        this.filed = store.history("steward.filed", Codec.HASH, Codec.of(Filed.class));
        this.lastFiled = store.history("steward.last_filed", Codec.PEER, Codec.HASH);
        this.members = members;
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
        Base.Opening opening = terms.base() == null ? null : terms.base().opening(member);
        long micros = Math.min(highestGrants.getOrDefault(member, 0L), members.grantMicros());
        return Math.max(0, micros - (opening == null ? 0 : opening.grantHadMicros()));
    }

    long addedMicros(PeerId member) {
        return highestAdditions.getOrDefault(member, 0L);
    }

    /** Without a base, additions create nothing. */
    long carriedMicros(PeerId member) {
        return terms.base() == null ? 0 : terms.base().moneyMicros(member) + addedMicros(member);
    }

    Set<PeerId> admitted() {
        return highestGrants.keySet();
    }

    /** The acts of a steward that none of its others follows: one, unless it was restored. */
    List<Hash> heads(PeerId steward) {
        if (!steward.equals(members.steward())) {
            Heads others = new Heads();
            forEachOf(steward, others::add);
            return List.copyOf(others.ids);
        }
        if (heads == null) {
            heads = new Heads();
            acts.values().stream().filter(act -> act.steward().equals(steward)).forEach(heads::add);
        }
        return List.copyOf(heads.ids);
    }

    /** Returns the acts whose seniority has changed. */
    List<Hash> add(StewardAct whole) {
        StewardAct act =
                whole instanceof Seal ? new Seal(whole.id(), whole.steward(), whole.previous(), List.of()) : whole;
        filed.put(act.id(), new Filed(act, lastFiled.get(act.steward())));
        lastFiled.put(act.steward(), act.id());
        boolean isPresent = countIfPresent(act);
        if (awaited.contains(act.id())) {
            return Stream.concat(Stream.of(act.id()), follow(members).stream())
                    .distinct()
                    .toList();
        }
        return isPresent ? List.of(act.id()) : List.of();
    }

    /** Returns the acts whose seniority has changed. */
    List<Hash> follow(Members list) {
        Map<Hash, Integer> before = seniorities;
        if (!list.steward().equals(members.steward())) {
            forEachOf(list.steward(), act -> acts.put(act.id(), act));
        }
        members = list;
        heads = null;
        seniorities = new LinkedHashMap<>();
        highestGrants.clear();
        highestAdditions.clear();
        awaited.clear();
        inOffice.clear();
        inOffice.put(list.steward(), list.pinned().size());
        for (int seniority = 0; seniority < list.pinned().size(); seniority++) {
            countChain(list.pinned().get(seniority), seniority);
        }
        List.copyOf(acts.values()).forEach(this::countIfPresent);
        List<Hash> changed = acts.keySet().stream()
                .filter(id -> !Objects.equals(before.get(id), seniority(id)))
                .toList();
        acts.keySet().retainAll(seniorities.keySet());
        return changed;
    }

    private void forEachOf(PeerId signer, Consumer<StewardAct> action) {
        for (Hash id = lastFiled.get(signer); id != null; ) {
            Filed row = Objects.requireNonNull(filed.get(id));
            action.accept(row.act());
            id = row.earlier();
        }
    }

    private @Nullable StewardAct find(Hash id) {
        Filed row = acts.containsKey(id) ? null : filed.get(id);
        return row == null ? acts.get(id) : row.act();
    }

    private void countChain(Hash head, int seniority) {
        StewardAct last = find(head);
        for (Hash id = head; id != null; ) {
            StewardAct act = find(id);
            if (act == null || last == null) {
                awaited.add(id);
                return;
            }
            if (!act.steward().equals(last.steward())) {
                return;
            }
            if (!terms.has(Rule.PINNED_HEADS)) {
                inOffice.putIfAbsent(act.steward(), seniority);
            }
            count(act, seniority);
            id = act.previous();
        }
    }

    private boolean countIfPresent(StewardAct act) {
        Integer seniority = inOffice.get(act.steward());
        if (seniority != null) {
            count(act, seniority);
        }
        if (heads != null && act.steward().equals(members.steward())) {
            heads.add(act);
        }
        return seniority != null;
    }

    private void count(StewardAct act, int seniority) {
        acts.putIfAbsent(act.id(), act);
        seniorities.putIfAbsent(act.id(), seniority);
        if (act instanceof Admission admission) {
            highestGrants.merge(admission.member(), Math.max(0, admission.grantMicros()), Math::max);
        } else if (act instanceof Addition addition) {
            highestAdditions.merge(addition.member(), addition.totalMicros(), Math::max);
        }
    }

    /** The ends of one signer's chain, from its acts in any order. */
    private static final class Heads {
        final Set<Hash> ids = new TreeSet<>();
        private final Set<Hash> followed = new LinkedHashSet<>();

        void add(StewardAct act) {
            if (!followed.contains(act.id())) {
                ids.add(act.id());
            }
            if (act.previous() != null) {
                followed.add(act.previous());
                ids.remove(act.previous());
            }
        }
    }
}
