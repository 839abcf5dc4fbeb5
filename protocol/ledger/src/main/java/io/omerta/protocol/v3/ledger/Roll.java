package io.omerta.protocol.v3.ledger;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.KeyChange;
import io.omerta.protocol.v3.ledger.Fact.Origin;
import io.omerta.protocol.v3.ledger.Fact.Removal;
import io.omerta.protocol.v3.ledger.Fact.Roster;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.Fact.Term;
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
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rule of members and keys. A member is listed if an admission names all its removals, so a concurrent or forgotten removal wins.
 * The present network key is the one that has replaced all others. None of this needs testimony, or waits for payments.
 */
public final class Roll {
    /** What counts about one member, besides the member list. */
    private static final class Standing {
        final List<Admission> admissions = new ArrayList<>(1);

        /** Whether each is an expulsion. */
        final Map<Hash, Boolean> removals = new LinkedHashMap<>(0);
    }

    private final LedgerTerms rules;
    private final Follows follows;
    private final Terms terms;
    private final Stewards stewards;
    private final Map<Hash, StewardAct> acts = new LinkedHashMap<>();
    private final Map<PeerId, Standing> standings = new LinkedHashMap<>();
    private final Set<String> keyIds = new LinkedHashSet<>();
    private final Set<String> replaced = new LinkedHashSet<>();
    private final Set<Hash> awaited = new LinkedHashSet<>();
    private long grantMicros;
    private long changes;

    Roll(LedgerTerms rules, Follows follows, Terms terms, Stewards stewards) {
        this.follows = follows;
        this.rules = rules;
        this.terms = terms;
        this.stewards = stewards;
        rebuild();
    }

    /** As far as the offices alone say. The ledgers' {@link History#terms} follow when the money has arrived too. */
    public Terms terms() {
        return terms;
    }

    /** Rises with each change since the start. */
    public long changes() {
        return changes;
    }

    /** The witnessed acts that count. */
    public Collection<StewardAct> acts() {
        return Collections.unmodifiableCollection(acts.values());
    }

    public boolean counts(Hash act) {
        return acts.containsKey(act);
    }

    /** Null while the owner follows nobody. */
    public @Nullable PeerId steward() {
        Origin followed = follows.origin();
        Roster roster = terms.roster();
        if (roster == null) {
            return followed == null ? null : followed.steward();
        }
        return terms.path().size() == 1
                ? roster.members().steward()
                : terms.present().steward();
    }

    public boolean isListed(PeerId peer) {
        Standing standing = standings.get(peer);
        if (standing == null || standing.removals.isEmpty()) {
            return isOnRoster(peer)
                    || (standing != null && !standing.admissions.isEmpty())
                    || Objects.equals(peer, steward());
        }
        return Objects.equals(peer, steward())
                || standing.admissions.stream().anyMatch(admission -> overrides(admission, standing));
    }

    private boolean overrides(Admission admission, Standing standing) {
        return rules.has(Rule.REMOVAL_WINS)
                ? admission.overrides().containsAll(standing.removals.keySet())
                : !Collections.disjoint(admission.overrides(), standing.removals.keySet());
    }

    private boolean isOnRoster(PeerId peer) {
        return Collections.binarySearch(ofRoster(Roster::listed), peer) >= 0;
    }

    private <T> List<T> ofRoster(Function<Roster, List<T>> part) {
        Roster roster = terms.roster();
        return roster == null ? List.of() : part.apply(roster);
    }

    /** In ascending order. */
    public List<PeerId> listed() {
        if (standings.isEmpty() && terms.path().size() == 1 && terms.roster() != null) {
            return ofRoster(Roster::listed);
        }
        return Stream.of(
                        ofRoster(Roster::listed),
                        standings.keySet(),
                        Stream.ofNullable(steward()).toList())
                .flatMap(Collection::stream)
                .filter(this::isListed)
                .sorted()
                .distinct()
                .toList();
    }

    /** Those that were expelled, and not admitted since. */
    public List<PeerId> expelled() {
        Stream<PeerId> ofList = ofRoster(Roster::expelled).stream()
                .filter(peer -> !standings.containsKey(peer)
                        || standings.get(peer).admissions.isEmpty());
        return Stream.concat(ofList, having(Roll::isExpelled))
                .filter(peer -> !isListed(peer))
                .distinct()
                .toList();
    }

    private static boolean isExpelled(PeerId peer, Standing standing) {
        return standing.removals.entrySet().stream()
                .anyMatch(removal -> removal.getValue()
                        && standing.admissions.stream()
                                .noneMatch(admission -> admission.overrides().contains(removal.getKey())));
    }

    /** Those that were admitted without a grant, or have been taken off the list before. */
    public List<PeerId> withoutGrant() {
        return Stream.concat(ofRoster(Roster::withoutGrant).stream(), having(this::hasLostGrant))
                .distinct()
                .toList();
    }

    private boolean hasLostGrant(PeerId peer, Standing standing) {
        return (!standing.removals.isEmpty() && isOnRoster(peer))
                || standing.admissions.stream()
                        .anyMatch(admission -> admission.endsGrant()
                                || !admission.overrides().containsAll(standing.removals.keySet()));
    }

    private Stream<PeerId> having(BiPredicate<PeerId, Standing> property) {
        return standings.keySet().stream().filter(peer -> property.test(peer, requireNonNull(standings.get(peer))));
    }

    /** What an admission of a member must name. */
    public List<Hash> removals(PeerId member) {
        Standing standing = standings.get(member);
        return standing == null ? List.of() : List.copyOf(standing.removals.keySet());
    }

    /** What a new member gets: the highest grant so far. */
    public long grantMicros() {
        return grantMicros;
    }

    /** Of all network keys, with the {@link #newestKeyIds} last. */
    public List<String> keyIds() {
        return Stream.concat(keyIds.stream().filter(replaced::contains), newestKeyIds().stream())
                .toList();
    }

    /** Of the keys that nothing has replaced. After concurrent changes these are several, and none is the present one. */
    public List<String> newestKeyIds() {
        return keyIds.stream().filter(id -> !replaced.contains(id)).toList();
    }

    /** The witnessed acts of former stewards that no opening has pinned. Reads all their acts. */
    public List<StewardAct> cancelled() {
        return terms.path().stream()
                .map(Term::steward)
                .distinct()
                .filter(steward -> !steward.equals(terms.members().steward())
                        && !steward.equals(terms.present().steward()))
                .flatMap(steward -> stewards.witnessedActsOf(steward).stream())
                .filter(act -> !acts.containsKey(act.id()))
                .toList();
    }

    void add(StewardAct act) {
        if (awaited.contains(act.id())) {
            rebuild();
        } else if (act.isWitnessed() && act.steward().equals(terms.members().steward())) {
            count(act);
        }
    }

    void rebuild() {
        changes++;
        Stream.of(acts.keySet(), standings.keySet(), keyIds, replaced, awaited).forEach(Set::clear);
        Roster roster = terms.roster();
        grantMicros = roster == null ? 0 : roster.members().grantMicros();
        List<String> first = ofRoster(Roster::keyIds);
        keyIds.addAll(first);
        replaced.addAll(first.subList(0, Math.max(0, first.size() - 1)));
        for (Term term : terms.path()) {
            term.expelled().forEach(peer -> standingOf(peer).removals.put(term.id(), true));
            if (term.key() != null) {
                count(term.key());
            }
        }
        Set<Hash> seen = new LinkedHashSet<>();
        for (Hash head : terms.members().pinned()) {
            stewards.chain(head, seen, awaited::add).reversed().stream()
                    .filter(StewardAct::isWitnessed)
                    .forEach(this::count);
        }
        stewards.witnessedActsOf(terms.members().steward()).forEach(this::count);
    }

    private void count(StewardAct act) {
        if (acts.putIfAbsent(act.id(), act) != null) {
            return;
        }
        changes++;
        if (act instanceof Admission admission) {
            standingOf(admission.member()).admissions.add(admission);
            grantMicros = Math.max(grantMicros, admission.grantMicros());
        } else if (act instanceof Removal removal) {
            standingOf(removal.member()).removals.put(removal.id(), removal.isExpulsion());
        } else if (act instanceof KeyChange change) {
            count(change.key());
        }
    }

    private void count(Fact.NewKey key) {
        keyIds.add(key.id());
        replaced.addAll(key.replaced());
    }

    private Standing standingOf(PeerId peer) {
        return standings.computeIfAbsent(peer, unused -> new Standing());
    }
}
