package io.omerta.scenarios.mutate;

import io.omerta.protocol.language.mutate.Condition;
import io.omerta.protocol.language.source.Span;
import io.omerta.protocol.machine.ConditionWatch;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.ScenarioRun;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult.Completion;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.study.Coverage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The run of a suite without mutants. It shows which conditions were false in which variant: in any other, the mutant that makes a
 * condition true takes the very same steps, and need not be tried.
 */
final class Baseline {
    /**
     * A variant with all defences on.
     *
     * @param events of all its replications, which stand for its cost
     * @param mostEvents of one replication
     * @param decided names of the conditions that were false in it at least once
     */
    record Reach(Defended variant, long events, long mostEvents, Set<String> decided) {}

    private final Catalogue catalogue;
    private final List<Reach> reaches = new ArrayList<>();
    private final Set<String> runningRoles = ConcurrentHashMap.newKeySet();

    Baseline(Catalogue catalogue) {
        this.catalogue = catalogue;
    }

    /**
     * Runs a scenario with all its variants.
     *
     * @throws InvalidInputException if it does not hold
     * @throws CancellationException if it is interrupted
     */
    void run(Scenario scenario, RunContext context) {
        Map<String, Set<String>> decided = new LinkedHashMap<>();
        Map<String, Scenario> watched = new LinkedHashMap<>();
        List<Defended> defended = Defended.of(scenario);
        for (Defended each : defended) {
            Set<String> own = ConcurrentHashMap.newKeySet();
            decided.put(each.variant(), own);
            watched.put(each.variant(), new ProtocolSwap(protocol -> watched(protocol, own)).in(each.scenario()));
        }
        List<Variant> variants = scenario.variants().stream()
                .map(each -> new Variant(
                        each.name(),
                        each.changes(),
                        watched.getOrDefault(each.name(), each.scenario()),
                        each.overridden()))
                .toList();
        RunOutcome outcome =
                ScenarioRun.runChecked(watched.getOrDefault("", scenario.with(variants, scenario.swarm())), context);
        requireHeld(scenario, outcome);
        for (Defended each : defended) {
            LongSummaryStatistics events = outcome.traces().stream()
                    .filter(record -> record.variant().equals(each.variant()))
                    .mapToLong(record -> record.trace().events())
                    .summaryStatistics();
            reaches.add(
                    new Reach(each, events.getSum(), events.getMax(), decided.getOrDefault(each.variant(), Set.of())));
        }
        Coverage coverage = outcome.coverage();
        coverage.groups().keySet().stream()
                .filter(group -> !coverage.hit(group).isEmpty())
                .forEach(runningRoles::add);
    }

    private TransactionSpec watched(RunningProtocol protocol, Set<String> decided) {
        Map<String, ConditionWatch.Observer> observers = new LinkedHashMap<>();
        catalogue.of(protocol).forEach((name, condition) -> {
            // Whether a function is called says nothing of who calls it.
            List<String> roles = condition.roles().size() == 1 ? roles(protocol, condition) : List.of();
            observers.put(key(condition.mutant().place()), isTrue -> {
                runningRoles.addAll(roles);
                if (!isTrue) {
                    decided.add(name);
                }
            });
        });
        return protocol.transaction().watchedBy(place -> observers.get(key(place)));
    }

    private static String key(Span place) {
        return place.source().name() + " " + place.start() + " " + place.end();
    }

    /** As coverage names them. */
    static List<String> roles(RunningProtocol protocol, Condition condition) {
        return condition.roles().stream()
                .map(role -> protocol.transaction().model().id() + " " + role)
                .toList();
    }

    private static void requireHeld(Scenario scenario, RunOutcome outcome) {
        if (outcome.result().completion() == Completion.INTERRUPTED) {
            throw new CancellationException();
        }
        Verdict failed = outcome.result().verdicts().stream()
                .filter(verdict -> verdict.outcome() != Outcome.HELD)
                .findFirst()
                .orElse(null);
        if (failed != null) {
            throw new InvalidInputException("the suite fails without mutants, so it can tell nothing about them. "
                    + scenario.name() + " is " + failed.outcome().name().toLowerCase(Locale.ROOT) + ": "
                    + failed.statement() + " (" + failed.measured() + "). Make it hold first: "
                    + outcome.result().manifest().replayCommand());
        }
    }

    boolean runsAny(List<String> roles) {
        return roles.stream().anyMatch(runningRoles::contains);
    }

    /** The variants in which a mutant can make a difference, the cheapest first. */
    List<Reach> reaching(String name) {
        return reaches.stream()
                .filter(reach -> reach.decided().contains(name))
                .sorted(Comparator.comparingLong(Reach::events))
                .toList();
    }
}
