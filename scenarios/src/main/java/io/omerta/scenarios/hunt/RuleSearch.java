package io.omerta.scenarios.hunt;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.scenarios.workload.Moves;
import io.omerta.scenarios.workload.ScenarioChange;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Proposes the runs of one setting: each has a seed, a choice of clients, moves of the workload, and rules. With feedback, it keeps the
 * latest that showed something new, and some runs vary one of those.
 *
 * <p>New means a transition, or a pair of consecutive behaviours at a node; up to half of the runs vary a kept one. If nodes may lie,
 * most runs have lies, and half of those no faults. In a hunt, three of four runs have {@linkplain Setting#withEagerClients eager
 * clients}, but a violation of progress, availability or an expectation counts only with the scenario's own.
 */
final class RuleSearch {
    private static final int PARENTS_MAX = 24;
    private static final int PAIRS_MAX = 100_000;

    /** So many first runs vary no other, have moves, and get two main kinds of fault that no run has had: a short search must be broad. */
    private static final int FIRST_RUNS = 12;

    /** So often options are drawn again while they change nothing. */
    private static final int MOVE_DRAWS = 8;

    /** Of a choice with so few options, each is taken once before any is taken again. */
    private static final int FEW_OPTIONS = 16;

    /** @param options one of each of the workload's choices; empty for no moves */
    private record Recipe(List<Rule> rules, List<String> options) {}

    /** A run, and what it was made from. */
    static final class Proposal {
        final Attempt attempt;
        private final Recipe recipe;

        private Proposal(Attempt attempt, Recipe recipe) {
            this.attempt = attempt;
            this.recipe = recipe;
        }
    }

    private final Setting setting;
    private final List<Setting> eager;
    private final Hunt.Mode mode;
    private final Arena arena;
    private final long mostEvents;
    private final RandomStream stream;
    private final FaultDraws draws;
    private final RuleDraws rules;
    private final Moves moves;
    private final List<List<String>> choices;
    private final List<List<String>> untaken = new ArrayList<>();
    private final boolean hasMoves;
    private final List<Recipe> parents = new ArrayList<>();
    private final Set<Long> pairs = new HashSet<>();
    private final Set<FaultKind> tried = EnumSet.noneOf(FaultKind.class);
    private int proposed;
    private boolean isExact;

    /**
     * @param undisturbed the setting's run without anything added
     * @param steps of that run
     */
    RuleSearch(Setting setting, Trial undisturbed, RunSteps steps, Means means, Hunt.Mode mode, RandomStreams streams) {
        Scenario scenario = setting.scenario();
        Attacker attacker = Attacker.of(scenario);
        FaultModel model = attacker.faults() == Attacker.Faults.NONE
                ? FaultModel.NONE
                : mode.isOfPlans() ? means.faults() : means.faults().widened();
        this.setting = setting;
        this.eager = mode.isOfPlans() ? List.of() : setting.withEagerClients(undisturbed);
        this.mode = mode;
        this.isExact = mode.isOfPlans();
        this.arena = Arena.of(scenario, model, undisturbed.endNanos(), steps);
        this.mostEvents = Hunt.mostEvents(undisturbed);
        this.stream = streams.stream("hunt.rules");
        this.draws = new FaultDraws(stream);
        this.rules = new RuleDraws(
                arena, model, steps, attacker.faults() == Attacker.Faults.AIMED, mode.isOfPlans(), stream);
        List<String> nodes = (isLarge()
                        ? arena.busiest().stream()
                        : IntStream.range(0, arena.nodes().count()).boxed())
                .map(arena.nodes()::id)
                .toList();
        this.moves = attacker.moves(new Moves.Context(
                nodes,
                Objects.requireNonNullElse(means.controls(), nodes),
                undisturbed.endNanos(),
                mode.isOfPlans(),
                streams));
        this.choices = moves.choices().stream()
                .map(options -> options.isEmpty() ? List.of("") : options)
                .toList();
        for (List<String> options : choices) {
            Set<String> distinct = new LinkedHashSet<>(options);
            untaken.add(new ArrayList<>(distinct.size() <= FEW_OPTIONS ? distinct : Set.of()));
        }
        this.hasMoves = choices.stream().flatMap(List::stream).anyMatch(option -> !option.isEmpty());
        pairs.addAll(steps.pairs);
    }

    private boolean isLarge() {
        return arena.servers() > Arena.FEW_NODES;
    }

    Proposal next() {
        boolean isFirst = proposed++ < FIRST_RUNS && !mode.isOfPlans();
        boolean varies = mode.hasFeedback()
                && proposed > FIRST_RUNS
                && !parents.isEmpty()
                && stream.nextInt(2 + moves.freshRuns()) == 0;
        Recipe recipe = varies ? varied(draws.oneOf(parents)) : fresh(isFirst);
        List<ScenarioChange> changes = recipe.options().isEmpty() ? List.of() : moves.changes(recipe.options());
        // Another seed draws other roles, and in a large network the nodes that the moves name would be bystanders.
        boolean keepsSeed = isLarge() && !changes.isEmpty() && draws.chance(0.75);
        boolean needsSpare =
                !recipe.rules().isEmpty() && recipe.rules().stream().noneMatch(Rule.Planned.class::isInstance);
        return new Proposal(
                new Attempt(
                        arena,
                        setting,
                        eager.isEmpty() || draws.chance(0.25) ? null : draws.oneOf(eager),
                        changes,
                        keepsSeed ? setting.scenario().seed() : stream.nextInt(Integer.MAX_VALUE),
                        recipe.rules(),
                        needsSpare ? rules.planned(recipe.rules().getFirst().kind()) : null,
                        mostEvents,
                        recipe.rules().stream().allMatch(rule -> tried.contains(rule.kind())),
                        isExact,
                        mode.isOfPlans()),
                recipe);
    }

    private Recipe fresh(boolean isFirst) {
        List<Rule> drawn = new ArrayList<>();
        for (FaultKind kind : isFirst ? untried() : List.<FaultKind>of()) {
            if (drawn.size() < 2 && rules.kindsAfter(drawn).contains(kind)) {
                drawn.add(rules.planned(kind));
            }
        }
        boolean isMoved = hasMoves
                && (proposed <= FIRST_RUNS
                        || draws.chance(0.8)
                        || rules.kindsAfter(List.of()).isEmpty());
        // Faults often end the work that a move needs.
        if (drawn.isEmpty() && !(isMoved && stream.nextBoolean())) {
            rules.fill(drawn);
        }
        List<String> options = List.of();
        for (int i = 0;
                isMoved
                        && i < MOVE_DRAWS
                        && (options.isEmpty() || moves.changes(options).isEmpty());
                i++) {
            options = IntStream.range(0, choices.size()).mapToObj(this::option).toList();
        }
        return new Recipe(drawn, options);
    }

    private String option(int choice) {
        List<String> left = untaken.get(choice);
        return left.isEmpty() ? draws.oneOf(choices.get(choice)) : left.remove(stream.nextInt(left.size()));
    }

    /** With another option of one choice, or with one rule more or less. */
    private Recipe varied(Recipe parent) {
        List<Rule> changed = new ArrayList<>(parent.rules());
        List<String> options = new ArrayList<>(parent.options());
        if (!options.isEmpty()
                && (stream.nextBoolean() || rules.kindsAfter(List.of()).isEmpty())) {
            List<ScenarioChange> before = moves.changes(options);
            for (int i = 0; i < MOVE_DRAWS && moves.changes(options).equals(before); i++) {
                int choice = stream.nextInt(options.size());
                options.set(choice, option(choice));
            }
        } else if (!changed.isEmpty()
                && (rules.kindsAfter(changed).isEmpty() || (changed.size() > 1 && stream.nextBoolean()))) {
            changed.remove(stream.nextInt(changed.size()));
            if (changed.isEmpty()) {
                rules.addAny(changed);
            }
        } else {
            rules.addAny(changed);
        }
        return new Recipe(changed, options);
    }

    /** @param isNew whether the run took a transition of the model that no earlier one did */
    void learn(Proposal proposal, Attempt.Outcome outcome, boolean isNew) {
        // Some workloads plan ahead by the times of their faults, which reactions cannot tell them.
        isExact |= outcome.unrepeated() != null;
        if (outcome.trial() == null) {
            rules.flooded(proposal.recipe.rules());
            return;
        }
        tried.addAll(outcome.kinds());
        rules.learn(outcome.steps());
        boolean hasNewPair = pairs.size() < PAIRS_MAX && pairs.addAll(outcome.steps().pairs);
        if (isNew || hasNewPair) {
            if (parents.size() == PARENTS_MAX) {
                parents.removeFirst();
            }
            parents.add(proposal.recipe);
        }
    }

    /** The main kinds of fault that no run with a result has had. */
    List<FaultKind> untried() {
        return rules.mainKinds().stream().filter(kind -> !tried.contains(kind)).toList();
    }

    /** Distinct behaviours of nodes in all runs so far. */
    int behaviours() {
        return rules.behaviours();
    }
}
