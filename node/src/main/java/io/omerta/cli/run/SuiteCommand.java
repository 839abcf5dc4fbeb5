package io.omerta.cli.run;

import io.omerta.cli.process.Interruption;
import io.omerta.cli.run.ScenarioSeries.Item;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.load.AttackFolder;
import io.omerta.scenarios.load.SuiteLoader;
import io.omerta.scenarios.load.challenge.ProtocolFileOverride;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Suite;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.suite.SuiteReport;
import io.omerta.scenarios.suite.SuiteReport.Member;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.schema.RemovedNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs several scenarios: the attacks of a folder, or those that a suite file names. */
@Command(
        name = "suite",
        description =
                "Run an attack suite, with defences on and off. Given a suite file, runs its scenarios and summarises their published figures.",
        sortOptions = false)
public final class SuiteCommand implements Callable<Integer>, SharedCommand {
    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "PATH",
            description = "Folder of scenarios with an attack each, such as scenarios/attacks-v3; or a suite file.")
    private Path path = Path.of("");

    @Option(
            names = "--replications",
            paramLabel = "N",
            description = "Number of replications of each scenario, instead of its own.")
    private @Nullable String replications;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description =
                    "Change a value in every scenario that is run, or add to a list: KEY+=VALUE; may be repeated.")
    private List<String> changes = new ArrayList<>();

    @Option(
            names = "--only",
            paramLabel = "ID",
            split = ",",
            description = "Run only these attacks, such as L1,L2, or a whole series, such as M.")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--protocol",
            paramLabel = "FILE",
            description = "Run the full-node attacks against this changed .omt file; may be repeated.")
    private List<Path> protocols = new ArrayList<>();

    @Option(
            names = "--baseline",
            paramLabel = "PATH",
            description = "Compare with an earlier run: its results folder or its attacks.json.")
    private @Nullable Path baseline;

    @Option(
            names = "--mutate",
            description =
                    "Remove each condition of the .omt files' guards in turn, and list those whose removal no scenario notices.")
    private boolean mutate;

    @Option(
            names = "--mutants",
            paramLabel = "TEXT",
            description = "With --mutate: try only the mutants whose name contains this text; may be repeated.")
    private List<String> mutants = new ArrayList<>();

    @Mixin
    private RunOptions runOptions = new RunOptions();

    @Mixin
    private StudyOptions studyOptions = new StudyOptions();

    public SuiteCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        runOptions.warnings().begin(List.of());
        ScenarioSeries series = new ScenarioSeries(
                terminal,
                runOptions,
                studyOptions,
                spec.root().commandLine().getParseResult().originalArgs(),
                overrides(),
                studyOptions.build());
        if (Files.notExists(path)) {
            throw new InvalidInputException("there is no folder or suite file " + path + "; "
                    + RemovedNames.scenario(path.normalize().toString())
                            .map(RemovedNames.Row::hint)
                            .orElse("the built-in attacks are in scenarios/attacks-v3"));
        }
        if (!mutate && !mutants.isEmpty()) {
            throw new InvalidInputException("--mutants selects among the mutants of --mutate; add that option");
        }
        if (mutate && baseline != null) {
            throw new InvalidInputException(
                    "--baseline compares attacks, and --mutate reports mutants: give only one of them");
        }
        if (Files.isDirectory(path)) {
            AttackSuiteRun attacks = new AttackSuiteRun(
                    series, path, protocols.isEmpty() ? only : AttackFolder.onFullNodes(path, only), baseline);
            return (mutate ? attacks.mutate(mutation(series)) : attacks.call()).code();
        }
        if (!only.isEmpty() || baseline != null || !protocols.isEmpty()) {
            throw new InvalidInputException(
                    (!only.isEmpty() ? "--only" : baseline != null ? "--baseline" : "--protocol")
                            + " is for a folder of attacks, and " + path + " is not one");
        }
        Suite suite = SuiteLoader.load(path);
        List<Item> items = items(suite, series);
        if (mutate) {
            return mutation(series).call(suite, items).code();
        }
        CliExit part = series.runPart(suite.name(), path, items);
        if (part != null) {
            return part.code();
        }
        try (Interruption interruption = new Interruption(terminal)) {
            return run(suite, items, series, interruption.token()).code();
        }
    }

    @Override
    public StudyOptions studyOptions() {
        return studyOptions;
    }

    private MutatedSuiteRun mutation(ScenarioSeries series) {
        return new MutatedSuiteRun(series, path, only, mutants);
    }

    /** All scenarios, before time is spent on any. */
    private List<Item> items(Suite suite, ScenarioSeries series) {
        List<Item> items = new ArrayList<>();
        for (Path file : suite.files()) {
            if (SuiteLoader.isSuite(file)) {
                throw new InvalidInputException(path + ": " + file + " is a suite, which cannot be part of another");
            }
            Scenario scenario = SuiteLoader.member(file, overrides());
            if (items.stream().anyMatch(item -> item.scenario().name().equals(scenario.name()))) {
                throw new InvalidInputException(
                        path + ": two scenarios have the name \"" + scenario.name() + "\"; rename one of them");
            }
            items.add(new Item(file, scenario));
        }
        SuiteLoader.refuseUnused(items.stream().map(Item::scenario).toList(), overrides());
        series.check(items);
        return items;
    }

    private List<String> overrides() {
        List<String> overrides = new ArrayList<>(changes);
        protocols.forEach(file -> overrides.add(ProtocolFileOverride.of(file)));
        if (replications != null) {
            overrides.add("replications=" + replications);
        }
        return overrides;
    }

    private CliExit run(Suite suite, List<Item> items, ScenarioSeries series, CancellationToken cancellation)
            throws IOException {
        RunDirectory directory = series.prepare(suite, items);
        try {
            ScenarioSeries.Ended ended = series.run(items, cancellation, (place, member) -> {});
            List<Member> members = ended.members();
            if (members.isEmpty()) {
                return RunOptions.nothing(terminal);
            }
            RunResult result = runOptions.withWarnings(SuiteReport.of(
                    suite,
                    members,
                    ended.totals(),
                    series.arguments(),
                    RunCommandLine.ofSuite(path.toString(), overrides())));
            Path finished =
                    directory.finish(result, ScenarioSeries.data(members).files());
            return runOptions.finish(terminal, result, finished);
        } finally {
            directory.discard();
        }
    }
}
