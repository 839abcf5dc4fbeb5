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
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules of money and of stewards. All admissions and seals of the present steward count, and of a former one those that lead to a
 * pinned head. A member gets the highest grant that was signed for it, less what it had before the base. A member list caps its own admissions.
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

    /** The admissions and additions that count. */
    private final Map<PeerId, List<StewardAct>> creations = new LinkedHashMap<>();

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

    long grantMicros(PeerId member, Predicate<StewardAct> counts) {
        Base.Opening opening = terms.base() == null ? null : terms.base().opening(member);
        long micros = 0;
        for (StewardAct act : creations.getOrDefault(member, List.of())) {
            if (act instanceof Admission admission && counts.test(act)) {
                long most = act.isWitnessed() ? Long.MAX_VALUE : members.grantMicros();
                micros = Math.max(micros, Math.min(admission.grantMicros(), most));
            }
        }
        return Math.max(0, micros - (opening == null ? 0 : opening.grantHadMicros()));
    }

    long addedMicros(PeerId member, Predicate<StewardAct> counts) {
        return creations.getOrDefault(member, List.of()).stream()
                .mapToLong(act -> act instanceof Addition addition && counts.test(act) ? addition.totalMicros() : 0)
                .reduce(0, Math::max);
    }

    /** Without a base, additions create nothing. */
    long carriedMicros(PeerId member, Predicate<StewardAct> counts) {
        return terms.base() == null ? 0 : terms.base().moneyMicros(member) + addedMicros(member, counts);
    }

    Set<PeerId> admitted() {
        return creations.keySet();
    }

    /** Those that count. */
    Collection<StewardAct> acts() {
        return acts.values();
    }

    /** Whether they count or not. */
    List<StewardAct> witnessedActsOf(PeerId signer) {
        List<StewardAct> all = new ArrayList<>();
        if (signer.equals(members.steward())) {
            all.addAll(acts.values());
        } else {
            forEachOf(signer, all::add);
            Collections.reverse(all);
        }
        return all.stream()
                .filter(act -> act.isWitnessed() && act.steward().equals(signer))
                .toList();
    }

    /** The acts of a steward that none of its others follows: one for each of its chains, unless it was restored. */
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
        creations.clear();
        awaited.clear();
        inOffice.clear();
        inOffice.put(list.steward(), list.pinned().size());
        Set<Hash> seen = new LinkedHashSet<>();
        for (int seniority = 0; seniority < list.pinned().size(); seniority++) {
            countChain(list.pinned().get(seniority), seen, seniority);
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

    /**
     * The acts that lead to a head, the newest first.
     *
     * @param seen those of earlier heads, at which it ends. It gets these too.
     * @param missing is told where the chain breaks off
     */
    List<StewardAct> chain(Hash head, Set<Hash> seen, Consumer<Hash> missing) {
        List<StewardAct> chain = new ArrayList<>();
        for (Hash id = head;
                id != null && !seen.contains(id);
                id = chain.getLast().previous()) {
            StewardAct act = find(id);
            if (act == null) {
                missing.accept(id);
            }
            if (act == null
                    || (!chain.isEmpty()
                            && !act.steward().equals(chain.getFirst().steward()))) {
                break;
            }
            seen.add(id);
            chain.add(act);
        }
        return chain;
    }

    private void countChain(Hash head, Set<Hash> seen, int seniority) {
        for (StewardAct act : chain(head, seen, awaited::add)) {
            if (!terms.has(Rule.PINNED_HEADS)) {
                inOffice.putIfAbsent(act.steward(), seniority);
            }
            count(act, seniority);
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
        PeerId member = beneficiary(act);
        if (seniorities.putIfAbsent(act.id(), seniority) == null && member != null) {
            creations.put(member, Lists.with(creations.getOrDefault(member, List.of()), act));
        }
    }

    /** For whom an act creates money; null if it does not. */
    static @Nullable PeerId beneficiary(StewardAct act) {
        if (act instanceof Admission admission) {
            return admission.member();
        }
        return act instanceof Addition addition ? addition.member() : null;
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
