package io.omerta.protocol.v3.ledger;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.omerta.protocol.v3.ledger.Fact.Batch;
import io.omerta.protocol.v3.ledger.Fact.Follow;
import io.omerta.protocol.v3.ledger.Fact.OfOffice;
import io.omerta.protocol.v3.ledger.Fact.Opening;
import io.omerta.protocol.v3.ledger.Fact.Origin;
import io.omerta.protocol.v3.ledger.Fact.Roster;
import io.omerta.protocol.v3.ledger.Fact.SignOff;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rule of terms. A term begins when over two thirds of the former witnesses have signed off for it, or at once if it is forced. The
 * path starts at the last term that this member follows, and goes along those that each steward has signed. Where they branch it takes
 * the most handovers, then forced terms, then terms.
 *
 * <p>Anybody can sign statements of office, so they are kept on the disk, and one that cannot change the path costs a few rows.
 */
public final class Terms {
    /** A witness's first whole sign-off in a term. */
    public record Signed(PeerId witness, Hash successor, Hash signOff) {}

    /** A path, by its end. */
    private record Step(
            @Nullable Step before, Term term, @Nullable Roster roster, int handovers, int forced, int length) {
        Step to(Term next) {
            return new Step(
                    this,
                    next,
                    roster,
                    handovers + (next.changesSteward(term) ? 1 : 0),
                    forced + (next.isForced() ? 1 : 0),
                    length + 1);
        }
    }

    /** Stands for a member list that the node lacks. */
    private static final Hash FIRST = Hash.of(new byte[Hash.BYTES]);

    private final LedgerTerms rules;
    private final Table<Hash, Fact> facts;
    private final Follows follows;
    private final Gate gate;
    private final Consumer<Testimony> testified;
    private final Comparator<Step> weight;

    /** Member lists by their origin, and the terms that a steward has signed by the term before. */
    private final Groups successors;

    private final Groups openings;
    private final Table<Hash, List<Signed>> bySuccessor;
    private final Table<Hash, List<Signed>> byTerm;

    /** All that the last choice of a path has looked at. */
    private final Set<Hash> watched = new LinkedHashSet<>();

    private boolean isStale;
    private @Nullable Roster roster;
    private List<Term> path = List.of();
    private Members members;

    /**
     * @param needs what each statement waits for
     * @param testified is given the testimony of each sign-off that counts
     */
    Terms(
            Store store,
            String name,
            LedgerTerms rules,
            Table<Hash, Fact> facts,
            Follows follows,
            Function<OfOffice, List<Hash>> needs,
            Consumer<Testimony> testified) {
        this.rules = rules;
        this.facts = facts;
        this.follows = follows;
        this.testified = testified;
        this.gate = new Gate(store, name + ".waiting", facts, needs, this::count);
        this.successors = new Groups(store, name + ".successors");
        this.openings = new Groups(store, name + ".openings");
        this.bySuccessor = store.history(name + ".signed_off_for", Codec.HASH, Codec.listOf(Signed.class));
        this.byTerm = store.history(name + ".signed_off_in", Codec.HASH, Codec.listOf(Signed.class));
        this.weight = Comparator.<Step, Boolean>comparing(
                        step -> step.roster() != null && step.roster().isOfLedger())
                .thenComparingInt(Step::handovers)
                .thenComparingInt(step -> rules.has(Rule.FORCED_FIRST) ? step.forced() : 0)
                .thenComparingInt(Step::length)
                .thenComparingLong(
                        step -> step.roster() == null ? 0 : step.roster().number())
                .thenComparing(step -> step.term().id());
        this.members = follows.assumed();
        choose();
    }

    /** From the first term to the present one. The list is the same object until the terms or an opening change. */
    public List<Term> path() {
        return path;
    }

    public Term present() {
        return path.getLast();
    }

    /** The member list of the first term; null until one has arrived. */
    public @Nullable Roster roster() {
        return roster;
    }

    public Members members() {
        return members;
    }

    /** Those of the first term. */
    Members first() {
        return roster != null && roster.isOfLedger() ? roster.members() : follows.assumed();
    }

    /** The terms on the path that have changed the steward, the oldest first. */
    public List<Term> handovers() {
        return IntStream.range(1, path.size())
                .filter(i -> path.get(i).changesSteward(path.get(i - 1)))
                .mapToObj(path::get)
                .toList();
    }

    public boolean isOnPath(Hash id) {
        return path.stream().anyMatch(term -> term.id().equals(id));
    }

    /** Those that its steward has signed, in the order of their ids. */
    public List<Opening> openings(Term term) {
        return openings.of(term.id()).stream()
                .map(id -> (Opening) requireNonNull(facts.get(id)))
                .toList();
    }

    /** One of each former witness that has signed off for a term. */
    public List<Signed> signOffsFor(Hash successor) {
        return requireNonNullElse(bySuccessor.get(successor), List.of());
    }

    /** The first of each witness that has left a term. */
    public List<Signed> signOffsIn(Term term) {
        return requireNonNullElse(byTerm.get(keyOf(term)), List.of());
    }

    /** The terms that wait to follow the present one, and that its steward has signed or this member follows. */
    public List<Term> proposed() {
        return Stream.concat(
                        successors.of(present().id()).stream(),
                        follows.own().stream().map(Follow::term))
                .distinct()
                .flatMap(id -> Stream.ofNullable(term(id)))
                .filter(term -> Objects.equals(present().id(), term.previous()) && !hasBegun(term))
                .toList();
    }

    /** Those to whom the present steward has handed over before it forced another term. Late sign-offs can still put them into office. */
    public List<PeerId> passedOver() {
        PeerId steward = present().steward();
        return path().reversed().stream()
                .takeWhile(term -> term.steward().equals(steward))
                .skip(1)
                .flatMap(term -> successors.of(term.id()).stream())
                .flatMap(id -> Stream.ofNullable(term(id)))
                .filter(term -> term.signer().equals(steward) && !term.steward().equals(steward))
                .map(Term::steward)
                .distinct()
                .toList();
    }

    /** Whether a term, a member list or an origin is one that a path can start from. */
    public boolean hasBegun(Hash id) {
        Term term = term(id);
        return term == null ? !successors.of(id).isEmpty() : hasBegun(term);
    }

    /** Whether a statement of office could change this member's path. Such statements make no flood. */
    public boolean matters(OfOffice fact) {
        return switch (fact) {
            case Roster list ->
                watched.contains(list.id())
                        || (watched.contains(list.origin().id())
                                && (roster == null || (list.number() > roster.number() && continues(list, roster))));
            case Term next ->
                watched.contains(next.id())
                        || (Objects.equals(present().id(), next.previous())
                                && next.signer().equals(present().steward()));
            case SignOff off ->
                watched.contains(off.successor()) && isOfWitness(off) && isNew(signOffsFor(off.successor()), off);
            case Opening opening ->
                opening.term().equals(present().id())
                        ? opening.steward().equals(present().steward())
                        : isOnPath(opening.term())
                                && isOfSteward(opening)
                                && openings.of(opening.term()).isEmpty();
            case Batch batch -> present().witnesses().contains(batch.signer());
            case Follow _ -> false;
        };
    }

    /** Null unless it is a term or member list that has all that it needs. */
    private @Nullable Term term(@Nullable Hash id) {
        Fact fact = id != null && gate.hasPassed(id) ? facts.get(id) : null;
        if (fact instanceof Roster list) {
            return Term.first(list.id(), list.isOfLedger() ? list.members() : follows.assumed());
        }
        return fact instanceof Term term ? term : null;
    }

    private boolean hasBegun(Term term) {
        Term before = term(term.previous());
        return before == null
                || term.isForced()
                || !rules.has(Rule.SIGN_OFF)
                || signOffsFor(term.id()).size()
                        >= rules.quorum(before.witnesses().size());
    }

    /** The member lists of one origin are one term. Anybody can sign lists of its own, and sign-offs there must not join the real ones. */
    private Hash keyOf(Term term) {
        return term.previous() == null && facts.get(term.id()) instanceof Roster list
                ? list.origin().id()
                : term.id();
    }

    // ---- Statements

    /** Returns whether the path, or whose acts count, has changed. */
    boolean add(Fact fact) {
        gate.arrived(fact);
        isStale |= fact instanceof OfOffice && watched.contains(fact.id());
        return isStale && choose();
    }

    private void count(OfOffice fact) {
        isStale |= watched.contains(fact.id());
        switch (fact) {
            case Roster list -> join(successors, list.origin().id(), list);
            case Term next -> {
                Term before = term(next.previous());
                if (before != null && next.signer().equals(before.steward())) {
                    join(successors, before.id(), next);
                }
            }
            case SignOff off -> count(off);
            case Opening opening -> {
                if (isOfSteward(opening)) {
                    join(openings, opening.term(), opening);
                }
            }
            case Follow follow -> isStale |= follows.isOwn(follow);
            case Batch _ -> {}
        }
    }

    private void join(Groups groups, Hash key, Fact fact) {
        groups.add(key, fact.id());
        isStale |= watched.contains(key);
    }

    private void count(SignOff off) {
        Term left = leftBy(off);
        if (left == null) {
            return;
        }
        testified.accept(new Testimony(off.id(), off.witness(), off.ids(), left.name()));
        if (off.isWhole() && isOfWitness(off)) {
            Signed signed = new Signed(off.witness(), off.successor(), off.id());
            if (isNew(signOffsIn(left), off)) {
                byTerm.put(keyOf(left), Lists.with(signOffsIn(left), signed));
            }
            if (isNew(signOffsFor(off.successor()), off)) {
                bySuccessor.put(off.successor(), Lists.with(signOffsFor(off.successor()), signed));
                isStale |= watched.contains(off.successor());
            }
        }
    }

    private @Nullable Term leftBy(SignOff off) {
        Term successor = term(off.successor());
        return successor == null ? null : term(successor.previous());
    }

    private boolean isOfWitness(SignOff off) {
        Term left = leftBy(off);
        return left != null && left.witnesses().contains(off.witness());
    }

    private boolean isOfSteward(Opening opening) {
        return facts.get(opening.term()) instanceof Term term && term.steward().equals(opening.steward());
    }

    private static boolean isNew(List<Signed> known, SignOff off) {
        return known.stream().noneMatch(signed -> signed.witness().equals(off.witness()));
    }

    // ---- The path

    /** Returns whether the path, or whose acts count, has changed. */
    boolean choose() {
        isStale = false;
        watched.clear();
        List<Step> ends = new ArrayList<>(starts());
        for (int i = 0; i < ends.size(); i++) {
            Step end = ends.get(i);
            watched.add(end.term().id());
            for (Hash id : successors.of(end.term().id())) {
                watched.add(id);
                Term next = requireNonNull(term(id));
                if (hasBegun(next)) {
                    ends.add(end.to(next));
                }
            }
        }
        Step best =
                ends.stream().max(weight).orElse(new Step(null, Term.first(FIRST, follows.assumed()), null, 0, 0, 0));
        List<Term> terms = new ArrayList<>();
        for (Step step = best; step != null; step = step.before()) {
            terms.add(step.term());
            watched.add(step.term().id());
        }
        List<Term> pathBefore = path;
        Members membersBefore = members;
        roster = best.roster();
        path = List.copyOf(terms.reversed());
        members = inOffice();
        boolean isSame = path.equals(pathBefore) && members.equals(membersBefore);
        path = isSame ? pathBefore : path;
        return !isSame;
    }

    /** A former steward's acts count until its successor has pinned them. */
    private Members inOffice() {
        Members first = first();
        for (Term handover : handovers().reversed()) {
            List<Opening> opened = openings(handover);
            if (!opened.isEmpty()) {
                List<Hash> pinned = Unpacked.pinned(opened, facts::get);
                return new Members(handover.steward(), present().witnesses(), first.grantMicros(), pinned);
            }
        }
        return new Members(first.steward(), present().witnesses(), first.grantMicros(), first.pinned());
    }

    /** The owner's latest choice that has begun, and among those of one time the longest path. */
    private List<Step> starts() {
        record Start(long chosenMillis, int depth, Hash id) {}
        List<Start> starts = new ArrayList<>();
        Origin origin = follows.origin();
        if (origin != null) {
            watched.add(origin.id());
            starts.add(new Start(0, 0, origin.id()));
        }
        for (Follow follow : rules.has(Rule.FOLLOW) ? follows.own() : List.<Follow>of()) {
            Hash id = follow.term();
            long chosenMillis = follow.chosenMillis();
            watched.add(id);
            // A newcomer passes the terms before the chosen one as their money arrives, so that their seals count on
            // the way.
            while (facts.get(id) instanceof Term later && later.previous() != null && !gate.hasPassed(id)) {
                id = later.previous();
                chosenMillis = 0;
                watched.add(id);
            }
            if (hasBegun(id)) {
                Term term = term(id);
                Step end = term == null ? null : pathTo(term);
                starts.add(new Start(
                        chosenMillis,
                        end == null
                                ? 0
                                : end.length()
                                        + requireNonNull(end.roster())
                                                .handovers()
                                                .size(),
                        id));
            }
        }
        return starts.stream()
                .max(Comparator.comparingLong(Start::chosenMillis)
                        .thenComparingInt(Start::depth)
                        .thenComparing(Start::id))
                .map(start -> startsAt(start.id()))
                .orElse(List.of());
    }

    /** A member list starts all that have its handovers, so that a former steward can sign none. */
    private List<Step> startsAt(Hash id) {
        Fact start = facts.get(id);
        if (start instanceof Term term) {
            return List.of(pathTo(term));
        }
        Hash origin = start instanceof Roster list ? list.origin().id() : id;
        watched.add(origin);
        return successors.of(origin).stream()
                .filter(other -> facts.get(other) instanceof Roster list
                        && (!(start instanceof Roster followed) || continues(list, followed)))
                .map(other -> pathTo(requireNonNull(term(other))))
                .toList();
    }

    private static boolean continues(Roster list, Roster earlier) {
        return Collections.indexOfSubList(list.handovers(), earlier.handovers()) == 0;
    }

    private Step pathTo(Term end) {
        Deque<Term> terms = new ArrayDeque<>();
        for (Term term = end; term != null; term = term(term.previous())) {
            terms.push(term);
        }
        Roster list = (Roster) requireNonNull(facts.get(terms.getFirst().id()));
        Step step = new Step(null, terms.pop(), list, list.handovers().size(), 0, 1);
        for (Term term : terms) {
            step = step.to(term);
        }
        return step;
    }
}
