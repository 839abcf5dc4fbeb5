package io.omerta.scenarios.mutate;

import io.omerta.protocol.language.mutate.Condition;
import io.omerta.scenarios.load.SuiteLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.mutate.MutantTrial.Subject;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.sim.replication.Replications;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

/** The mutants of a suite: one for each condition on which a guard of its honest nodes depends. They are numbered from 0. */
public final class MutationRun {
    private final List<Scenario> scenarios;
    private final Catalogue catalogue;
    private final Map<String, Subject> all = new LinkedHashMap<>();
    private final List<String> wanted;
    private final List<Subject> chosen;

    /**
     * Finds the mutants, and runs nothing.
     *
     * @param suiteFolder from which their names lead to the user's files
     * @param wanted texts of which a mutant's name must contain one; empty for all
     * @throws InvalidInputException if there is no mutant, or none for one of the texts
     */
    public MutationRun(List<Scenario> scenarios, Path suiteFolder, List<String> wanted) {
        this.scenarios = List.copyOf(scenarios);
        this.catalogue = new Catalogue(suiteFolder);
        this.wanted = List.copyOf(wanted);
        scenarios.stream()
                .flatMap(scenario -> Defended.of(scenario).stream())
                .flatMap(variant -> ProtocolSwap.protocols(variant.scenario()).stream())
                .forEach(protocol -> catalogue.of(protocol).forEach((name, each) -> add(name, protocol, each)));
        if (all.isEmpty()) {
            throw new InvalidInputException(
                    "there is nothing to mutate: no scenario of the suite runs an .omt file with a"
                            + " guard. --mutate works with the workloads protocol, sessions, plan and club");
        }
        for (String text : wanted) {
            if (all.keySet().stream().noneMatch(name -> selects(text, name))) {
                throw new InvalidInputException("--mutants: no mutant's name contains \"" + text
                        + "\"; a name looks like \"" + all.keySet().iterator().next() + "\"");
            }
        }
        this.chosen = all.values().stream()
                .filter(each -> wanted.isEmpty() || wanted.stream().anyMatch(text -> selects(text, each.name())))
                .sorted(Comparator.comparing((Subject each) ->
                                each.protocol().name(each.condition().mutant(), suiteFolder))
                        .thenComparingInt(
                                each -> each.condition().mutant().place().start()))
                .toList();
    }

    private static boolean selects(String text, String name) {
        return AcceptedMutants.key(name).contains(AcceptedMutants.key(text));
    }

    private void add(String name, RunningProtocol protocol, Condition condition) {
        if (!condition.roles().isEmpty()) {
            all.merge(
                    name,
                    new Subject(name, protocol, condition, Baseline.roles(protocol, condition)),
                    (first, other) -> new Subject(
                            name,
                            first.protocol(),
                            first.condition(),
                            Stream.concat(first.roles().stream(), other.roles().stream())
                                    .distinct()
                                    .toList()));
        }
    }

    /** How many are to be tried. */
    public int size() {
        return chosen.size();
    }

    /** The names of all, also of those that are not to be tried. */
    public List<String> names() {
        return List.copyOf(all.keySet());
    }

    /** Tells this run from others of the same scenarios. */
    public String identity() {
        return "mutants " + wanted;
    }

    /**
     * Runs the suite without mutants, then tries some until the end or an interruption.
     *
     * @param context its progress counts the scenarios, under the name of the one that runs, and then the mutants, under ""
     * @param ended takes each result with the mutant's number; called by several threads
     * @throws InvalidInputException if the suite does not hold without mutants
     */
    public void run(List<Integer> numbers, RunContext context, ObjIntConsumer<MutantResult> ended) {
        if (numbers.isEmpty()) {
            return;
        }
        Baseline baseline = new Baseline(catalogue);
        try {
            for (int i = 0; i < scenarios.size(); i++) {
                baseline.run(scenarios.get(i), ofScenario(i, context));
            }
        } catch (CancellationException interrupted) {
            return;
        }
        Replications.run(
                0,
                numbers.size(),
                context.threads(),
                task -> {
                    int number = numbers.get(task.index());
                    ended.accept(new MutantTrial(chosen.get(number), catalogue, context).after(baseline), number);
                    return number;
                },
                (completed, total, events) -> context.progress().progress("", completed, total, events),
                context.cancellation());
    }

    private RunContext ofScenario(int place, RunContext whole) {
        Scenario scenario = scenarios.get(place);
        RunCommandLine command = whole.command();
        RunContext.RunProgress progress = (variant, completed, total, events) ->
                whole.progress().progress(scenario.name(), place, scenarios.size(), events);
        return whole.with(new RunCommandLine(
                        command.arguments(),
                        scenario.inputs().get(0).path(),
                        "",
                        SuiteLoader.overridesOf(scenario, command.overrides())))
                .with(progress);
    }
}
