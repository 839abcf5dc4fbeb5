package io.omerta.protocol.explore;

import io.omerta.protocol.explore.search.Arrivals;
import io.omerta.protocol.explore.search.BreadthFirst;
import io.omerta.protocol.explore.search.Checks;
import io.omerta.protocol.explore.search.Coverage;
import io.omerta.protocol.explore.search.MoveText;
import io.omerta.protocol.explore.search.Progress;
import io.omerta.protocol.explore.search.RandomChoice;
import io.omerta.protocol.explore.search.Runs;
import io.omerta.protocol.explore.search.StubbornSets;
import io.omerta.protocol.explore.search.VainLetters;
import io.omerta.protocol.explore.search.Violation;
import io.omerta.protocol.explore.search.Visibility;
import io.omerta.protocol.explore.search.Walks;
import io.omerta.protocol.explore.setup.Bounds;
import io.omerta.protocol.explore.setup.Call;
import io.omerta.protocol.explore.setup.CallText;
import io.omerta.protocol.explore.setup.Domains;
import io.omerta.protocol.explore.setup.Faults;
import io.omerta.protocol.explore.setup.Member;
import io.omerta.protocol.explore.setup.Reduction;
import io.omerta.protocol.explore.setup.Session;
import io.omerta.protocol.explore.setup.Setup;
import io.omerta.protocol.explore.setup.SymbolicTerms;
import io.omerta.protocol.explore.setup.ValueText;
import io.omerta.protocol.explore.state.ActorGraphs;
import io.omerta.protocol.explore.state.Adversary;
import io.omerta.protocol.explore.state.HostAnswers;
import io.omerta.protocol.explore.state.Reactions;
import io.omerta.protocol.explore.state.Successor;
import io.omerta.protocol.explore.state.Successors;
import io.omerta.protocol.explore.state.TimeoutLiveness;
import io.omerta.protocol.explore.symmetry.Canonical;
import io.omerta.protocol.explore.symmetry.ListOrder;
import io.omerta.protocol.explore.symmetry.Naming;
import io.omerta.protocol.explore.symmetry.StateSums;
import io.omerta.protocol.explore.symmetry.TermHash;
import io.omerta.protocol.explore.trace.Counterexample;
import io.omerta.protocol.explore.trace.Minimiser;
import io.omerta.protocol.explore.trace.Narrator;
import io.omerta.protocol.explore.trace.SequenceChart;
import io.omerta.protocol.explore.trace.ToldRun;
import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.EventModel;
import io.omerta.protocol.language.model.TransitionModel;
import io.omerta.protocol.language.source.Spelling;
import io.omerta.protocol.machine.Reasons;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Explores one session. What it finds is a function of its arguments; what it has learnt about single machines it keeps
 * from one exploration to the next. Not for use by several threads.
 */
public final class Explorer {
    private final Setup setup;
    private final Session session;
    private final SymbolicTerms terms = new SymbolicTerms();
    private final List<Call> calls;

    /** Members that are treated otherwise than others of their role. */
    private final List<Member> named;

    private final HostAnswers host;
    private final ActorGraphs graphs;
    private final Reactions reactions;
    private final Adversary adversary;
    private final TimeoutLiveness timeouts;
    private final Visibility visibility;
    private final ValueText values;
    private final MoveText text;

    /** @throws IllegalArgumentException if the setup does not fit the transaction; its message is for people */
    public Explorer(Setup setup) {
        this.setup = setup;
        requireTimeouts(setup);
        this.session = new Session(setup.transaction(), setup.instances(), setup.byzantine(), terms);
        Domains domains = new Domains(session, terms);
        this.values = new ValueText(session, terms);
        CallText callText = new CallText(session, domains, values);
        this.calls = callText.calls(setup.calls());
        this.named = callText.isCut() ? session.members() : named(session, setup);
        this.host = new HostAnswers(setup.transaction().model(), session, terms, domains, setup.answers());
        this.graphs = new ActorGraphs(setup.transaction().model());
        this.reactions =
                new Reactions(session, terms, host, setup.transaction().model().messages(), graphs);
        this.adversary = new Adversary(
                session, terms, domains, reactions, setup.transaction().model().messages());
        this.timeouts = new TimeoutLiveness(reactions);
        this.visibility = new Visibility(setup.transaction(), setup.timers() == Setup.Timers.TICKS);
        this.text = new MoveText(session, values);
    }

    /**
     * Explores all runs, those of fewer moves first, until a property is violated.
     *
     * @param reduced whether to leave out what makes no difference, see {@link Reduction}
     */
    public Report explore(Faults faults, Bounds bounds, boolean reduced, Progress progress) {
        return explore(faults, bounds, reduced ? Reduction.STATES_AND_ORDERS : Reduction.NONE, progress);
    }

    /**
     * Explores all runs, those of fewer moves first, until a property is violated. No move of the counterexample can be
     * left out; if orders of moves are not left out, none is shorter.
     *
     * @param faults that each run may have
     */
    public Report explore(Faults faults, Bounds bounds, Reduction reduction, Progress progress) {
        return explore(faults, bounds, reduction, progress, coverage -> {});
    }

    /** @param covered is shown what the search has come by */
    Report explore(Faults faults, Bounds bounds, Reduction reduction, Progress progress, Consumer<Coverage> covered) {
        boolean reduced = reduction != Reduction.NONE;
        Successors successors = successors();
        Checks checks = checks();
        VainLetters vain = new VainLetters(reactions, successors, reduced);
        Arrivals arrivals = arrivals(successors, vain, faults, reduced);
        StubbornSets stubborn = reduction == Reduction.STATES_AND_ORDERS && !graphs.isEmpty()
                ? new StubbornSets(session, graphs, calls, visibility, successors, setup)
                : null;
        Coverage coverage;
        BreadthFirst search;
        BreadthFirst.Found found;
        // A search that has relied on graphs that turn out to lack something is repeated.
        do {
            coverage = new Coverage(setup.transaction().machines(), reactions);
            search = new BreadthFirst(successors, vain, arrivals, stubborn, checks, coverage);
            found = search.run(beginnings(successors, faults), bounds, progress);
        } while (search.isOutdated());
        if (stubborn != null && found == null && search.isTooDeep()) {
            // Who moves first uses up moves that a short run does without.
            return explore(faults, bounds, Reduction.STATES, progress, covered);
        }
        covered.accept(coverage);
        noticeCuts(coverage, checks);
        return new Report(
                search.states(),
                search.transitions(),
                search.depth(),
                search.isComplete() && checks.undecided().isEmpty() && !samplesDelays(),
                checks.names(),
                setup.timers() == Setup.Timers.TICKS ? List.of() : checks.eventualities(),
                found == null
                        ? null
                        : counterexample(faults, new Runs(successors, checks, text, faults).found(search, vain, found)),
                coverage.unreached(roles()),
                coverage.notices());
    }

    /**
     * Makes random runs, until one of them violates a property.
     *
     * @param faults that each run may have
     * @param count how many runs
     * @param depth moves of a run
     */
    public Report walk(Faults faults, int count, int depth, RandomChoice random, Progress progress) {
        Successors successors = successors();
        Checks checks = checks();
        Coverage coverage = new Coverage(setup.transaction().machines(), reactions);
        Walks walks = new Walks(successors, checks, coverage, random, depth);
        Runs.Run violating = walks.run(beginnings(successors, faults), count, progress);
        noticeCuts(coverage, checks);
        return new Report(
                0,
                walks.transitions(),
                walks.depth(),
                false,
                checks.names(),
                setup.timers() == Setup.Timers.TICKS ? List.of() : checks.eventualities(),
                violating == null ? null : counterexample(faults, violating),
                coverage.unreached(roles()),
                coverage.notices());
    }

    /**
     * Makes the moves of a counterexample again. What does not hold at its end, or null if nothing is wrong now.
     *
     * @param faults as it was found with
     * @throws IllegalArgumentException if a move is not possible when its turn comes
     */
    public @Nullable Counterexample replay(Faults faults, List<String> moves) {
        Successors successors = successors();
        beginnings(successors, faults);
        Runs.Run run = new Runs(successors, checks(), text, faults).replay(moves);
        return told(run);
    }

    /**
     * The same, told step by step.
     *
     * @throws IllegalArgumentException if a move is not possible when its turn comes
     */
    public ToldRun tell(Faults faults, List<String> moves) {
        Successors successors = successors();
        beginnings(successors, faults);
        Runs.Run run = new Runs(successors, checks(), text, faults).replay(moves);
        return new Narrator(session, reactions, text, values, new Reasons(setup.transaction())).tell(run);
    }

    private void noticeCuts(Coverage coverage, Checks checks) {
        checks.undecided().forEach(coverage::notice);
        if (samplesDelays()) {
            coverage.notice(
                    "only the shortest, middle and longest delay of each randomised timeout was tried; --timers ANY covers every order of timers");
        }
        adversary.cut().forEach(message -> coverage.notice("Byzantine members try only some bodies of " + message));
    }

    private @Nullable Counterexample counterexample(Faults faults, Runs.Run run) {
        return told(new Minimiser(new Runs(successors(), checks(), text, faults)).minimise(run));
    }

    private @Nullable Counterexample told(Runs.Run run) {
        Violation violation = run.violation();
        return violation == null
                ? null
                : new Counterexample(
                        violation,
                        run.moves().stream().map(text::of).toList(),
                        SequenceChart.of(session.members(), run));
    }

    private Successors successors() {
        return new Successors(session, reactions, calls, adversary, setup);
    }

    private boolean samplesDelays() {
        return ticks()
                && session.members().stream()
                        .anyMatch(member -> member.machine().hasRandomisedTimeout());
    }

    private boolean ticks() {
        return setup.timers() == Setup.Timers.TICKS;
    }

    private Arrivals arrivals(Successors successors, VainLetters vain, Faults faults, boolean reduced) {
        TermHash hashes = null;
        if (reduced && session.members().size() <= Naming.MEMBERS_MAX) {
            ListOrder order = new ListOrder(setup.transaction().model(), faults.crashes() > 0);
            hashes = new TermHash(session, terms, order);
            Canonical canonical =
                    new Canonical(session, hashes, reactions, order, calls, named, offered(), setup.ordered(), ticks());
            if (canonical.exchangesMembers()) {
                return new Arrivals(successors, reactions, vain, canonical::fingerprint, null);
            }
        }
        StateSums sums = new StateSums(reactions, hashes, setup.ordered());
        return new Arrivals(successors, reactions, vain, sums::fingerprint, setup.ordered() ? null : sums);
    }

    /** What hosts may call and answer, and what liars may say, as rows of values. */
    private List<List<Value>> offered() {
        List<List<Value>> rows = new ArrayList<>(host.offered());
        rows.addAll(adversary.offered());
        for (Call call : calls) {
            List<Value> row = new ArrayList<>(
                    List.of(call.member().peer(), new Text(call.input().trigger())));
            row.addAll(call.input().arguments());
            rows.add(row);
        }
        return rows;
    }

    /** A name that no timer has would never run out, and so be said to hold. */
    private static void requireTimeouts(Setup setup) {
        Set<String> timeouts = new LinkedHashSet<>();
        for (ActorModel actor : setup.transaction().model().actors()) {
            for (TransitionModel transition : actor.transitions()) {
                if (transition.event() instanceof EventModel.OnTimeout timeout) {
                    timeouts.add(timeout.parameter().name());
                }
            }
        }
        for (String name : setup.punctual()) {
            if (!timeouts.contains(name)) {
                List<String> near = Spelling.suggest(name, timeouts);
                throw new IllegalArgumentException("no transition waits for timeout(" + name + ")"
                        + (near.isEmpty()
                                ? timeouts.isEmpty()
                                        ? "; there are no timeouts"
                                        : "; there are " + String.join(", ", timeouts)
                                : "; did you mean " + String.join(" or ", near) + "?"));
            }
        }
    }

    /** The members that calls and answers name. */
    private static List<Member> named(Session session, Setup setup) {
        List<String> texts = new ArrayList<>(setup.calls());
        setup.answers().values().forEach(texts::addAll);
        return session.members().stream()
                .filter(member -> texts.stream().anyMatch(line -> line.contains(member.name())))
                .toList();
    }

    /** The beginnings, in which members may rest. */
    private List<Successor> beginnings(Successors successors, Faults faults) {
        List<Successor> beginnings = successors.beginnings(faults);
        for (Successor beginning : beginnings) {
            beginning.reactions().forEach(timeouts::addBeginning);
        }
        return beginnings;
    }

    private Checks checks() {
        boolean awaitsCall = !calls.isEmpty()
                && successors().beginnings(Faults.NONE).stream()
                        .allMatch(beginning -> beginning.next().isQuiet());
        return new Checks(
                session, terms, setup.transaction().properties(), timeouts, visibility, setup.punctual(), awaitsCall);
    }

    private Set<String> roles() {
        Set<String> roles = new LinkedHashSet<>();
        session.members().forEach(member -> roles.add(member.role()));
        return roles;
    }
}
