package io.omerta.cli;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.run.InconclusiveRun;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunDirectory;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.ScenarioRun;
import io.omerta.scenarios.run.UnmeasuredMetric;
import io.omerta.scenarios.search.SearchReport;
import io.omerta.scenarios.search.SearchTries;
import io.omerta.sim.agents.search.Search;
import io.omerta.sim.agents.search.Search.Found;
import io.omerta.sim.agents.search.Search.Trial;
import io.omerta.sim.agents.search.SearchSpec;
import io.omerta.sim.record.Metric;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Looks for the settings under which a scenario comes out best, or worst, and runs it with them. */
@Command(
        name = "search",
        description =
                "Find the settings of a scenario's \"agents.search\" that serve its objective best, and run it with them.",
        sortOptions = false)
final class SearchCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ScenarioOptions scenarioOptions;

    @Mixin
    private RunOptions runOptions = new RunOptions();

    SearchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        Scenario scenario = scenarioOptions.load();
        SearchSpec search =
                scenario.subject() instanceof Subject.Mesh mesh ? mesh.agents().search() : null;
        if (search == null || !scenario.variants().isEmpty()) {
            throw new InvalidInputException(scenarioOptions.file()
                    + (search == null
                            ? ": the scenario has nothing to search for; see: omerta explain agents.search"
                            : ": a search is for one variant; choose it with --variant NAME"));
        }
        UnmeasuredMetric.refuse(
                scenario,
                search.objectives().stream().map(SearchSpec.Objective::metric).toList(),
                "\"agents.search\"");
        refuseImpossible(search);
        try (Interruption interruption = new Interruption(terminal)) {
            return run(scenario, search, interruption.token()).code();
        }
    }

    /** Every value by itself, before time is spent on any. */
    private void refuseImpossible(SearchSpec search) {
        for (SearchSpec.Setting setting : search.settings()) {
            setting.values().forEach(value -> scenarioOptions.load(List.of(setting.key() + "=" + value)));
        }
    }

    /** The values that a search begins with, where the scenario has others. */
    private Map<String, String> beginning(Scenario scenario, SearchSpec search) {
        Map<String, String> beginning = new LinkedHashMap<>();
        for (SearchSpec.Setting setting : search.settings()) {
            String first = setting.values().get(0);
            Scenario changed = scenarioOptions.load(List.of(setting.key() + "=" + first));
            if (!changed.resolvedYaml().equals(scenario.resolvedYaml())) {
                beginning.put(setting.key(), first);
            }
        }
        return beginning;
    }

    private static Map<String, String> from(Map<String, String> beginning, Map<String, String> changes) {
        Map<String, String> all = new LinkedHashMap<>(beginning);
        all.putAll(changes);
        return all;
    }

    private static Trial from(Map<String, String> beginning, Trial trial) {
        return new Trial(from(beginning, trial.changes()), trial.metrics(), trial.runs());
    }

    private CliExit run(Scenario scenario, SearchSpec search, CancellationToken cancellation) throws IOException {
        BuildInfo build = BuildInfo.ofProcess();
        SearchTries tries = new SearchTries(search);
        Map<String, String> beginning = beginning(scenario, search);
        try (ProgressLine progress = new ProgressLine(terminal)) {
            int[] runs = new int[1];
            Found found = Search.of(search, scenario.seed(), (departures, repetition) -> {
                runs[0]++;
                Map<String, String> changes = from(beginning, departures);
                long seed = scenario.seed() + repetition;
                List<String> all = overrides(changes);
                if (repetition > 0) {
                    all.add("seed=" + seed);
                }
                if (cancellation.isCancelled()) {
                    return null;
                }
                RunOutcome outcome;
                try {
                    outcome = run(all, runs[0] + "/" + search.runs() + " ", build, progress, cancellation);
                } catch (InconclusiveRun nothing) {
                    outcome = null;
                }
                if (outcome != null && outcome.traces().isEmpty()) {
                    return null;
                }
                List<Double> metrics = metrics(search, outcome);
                tries.add(changes, seed, outcome == null ? null : outcome.result(), metrics);
                return metrics;
            });
            if (found == null) {
                return RunOptions.nothing(terminal);
            }
            return show(
                    search,
                    new Found(
                            found.trials().stream()
                                    .map(trial -> from(beginning, trial))
                                    .toList(),
                            from(beginning, found.best())),
                    tries,
                    build,
                    progress);
        }
    }

    private static List<String> overrides(Map<String, String> changes) {
        List<String> overrides = new ArrayList<>();
        changes.forEach((key, value) -> overrides.add(key + "=" + value));
        return overrides;
    }

    /** What the objectives came to in a run; nothing was observed in one without a result. */
    private static List<Double> metrics(SearchSpec search, @Nullable RunOutcome outcome) {
        return search.objectives().stream()
                .map(objective -> outcome == null ? Double.NaN : value(outcome, objective.metric()))
                .toList();
    }

    private static double value(RunOutcome outcome, String metric) {
        return outcome.result().metrics().stream()
                .filter(each -> each.name().equals(metric))
                .map(Metric::estimate)
                .findFirst()
                .orElseThrow()
                .value();
    }

    private RunOutcome run(
            List<String> changes,
            String place,
            BuildInfo build,
            ProgressLine progress,
            CancellationToken cancellation) {
        return ScenarioRun.run(
                scenarioOptions.load(changes),
                runOptions.context(
                        commandLine(changes),
                        build,
                        progress,
                        told -> place + told,
                        cancellation,
                        variant -> ScenarioReplication.UNWATCHED));
    }

    /** What runs the scenario alone with some changes. */
    private RunCommandLine commandLine(List<String> changes) {
        RunCommandLine whole = scenarioOptions.commandLine(
                spec.root().commandLine().getParseResult().originalArgs());
        List<String> overrides = new ArrayList<>(whole.overrides());
        overrides.addAll(changes);
        return new RunCommandLine(whole.arguments(), whole.file(), whole.variant(), overrides);
    }

    /** The scenario with what was found: a run like any other, with the way to it. */
    private CliExit show(SearchSpec search, Found found, SearchTries tries, BuildInfo build, ProgressLine progress)
            throws IOException {
        List<String> changes = overrides(found.best().changes());
        RunDirectory directory = RunDirectory.prepare(
                runOptions.out(),
                scenarioOptions.load(changes),
                scenarioOptions.variant() + " " + ProgramIdentity.of(build));
        // That last run is not cancelled: all that was tried would be lost with it.
        try (ResultWriting writing = new ResultWriting()) {
            RunOutcome outcome = run(changes, "", build, progress, new CancellationToken());
            RunOutcome whole = outcome.with(SearchReport.of(outcome.result(), search, found));
            tries.write(directory.draft(), found);
            Path finished = directory.finish(whole, scenarioOptions.file().toString());
            return runOptions.finish(terminal, whole.result(), finished);
        } finally {
            directory.discard();
        }
    }
}
