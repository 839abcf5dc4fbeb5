package io.omerta.scenarios.hunt;

import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.workload.ScenarioChange;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.client.Clients;
import io.omerta.sim.network.fault.Fault;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One run of a search, as it was drawn. It may be made on any thread, and gives the same each time.
 *
 * @param own the setting with the scenario's own clients
 * @param eager the same with other clients, if the run has those
 * @param moves of the workload
 * @param spare takes the place of the rules if none of them fires, since a run without a fault shows little
 * @param isChecked whether its faults are known to fit the scenario
 * @param isExact whether it is always made as it is written. Otherwise one with reactions is only if it shows a violation
 * @param isPlan whether it is judged like a written plan, which also wins if a program's last check runs out of time
 */
record Attempt(
        Arena arena,
        Setting own,
        @Nullable Setting eager,
        List<ScenarioChange> moves,
        long seed,
        List<Rule> rules,
        Rule.@Nullable Planned spare,
        long mostEvents,
        boolean isChecked,
        boolean isExact,
        boolean isPlan) {
    /** Beside expectations, what a correct service may violate if its clients give up sooner or call more often. */
    private static final Set<String> OF_PATIENCE = Set.of(Clients.PROGRESS, "availability");

    /**
     * What came of it.
     *
     * @param draft the run with its seed and single faults
     * @param trial null if it came to no result
     * @param violations those that the search is after, and that the draft has
     * @param kinds of the faults that it had
     * @param hasEndlessRule whether a rule was stopped because it kept firing
     * @param unrepeated a violation that it had and the draft has not, or null
     */
    record Outcome(
            ScenarioDraft draft,
            @Nullable Trial trial,
            List<Trial.Violation> violations,
            RunSteps steps,
            Set<FaultKind> kinds,
            boolean hasEndlessRule,
            Trial.@Nullable Violation unrepeated) {}

    /** Watches a run, and lets rules react to it. */
    private final class Watch implements ScenarioReplication.TraceWatch {
        final RunSteps steps = new RunSteps(arena.servers());
        final List<Rule> reacting =
                rules.stream().filter(rule -> !(rule instanceof Rule.Planned)).toList();

        @Nullable
        Reactions reactions;

        @Override
        public void watchNetwork(Network network) {
            steps.watchNetwork(network);
            reactions = reacting.isEmpty() ? null : new Reactions(reacting, arena, network, steps, seed);
        }

        @Override
        public AutoCloseable watch(int replication, EventKernel kernel) {
            return steps.watch(replication, kernel);
        }
    }

    /**
     * Makes the run.
     *
     * @param isWanted whether the search is after the violation of a property
     * @param isOver whether to break it off
     * @return empty if its moves or faults do not fit the scenario
     */
    Optional<Outcome> run(Predicate<String> isWanted, BooleanSupplier isOver) {
        Setting unmoved = eager == null ? own : eager;
        Setting setting = moves.isEmpty()
                ? unmoved
                : Setting.of(unmoved.draft().with(moves)).orElse(null);
        List<Fault> faults = new ArrayList<>();
        Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
        for (Rule rule : rules) {
            if (rule instanceof Rule.Planned planned) {
                faults.addAll(planned.faults());
                kinds.add(rule.kind());
            }
        }
        Watch watch = new Watch();
        List<Fault> ahead = Stream.concat(
                        faults.stream(), watch.reacting.stream().map(rule -> Reactions.placeholder(rule, arena)))
                .toList();
        if (setting == null
                || (setting.scenario().mesh().recovery() != null && Arena.healedAt(ahead) == Fault.FOREVER)) {
            return Optional.empty();
        }
        Trial trial;
        try {
            trial = Trial.ofChecked(setting.with(seed, ahead), mostEvents, isOver, watch);
        } catch (InvalidInputException invalid) {
            faults.addAll(watch.reactions == null ? List.of() : watch.reactions.faults());
            throw withRepetition(invalid, setting.written(seed, faults));
        }
        Reactions reactions = watch.reactions;
        if (reactions != null) {
            faults.addAll(reactions.faults());
            kinds.addAll(reactions.kinds());
        }
        if (faults.isEmpty() && spare != null) {
            return new Attempt(
                            arena,
                            own,
                            eager,
                            moves,
                            seed,
                            List.of(spare),
                            null,
                            mostEvents,
                            isChecked,
                            isExact,
                            isPlan)
                    .run(isWanted, isOver);
        }
        ScenarioDraft draft = setting.written(seed, faults);
        List<Trial.Violation> seen = violations(trial, isWanted);
        boolean hasViolation = !seen.isEmpty();
        if ((!isChecked || hasViolation || isExact) && draft.load() == null) {
            return hasViolation
                    ? Optional.of(new Outcome(draft, null, List.of(), watch.steps, kinds, false, seen.getFirst()))
                    : Optional.empty();
        }
        // What was found is worth the time of its confirmation, even in a search that has been interrupted.
        BooleanSupplier isGivenUp = hasViolation ? () -> false : isOver;
        if (reactions != null) {
            trial = hasViolation || isExact ? written(draft, isGivenUp) : trial == null ? null : trial.withoutTrace();
        }
        List<Trial.Violation> violations = violations(trial, isWanted);
        Trial.Violation unrepeated = hasViolation && violations.isEmpty() ? seen.getFirst() : null;
        if (eager != null && !violations.isEmpty()) {
            ScenarioDraft plain = own.written(seed, faults).with(moves);
            Trial withOwnClients = written(plain, isGivenUp);
            violations = violations(trial, isWanted.and(this::isOfAnyClients));
            if (violations.isEmpty() || !violations(withOwnClients, isWanted).isEmpty()) {
                draft = plain;
                trial = withOwnClients;
                violations = violations(trial, isWanted);
            }
        }
        boolean hasEndlessRule = reactions != null && reactions.hasEndlessRule();
        return Optional.of(
                new Outcome(draft, judged(trial), violations, watch.steps, kinds, hasEndlessRule, unrepeated));
    }

    private @Nullable Trial written(ScenarioDraft draft, BooleanSupplier isOver) {
        Scenario scenario = draft.load();
        return scenario == null ? null : Trial.of(scenario, mostEvents, isOver);
    }

    private @Nullable Trial judged(@Nullable Trial trial) {
        return trial != null && !isPlan && ProgramTrials.isCheckOutOfTime(trial) ? null : trial;
    }

    private List<Trial.Violation> violations(@Nullable Trial trial, Predicate<String> isWanted) {
        Trial judged = judged(trial);
        return judged == null ? List.of() : judged.violated(isWanted);
    }

    private boolean isOfAnyClients(String property) {
        return !OF_PATIENCE.contains(property)
                && own.scenario().expectations().stream()
                        .noneMatch(each -> each.id().equals(property));
    }

    private InvalidInputException withRepetition(InvalidInputException invalid, ScenarioDraft draft) {
        if (ProgramSpec.of(own.scenario()) == null) {
            return invalid;
        }
        String clients = eager == null ? "" : " --set 'workload.clients=" + draft.yaml(ScheduleMinimiser.CLIENTS) + "'";
        return new InvalidInputException(
                invalid.getMessage() + "\nto repeat it, run the scenario with: --replications 1 --seed " + seed
                        + " --set 'faults=" + draft.yaml("faults") + "'" + clients,
                invalid);
    }
}
