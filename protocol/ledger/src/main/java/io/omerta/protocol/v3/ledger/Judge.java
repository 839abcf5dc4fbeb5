package io.omerta.protocol.v3.ledger;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Opening;
import io.omerta.protocol.v3.ledger.Fact.Roster;
import io.omerta.protocol.v3.ledger.Fact.Seal;
import io.omerta.protocol.v3.ledger.Fact.SignOff;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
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
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one judge of firmness. Its inputs are every statement that was signed, and what honest nodes have held as decided. For each such
 * decision that does not count in the end, it finds a cause that the statements prove. It knows nothing of restores, departures, delays
 * or time, nor who has lied.
 *
 * <p>A firm payment is lost only if a decision behind it is overturned, or with the last copy of a statement.
 */
public final class Judge {
    public enum Cause {
        /** No statement shows why. That is a fault of the protocol. */
        NONE,
        /** A forced term lies between the two decisions, or they rest on different member lists. */
        FORCED,
        /** A seal has no quorum, or an opening omits what the sign-offs name. */
        STEWARD,
        /** Over a third of a term's witnesses have signed for two rivals or two successors, left a testimony out of their sign-off, or
         * testified against the decision of a former term. */
        WITNESSES
    }

    /**
     * What an honest node has held as decided. Other quorums prove nothing, since anybody can sign a term for itself.
     *
     * @param term that node's present one
     */
    public record Decision(Hash statement, Hash term) {}

    private record Seat(Hash statement, @Nullable Hash term) {}

    private final History end;
    private final Map<Hash, Term> terms = new LinkedHashMap<>();
    private final Map<Seat, Set<PeerId>> voters = new LinkedHashMap<>();
    private final List<SignOff> signOffs = new ArrayList<>();
    private final List<Seal> seals = new ArrayList<>();

    /** @param end has every statement, and follows the steward on whom the owners have agreed */
    public Judge(History end) {
        this.end = end;
        terms.put(end.offices().path().getFirst().id(), end.offices().path().getFirst());
        end.forEach(fact -> {
            switch (fact) {
                case Roster roster -> terms.putIfAbsent(roster.id(), Term.first(roster.id(), roster.members()));
                case Term term -> terms.put(term.id(), term);
                case Testimony testimony -> vote(testimony.witness(), testimony.ids(), testimony.term());
                case SignOff off -> signOffs.add(off);
                case Seal seal -> seals.add(seal);
                default -> {}
            }
        });
        signOffs.removeIf(off -> left(off) == null);
        signOffs.forEach(
                off -> vote(off.witness(), off.ids(), requireNonNull(left(off)).name()));
    }

    /** What a node holds as decided and unsealed. A host that asks after each of a node's inputs misses only what came sealed. */
    public static List<Decision> unsealedDecisions(History history) {
        Slots slots = history.slots();
        return Stream.<Fact>concat(
                        slots.unsealed().stream().flatMap(slot -> Stream.ofNullable(slots.decided(slot))),
                        history.unsealedActs().stream().filter(history::isDecided))
                .map(fact -> new Decision(fact.id(), history.offices().present().id()))
                .toList();
    }

    /** All that a node holds as decided. Reads its whole history. */
    public static List<Decision> decisions(History history) {
        List<Fact> facts = new ArrayList<>();
        history.forEach(facts::add);
        return facts.stream()
                .filter(fact -> isDecided(history, fact))
                .map(fact -> new Decision(fact.id(), history.offices().present().id()))
                .toList();
    }

    /** Whether a node holds a winner or a steward's act as decided. */
    public static boolean isDecided(History history, @Nullable Fact fact) {
        return fact instanceof Candidate candidate
                ? candidate.equals(history.slots().decided(candidate.slot()))
                : fact instanceof StewardAct act
                        && !(act instanceof Seal)
                        && history.counts(act)
                        && history.isDecided(act);
    }

    /** The statements whose decisions do not count in the end. One that was decided in several terms needs a cause for each. */
    public SortedMap<Hash, Cause> overturned(Collection<Decision> decisions) {
        SortedMap<Hash, Cause> found = new TreeMap<>();
        for (Decision decision : decisions) {
            Cause cause = causeOf(decision);
            if (cause != null) {
                found.merge(decision.statement(), cause, (one, other) -> one == Cause.NONE ? one : other);
            }
        }
        return found;
    }

    /** Null if the decision stands. */
    private @Nullable Cause causeOf(Decision decision) {
        Fact fact = requireNonNull(end.fact(decision.statement()), "the judge needs every statement");
        Set<Hash> ids;
        List<Term> others = List.of(end.offices().present());
        if (fact instanceof StewardAct act && !end.counts(act)) {
            ids = new LinkedHashSet<>(List.of(act.id()));
        } else if (fact instanceof Candidate candidate
                && !candidate.equals(end.slots().winner(candidate.slot()))) {
            ids = new LinkedHashSet<>(end.slots().candidates(candidate.slot()).stream()
                    .map(Fact::id)
                    .toList());
            // Only the decision by which the rival wins can explain the loss. Otherwise an attacker could sign its own
            // excuse.
            Hash winner = requireNonNull(end.slots().winner(candidate.slot())).id();
            List<PeerId> sealers = seals.stream()
                    .filter(seal -> end.counts(seal) && seal.ids().contains(winner))
                    .map(Seal::steward)
                    .toList();
            if (!sealers.isEmpty()) {
                others = decidedIn(winner).stream()
                        .filter(term -> sealers.contains(term.steward()))
                        .toList();
            }
        } else {
            return null;
        }
        List<Term> path =
                pathTo(terms.getOrDefault(decision.term(), end.offices().path().getFirst()));
        List<Term> all = decidedIn(fact.id());
        List<Term> own = fact instanceof StewardAct act && !act.isWitnessed()
                ? List.of(path.getFirst())
                : path.reversed().stream()
                        .filter(all::contains)
                        .findFirst()
                        .map(List::of)
                        .orElse(all);
        if (!(fact instanceof StewardAct act && !act.isWitnessed())
                && terms.containsKey(decision.term())
                && !all.contains(path.getLast())
                && seals.stream().noneMatch(seal -> seal.ids().contains(fact.id()))) {
            return Cause.NONE; // the node had no ground for it
        } else if (own.isEmpty() || others.isEmpty()) {
            return Cause.STEWARD;
        }
        Cause cause = Cause.NONE;
        for (Term term : own) {
            cause = others.stream()
                    .map(other -> between(ids, term, other))
                    .filter(each -> each != Cause.NONE)
                    .sorted()
                    .findFirst()
                    .orElse(Cause.NONE);
            if (cause == Cause.NONE) {
                break;
            }
        }
        return cause == Cause.NONE && fact instanceof Candidate candidate && isOutvotedLater(candidate, own)
                ? Cause.WITNESSES
                : cause;
    }

    /** Whether the winner has a quorum of a later term, whose witnesses had the sign-offs before them and were bound to abstain. */
    private boolean isOutvotedLater(Candidate loser, List<Term> own) {
        return decidedIn(requireNonNull(end.slots().winner(loser.slot())).id()).stream()
                .anyMatch(later -> end.offices().isOnPath(later.id())
                        && !own.contains(later)
                        && pathTo(later).containsAll(own));
    }

    /** Looks only at the terms between two decisions. */
    private Cause between(Set<Hash> ids, Term one, Term other) {
        List<Term> first = pathTo(one);
        List<Term> second = pathTo(other);
        List<Term> between = Stream.concat(first.stream(), second.stream())
                .filter(term -> first.contains(term) != second.contains(term))
                .toList();
        Optional<Term> common =
                first.reversed().stream().filter(second::contains).findFirst();
        if (Stream.concat(between.stream(), common.stream())
                .anyMatch(term -> 3
                                * term.witnesses().stream()
                                        .filter(witness -> contradicts(witness, term, ids))
                                        .count()
                        > term.witnesses().size())) {
            return Cause.WITNESSES;
        } else if (common.isEmpty() || between.stream().anyMatch(Term::isForced)) {
            return Cause.FORCED;
        }
        for (int i = 1; i < second.size(); i++) {
            Term term = second.get(i);
            if (between.contains(term)
                    && term.changesSteward(second.get(i - 1))
                    && drops(term, second.get(i - 1), ids)) {
                return Cause.STEWARD;
            }
        }
        return Cause.NONE;
    }

    private boolean contradicts(PeerId witness, Term term, Set<Hash> ids) {
        List<Hash> voted =
                ids.stream().filter(id -> voters(id, term).contains(witness)).toList();
        List<SignOff> own = signOffs.stream()
                .filter(off -> off.isWhole()
                        && off.witness().equals(witness)
                        && Objects.equals(requireNonNull(left(off)).name(), term.name()))
                .toList();
        return voted.size() > 1
                || own.stream().map(SignOff::successor).distinct().count() > 1
                || own.stream()
                        .anyMatch(off -> !carried(off).containsAll(voted)
                                && actsOn(ids, off).isEmpty());
    }

    /** Whether a term's steward has pinned less than any quorum of sign-offs names. */
    private boolean drops(Term term, Term before, Set<Hash> ids) {
        List<Opening> openings = end.offices().openings(term);
        Set<Hash> kept = chains(Unpacked.pinned(openings, end::fact));
        return !openings.isEmpty()
                && !isQuorum(
                        before,
                        signOffs.stream()
                                .filter(off -> off.isWhole()
                                        && off.successor().equals(term.id())
                                        && kept.containsAll(actsOn(ids, off)))
                                .map(SignOff::witness)
                                .toList());
    }

    /** The ids of a sign-off with those of its earlier batches. */
    private Set<Hash> carried(SignOff off) {
        Set<Hash> ids = new LinkedHashSet<>(off.ids());
        for (Hash need : off.needs().offices()) {
            if (end.fact(need) instanceof SignOff batch
                    && batch.witness().equals(off.witness())
                    && batch.successor().equals(off.successor())) {
                ids.addAll(carried(batch));
            }
        }
        return ids;
    }

    /** The acts behind a sign-off's heads that are among the ids, or seal one of them. */
    private List<Hash> actsOn(Set<Hash> ids, SignOff off) {
        return chains(Unpacked.named(off.needs(), end::fact)).stream()
                .filter(id -> ids.contains(id)
                        || (end.fact(id) instanceof Seal seal && !Collections.disjoint(ids, seal.ids())))
                .toList();
    }

    private Set<Hash> chains(Collection<Hash> heads) {
        Set<Hash> acts = new LinkedHashSet<>();
        heads.forEach(head -> {
            Hash id = head;
            while (id != null && end.fact(id) instanceof StewardAct act && acts.add(id)) {
                id = act.previous();
            }
        });
        return acts;
    }

    private List<Term> decidedIn(Hash statement) {
        return terms.values().stream()
                .filter(term -> (term.previous() == null || end.offices().hasBegun(term.id()))
                        && isQuorum(term, voters(statement, term)))
                .toList();
    }

    /** Always two thirds, whatever an experiment has made of the nodes' rule. */
    private static boolean isQuorum(Term term, Collection<PeerId> signers) {
        return LedgerTerms.STANDARD.isQuorum(term, signers);
    }

    private void vote(PeerId witness, List<Hash> ids, @Nullable Hash term) {
        ids.forEach(id -> voters.computeIfAbsent(new Seat(id, term), unused -> new LinkedHashSet<>())
                .add(witness));
    }

    private Set<PeerId> voters(Hash statement, Term term) {
        return voters.getOrDefault(new Seat(statement, term.name()), Collections.emptySet());
    }

    private @Nullable Term left(SignOff off) {
        Term successor = terms.get(off.successor());
        return successor == null ? null : terms.get(successor.previous());
    }

    private List<Term> pathTo(Term last) {
        List<Term> path = new ArrayList<>();
        for (Term term = last; term != null; term = terms.get(term.previous())) {
            path.addFirst(term);
        }
        return path;
    }

    // ---- Liveness

    /**
     * What honest witnesses owe although everything has spread. Any of it is a fault of the protocol.
     *
     * @param history of an honest node
     * @param present the honest nodes that are there, follow the same steward and do not wait after a restore
     */
    public static Optional<String> owed(History history, Collection<PeerId> present) {
        Terms terms = history.offices();
        // A witness signs off once. If that names a statement whose last copy is lost, not everything can spread.
        List<PeerId> honest = new ArrayList<>(present);
        honest.removeAll(history.strandedWitnesses());
        boolean isOpened = history.members().steward().equals(terms.present().steward());
        for (Map.Entry<Fact, Obstacle> waiting : Obstacle.all(history).entrySet()) {
            Obstacle obstacle = waiting.getValue();
            if (obstacle.kind() == Obstacle.Kind.TESTIMONY
                    && !Collections.disjoint(obstacle.missing(), honest)
                    && (isOpened || waiting.getKey() instanceof Candidate)) {
                return Optional.of("an honest witness owes a testimony for "
                        + waiting.getKey().id());
            }
        }
        List<Hash> asked = Stream.concat(
                        terms.signOffsIn(terms.present()).stream()
                                .filter(signed -> honest.contains(signed.witness()))
                                .map(Terms.Signed::successor),
                        terms.proposed().stream()
                                .filter(term ->
                                        term.signer().equals(terms.present().steward()))
                                .map(Term::id))
                .distinct()
                .toList();
        boolean isStewards = asked.size() == 1
                && history.fact(asked.getFirst()) instanceof Term term
                && term.signer().equals(terms.present().steward());
        return isStewards && isQuorum(terms.present(), honest)
                ? Optional.of("the steward's only term has not begun")
                : Optional.empty();
    }
}
