package io.omerta.sim.network.world;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Seal;
import io.omerta.protocol.v3.ledger.Fact.SignOff;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Judge;
import io.omerta.protocol.v3.ledger.Judge.Cause;
import io.omerta.protocol.v3.ledger.Judge.Decision;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.ledger.Obstacle;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Collects what the {@link Judge} needs from a simulated network: every statement that an honest node has taken, and all that one has held
 * as decided. It also notes which assumptions the run has broken, since within them any cause is a violation.
 */
public final class Dossier {
    /** A statement, and the honest nodes whose present disks have it. */
    private record Copies(Fact fact, BitSet holders) {}

    /** A change of it can decide any statement. */
    private record View(Hash term, Members members) {}

    private final ToIntFunction<PeerId> honestNode;
    private final Map<Integer, View> views = new LinkedHashMap<>();

    /** Each after those that it names. */
    private final Map<Hash, Copies> statements = new LinkedHashMap<>();

    private final Set<Decision> decisions = new LinkedHashSet<>();
    private final Map<Integer, List<Fact>> unread = new LinkedHashMap<>();

    /** All that have been on an honest node's path. */
    private final Map<Hash, Term> terms = new LinkedHashMap<>();

    /** By term: the honest nodes that have had it on their paths. */
    private final Map<Hash, BitSet> followers = new LinkedHashMap<>();

    /** By term: what the honest steward that proposed it held as decided, and so had to seal. */
    private final Map<Hash, Set<Hash>> toSeal = new LinkedHashMap<>();

    /** Those of them that had no seal then. */
    private final Set<Hash> leftUnsealed = new LinkedHashSet<>();

    /** By statement: the terms whose stewards a successor had pinned when a node held it as decided. */
    private final Map<Hash, List<Term>> pinnedBefore = new LinkedHashMap<>();

    /** The nodes that a restore has robbed of a testimony or sign-off of their own. */
    private final BitSet forgetful = new BitSet();

    /** Those of them whose wait after the restore need not have brought it back. */
    private final BitSet unreminded = new BitSet();

    /** The nodes that count as honest, but for what their owners have ordered of them as witnesses. */
    private final BitSet cheating = new BitSet();

    private boolean wasForced;

    /** @param honestNode gives a negative number for an identity that does not follow the protocol */
    Dossier(ToIntFunction<PeerId> honestNode) {
        this.honestNode = honestNode;
    }

    /** An honest node has taken a statement, in the middle of an input. */
    void taken(int node, History history, Statement statement) {
        Fact fact = requireNonNull(history.fact(statement.id()));
        Copies copies = statements.get(fact.id());
        if (copies == null) {
            copies = new Copies(fact, new BitSet());
            statements.put(fact.id(), copies);
            if (fact instanceof Term term
                    && term.key() == null
                    && !term.isForced()
                    && honestNode.applyAsInt(term.signer()) == node) {
                Judge.unsealedDecisions(history).forEach(decision -> leftUnsealed.add(decision.statement()));
                toSeal.put(
                        term.id(),
                        Judge.decisions(history).stream()
                                .map(Decision::statement)
                                .collect(Collectors.toCollection(LinkedHashSet::new)));
            }
        }
        copies.holders().set(node);
        unread.computeIfAbsent(node, first -> new ArrayList<>()).add(fact);
    }

    /** That input has ended. Looks only at what the new statements can have decided. */
    void read(int node, History history) {
        List<Fact> taken = unread.remove(node);
        if (taken == null) {
            return;
        }
        View view = new View(history.offices().present().id(), history.members());
        if (!view.equals(views.put(node, view))) {
            for (Term term : history.offices().path()) {
                terms.putIfAbsent(term.id(), term);
                followers.computeIfAbsent(term.id(), first -> new BitSet()).set(node);
            }
            // Otherwise each of many nodes would read all the admissions with which the network has begun.
            if (history.offices().path().size() > 1) {
                Judge.decisions(history).forEach(decision -> note(decision, history.offices()));
            }
        }
        for (Fact fact : taken) {
            List<Hash> named = switch (fact) {
                case Testimony testimony -> testimony.ids();
                case SignOff off -> off.ids();
                case Seal seal -> seal.ids();
                default -> List.of(fact.id());
            };
            for (Hash id : named) {
                Decision decision = new Decision(id, history.offices().present().id());
                if (!decisions.contains(decision) && Judge.isDecided(history, history.fact(id))) {
                    note(decision, history.offices());
                }
            }
        }
    }

    private void note(Decision decision, Terms offices) {
        if (decisions.add(decision) && offices.path().size() > 1) {
            offices.handovers().reversed().stream()
                    .filter(term -> !offices.openings(term).isEmpty())
                    .findFirst()
                    .ifPresent(opened -> pinnedBefore.put(
                            decision.statement(),
                            offices.path().subList(0, offices.path().indexOf(opened))));
        }
    }

    /** An honest node has lost its disk, and has only the statements of a backup. */
    void restored(int node, Predicate<Hash> isInBackup) {
        unread.remove(node);
        views.remove(node);
        statements.forEach((id, copies) -> {
            boolean isForgotten = copies.holders().get(node) && !isInBackup.test(id);
            copies.holders().set(node, isInBackup.test(id));
            int witness = switch (copies.fact()) {
                case Testimony testimony -> honestNode.applyAsInt(testimony.witness());
                case SignOff off -> honestNode.applyAsInt(off.witness());
                default -> -1;
            };
            if (isForgotten && witness >= 0 && !copies.holders().get(witness)) {
                forgetful.set(witness);
                if (witness != node || copies.holders().isEmpty()) {
                    unreminded.set(witness);
                }
            }
        });
    }

    /** A node has another owner, who brings some of the statements. The former one will never sign again, and so forgets nothing. */
    void replaced(int node, Predicate<Hash> isBrought) {
        unread.remove(node);
        views.remove(node);
        statements.forEach((id, copies) -> copies.holders().set(node, isBrought.test(id)));
    }

    /** An owner has forced a term, as the steward or to be appointed. */
    public void forcedInOffice() {
        wasForced = true;
    }

    void cheatedAsWitness(int node) {
        cheating.set(node);
    }

    /** Whether a node's owner has ever made it withhold testimony, or give one that was not its duty. */
    public boolean hasCheatedAsWitness(int node) {
        return cheating.get(node);
    }

    /**
     * Reads every statement.
     *
     * @param agreed of an honest node that follows the steward on whom the owners have agreed
     * @param staying the honest nodes whose disks are still there
     */
    public Ruling judge(History agreed, BitSet staying) {
        return judge(agreed, staying, nodes -> true);
    }

    /** The same for one of several groups whose owners disagree. Terms that only the other groups have followed are not its concern. */
    public Ruling judge(History agreed, BitSet staying, BitSet group) {
        return judge(agreed, staying, group::intersects);
    }

    private Ruling judge(History agreed, BitSet staying, Predicate<BitSet> concerns) {
        History end = agreed.emptyLike(new HeapStore());
        agreed.forEach(fact -> {
            if (!statements.containsKey(fact.id())) {
                end.add(fact); // the network began with it
            }
        });
        statements.values().forEach(copies -> end.add(copies.fact()));
        end.offices().path().forEach(term -> terms.putIfAbsent(term.id(), term));
        Predicate<Hash> isOwn = term ->
                end.offices().isOnPath(term) || !followers.containsKey(term) || concerns.test(followers.get(term));
        List<Term> own =
                terms.values().stream().filter(term -> isOwn.test(term.id())).toList();
        List<Ruling.Overturned> overturned = new ArrayList<>();
        new Judge(end)
                .overturned(decisions.stream()
                        .filter(decision -> isOwn.test(decision.term()))
                        .toList())
                .forEach((id, cause) -> overturned.add(new Ruling.Overturned(
                        requireNonNull(end.fact(id)), cause, isPossible(cause, termsThatMatter(cause, id, end, own)))));
        return new Ruling(
                end,
                overturned,
                Stream.of(Cause.values())
                        .filter(cause -> isPossible(cause, own))
                        .toList(),
                statements.values().stream()
                        .anyMatch(copies -> !copies.holders().intersects(staying)),
                terms.values().stream().filter(Term::isForced).count(),
                List.copyOf(Obstacle.all(agreed).values()));
    }

    /**
     * A decision depends on no steward that was pinned before it. What a steward had to seal depends on no later witnesses, and on a later
     * steward only if that had a seal to cancel.
     */
    private Collection<Term> termsThatMatter(Cause cause, Hash statement, History end, Collection<Term> all) {
        if (cause != Cause.STEWARD) {
            return termsUntilSealed(statement, end, all);
        }
        boolean lacksSeal = leftUnsealed.contains(statement)
                && end.fact(statement) instanceof Fact.Candidate
                && statements.values().stream()
                        .noneMatch(copies -> copies.fact() instanceof Seal seal
                                && honestNode.applyAsInt(seal.steward()) >= 0
                                && seal.ids().contains(statement));
        return (lacksSeal ? termsUntilSealed(statement, end, all) : all)
                .stream()
                        .filter(term ->
                                !pinnedBefore.getOrDefault(statement, List.of()).contains(term))
                        .toList();
    }

    private Collection<Term> termsUntilSealed(Hash statement, History end, Collection<Term> all) {
        List<Term> path = end.offices().path();
        return IntStream.range(1, path.size())
                .filter(i -> toSeal.containsKey(path.get(i).id())
                        && requireNonNull(toSeal.get(path.get(i).id())).contains(statement))
                .<Collection<Term>>mapToObj(i -> path.subList(0, i))
                .findFirst()
                .orElse(all);
    }

    /** Whether the run has broken the assumption that rules a cause out. */
    private boolean isPossible(Cause cause, Collection<Term> deciding) {
        return switch (cause) {
            case NONE -> false;
            case FORCED -> wasForced;
            case STEWARD -> deciding.stream().anyMatch(term -> honestNode.applyAsInt(term.steward()) < 0);
            case WITNESSES ->
                deciding.stream()
                        .anyMatch(term -> 3
                                        * term.witnesses().stream()
                                                .filter(witness -> isUnreliable(witness, term))
                                                .count()
                                > term.witnesses().size());
        };
    }

    private boolean isUnreliable(PeerId witness, Term term) {
        int node = honestNode.applyAsInt(witness);
        return node < 0 || cheating.get(node) || (term.witnesses().size() == 1 ? unreminded : forgetful).get(node);
    }

    /**
     * What honest witnesses owe, by {@link Judge#owed}.
     *
     * @param honest the nodes between which everything has spread
     */
    public static Optional<String> owed(History history, Stream<PeerId> honest, Function<PeerId, LedgerNode> ledger) {
        List<PeerId> able = honest.filter(peer -> !ledger.apply(peer).office().isRestoring()
                        && ledger.apply(peer).history().members().equals(history.members()))
                .toList();
        // The judge takes what a sign-off lacks for lost, which it is not if another node has it.
        Term present = history.offices().present();
        int signOffs = history.offices().signOffsIn(present).size();
        return able.stream()
                        .anyMatch(peer -> ledger.apply(peer)
                                        .history()
                                        .offices()
                                        .signOffsIn(present)
                                        .size()
                                > signOffs)
                ? Optional.of("a sign-off counts at some honest nodes only")
                : Judge.owed(history, able);
    }
}
