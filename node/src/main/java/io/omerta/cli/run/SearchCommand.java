package io.omerta.cli.run;

import io.omerta.cli.options.ScenarioOptions;
import io.omerta.cli.options.SearchedSettings;
import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.Interruption;
import io.omerta.cli.process.ProgramIdentity;
import io.omerta.cli.process.ResultWriting;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.data.RunFiles;
import io.omerta.scenarios.data.TriesCsv;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.ScenarioRun;
import io.omerta.scenarios.run.execute.EarlyRefusal;
import io.omerta.scenarios.run.execute.InconclusiveRun;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.scenarios.search.Calibration;
import io.omerta.scenarios.search.ObjectiveValues;
import io.omerta.scenarios.search.OtherViolations;
import io.omerta.scenarios.search.ScenarioSearch;
import io.omerta.scenarios.search.SearchReport;
import io.omerta.scenarios.search.SearchTries;
import io.omerta.scenarios.search.SecondLook;
import io.omerta.sim.agents.search.Search.Found;
import io.omerta.sim.agents.search.Search.Trial;
import io.omerta.sim.agents.search.SearchSpec;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Looks for the settings under which a scenario comes out best, or worst, and runs it with them. */
@Command(
        name = "search",
        description =
                "Optimise or calibrate the settings of a scenario. Searches as \"agents.search\" specifies, then runs the best settings.",
        sortOptions = false)
public final class SearchCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ScenarioOptions scenarioOptions;

    @Mixin
    private RunOptions runOptions = new RunOptions();

    public SearchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        Scenario scenario = scenarioOptions.load();
        SearchedSettings settings = SearchedSettings.of(scenarioOptions, scenario);
        if (settings == null || !scenario.variants().isEmpty()) {
            throw new InvalidInputException(scenarioOptions.file()
                    + (settings == null
                            ? ": the scenario has nothing to search for; see: omerta explain agents.search"
                            : ": a search is for one variant; choose it with --variant NAME"));
        }
        EarlyRefusal.check(scenario);
        settings.refuseImpossible(scenario);
        try (Interruption interruption = new Interruption(terminal)) {
            return run(scenario, settings, interruption.token()).code();
        }
    }

    private static Map<String, String> from(Map<String, String> beginning, Map<String, String> changes) {
        Map<String, String> all = new LinkedHashMap<>(beginning);
        all.putAll(changes);
        return all;
    }

    private static Trial from(Map<String, String> beginning, Trial trial) {
        return new Trial(from(beginning, trial.changes()), trial.metrics(), trial.runs());
    }

    private CliExit run(Scenario scenario, SearchedSettings settings, CancellationToken cancellation)
            throws IOException {
        SearchSpec search = settings.search();
        ObjectiveValues values = new ObjectiveValues(search);
        SearchTries tries = new SearchTries(search);
        Calibration calibration = new Calibration(search);
        Map<String, String> beginning = settings.beginning(scenario);
        try (ProgressLine progress = new ProgressLine(terminal)) {
            Runs runs = new Runs(progress, cancellation, values);
            int[] begun = new int[1];
            Found departures = ScenarioSearch.run(scenario, search, cancellation, (departure, repetition) -> {
                Map<String, String> changes = from(beginning, departure);
                long seed = scenario.seed() + repetition;
                List<String> all = new ArrayList<>(settings.overrides(changes));
                if (repetition > 0) {
                    all.add("seed=" + seed);
                }
                begun[0]++;
                RunResult result = runs.attempt(all, begun[0] + "/" + search.runs() + " ");
                if (cancellation.isCancelled()) {
                    return null; // a run of fewer replications than the others would win by luck
                }
                List<Double> metrics = values.add(result);
                tries.add(changes, seed, result, metrics);
                calibration.add(changes, result);
                return metrics;
            });
            if (departures == null) {
                terminal.err().println("interrupted before a run had finished; nothing is written");
                return CliExit.INTERRUPTED;
            }
            Found found = new Found(
                    departures.trials().stream()
                            .map(trial -> from(beginning, trial))
                            .toList(),
                    from(beginning, departures.best()));
            SecondLook again = SecondLook.of(
                    search,
                    found,
                    scenario.seed(),
                    scenario.replications(),
                    changes -> runs.attempt(settings.overrides(changes), "on new seeds: "));
            return show(settings, found, again, tries, calibration, runs);
        }
    }

    /** The runs of one search. */
    private final class Runs {
        private final BuildInfo build = BuildInfo.ofProcess();
        private final OtherViolations violations = new OtherViolations();
        private final ProgressLine progress;
        private final CancellationToken cancellation;
        private final ObjectiveValues values;

        /** Tries whose values are each valid, but not together or with the rest of the scenario; and the command of the first. */
        private int unfitCount;

        private String firstUnfit = "";

        Runs(ProgressLine progress, CancellationToken cancellation, ObjectiveValues values) {
            this.values = values;
            this.progress = progress;
            this.cancellation = cancellation;
        }

        /** Null if the changes make no scenario, if the run came to no result, or was not begun for an interruption. */
        @Nullable
        RunResult attempt(List<String> changes, String place) {
            if (cancellation.isCancelled()) {
                return null;
            }
            Scenario scenario;
            try {
                scenario = scenarioOptions.load(changes);
                EarlyRefusal.check(scenario);
            } catch (InvalidInputException unfit) {
                firstUnfit = unfitCount++ == 0 ? commandLine(changes).ofRun() : firstUnfit;
                return null;
            }
            try {
                RunOutcome outcome = run(scenario, changes, place, cancellation);
                violations.add(outcome);
                return outcome.result();
            } catch (InconclusiveRun nothing) {
                return null;
            }
        }

        /** It is not cancelled: all that was tried would be lost with it. */
        RunOutcome last(Scenario scenario, List<String> changes) {
            EarlyRefusal.check(scenario);
            return run(scenario, changes, "", new CancellationToken());
        }

        private RunOutcome run(Scenario scenario, List<String> changes, String place, CancellationToken token) {
            return ScenarioRun.runChecked(
                    scenario,
                    runOptions.context(
                            commandLine(changes),
                            build,
                            progress,
                            told -> place + told,
                            token,
                            variant -> ScenarioReplication.UNWATCHED));
        }

        List<String> warnings(RunResult shown) {
            List<String> warnings = new ArrayList<>(violations.warnings(shown));
            warnings.addAll(values.warnings());
            if (unfitCount > 0) {
                warnings.add(Warnings.note("the values of " + unfitCount
                        + " of the search's tries are incompatible; to see why for the first, run: " + firstUnfit));
            }
            if (cancellation.isCancelled()) {
                warnings.add(Warnings.note("the search was interrupted; this is the best result so far"));
            }
            return warnings;
        }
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
    private CliExit show(
            SearchedSettings settings,
            Found found,
            @Nullable SecondLook again,
            SearchTries tries,
            Calibration calibration,
            Runs runs)
            throws IOException {
        List<String> changes = settings.overrides(found.best().changes());
        Scenario best = scenarioOptions.load(changes);
        RunDirectory directory = RunDirectory.prepare(
                        runOptions.out(),
                        best,
                        "search " + scenarioOptions.variant() + " " + ProgramIdentity.of(runs.build))
                .pictures(runOptions.pictures());
        try (ResultWriting writing = new ResultWriting()) {
            RunOutcome outcome = runs.last(best, changes);
            RunOutcome whole = outcome.with(SearchReport.of(
                    outcome.result(),
                    settings.search(),
                    found,
                    again,
                    Stream.concat(
                                    runs.violations.verdicts(outcome.result()).stream(),
                                    calibration.verdicts(again).stream())
                            .toList(),
                    runs.warnings(outcome.result()),
                    calibration.tables(found)));
            Path finished = directory.finish(
                    whole,
                    scenarioOptions.file().toString(),
                    List.of(new RunFiles(TriesCsv.NAME, folder -> tries.write(folder, found))));
            return runOptions.finish(terminal, whole.result(), finished);
        } finally {
            directory.discard();
        }
    }
}
