package io.omerta.cli.run;

import io.omerta.cli.options.ScenarioOptions;
import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.Interruption;
import io.omerta.cli.process.ProgramIdentity;
import io.omerta.cli.process.ResultWriting;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.cli.view.RunView;
import io.omerta.cli.view.Showing;
import io.omerta.reports.data.SummaryJson;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.ScenarioRun;
import io.omerta.scenarios.run.execute.EarlyRefusal;
import io.omerta.scenarios.run.folder.EventExport;
import io.omerta.scenarios.run.folder.ReplicationLogs;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.shard.StudyPlan;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs a scenario and writes its report. */
@Command(name = "run", description = "Run a scenario and write its report.", sortOptions = false)
public final class RunCommand implements Callable<Integer>, SharedCommand {
    private final Terminal terminal;
    private final RunContext.TraceSinks watches;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ScenarioOptions scenarioOptions;

    @Mixin
    private RunOptions runOptions = new RunOptions();

    @Mixin
    private StudyOptions studyOptions = new StudyOptions();

    @Option(names = "--events", description = "Keep every event of every replication in events.jsonl.gz.")
    private boolean events;

    @Option(names = "--rentals", description = "Keep every rental of an economy of nodes in rentals.csv.gz.")
    private boolean rentals;

    @Option(
            names = "--view",
            description = "Also write a playback page of the first failing replication, or of the first one.")
    private boolean view;

    @Option(
            names = "--summary-only",
            description = "Print summary.json and write no folder, for scripts that make many runs.")
    private boolean summaryOnly;

    @Option(names = "--show-config", description = "Print the scenario with all defaults, and exit.")
    private boolean showConfig;

    public RunCommand(Terminal terminal) {
        this(terminal, variant -> ScenarioReplication.UNWATCHED);
    }

    /** @param watches see the traces when they are not exported */
    RunCommand(Terminal terminal, RunContext.TraceSinks watches) {
        this.terminal = terminal;
        this.watches = watches;
    }

    @Override
    public Integer call() throws Exception {
        Scenario scenario = scenarioOptions.load();
        runOptions.warnings().begin(scenarioOptions.warnings());
        if (showConfig) {
            terminal.out().stream().print(scenario.resolvedYaml());
            return CliExit.HELD.code();
        }
        if (summaryOnly && (view || logs().isAny() || studyOptions.isShared())) {
            throw new InvalidInputException(
                    "--summary-only writes no folder, which --view, --events, --rentals and shards need; remove one of the two");
        }
        logs().requireOf(scenario);
        EarlyRefusal.check(scenario);
        if (scenario.sweep() != null) {
            terminal.err().println("this runs the scenario without its sweep; \"omerta sweep\" runs the points");
        }
        List<String> arguments = spec.root().commandLine().getParseResult().originalArgs();
        SharedStudy study = SharedStudy.of(
                scenario.name(), scenarioOptions.file().toString(), scenario, StudyPlan.of(List.of(scenario)));
        CliExit part = studyOptions.runPart(
                terminal,
                runOptions,
                logs().isAny() ? study.with(scenario, logs()) : study,
                arguments,
                scenarioOptions.commandLine(arguments));
        if (part != null) {
            return part.code();
        }
        try (Interruption interruption = new Interruption(terminal)) {
            return (summaryOnly ? summarise(scenario, interruption.token()) : run(scenario, interruption.token()))
                    .code();
        }
    }

    @Override
    public StudyOptions studyOptions() {
        return studyOptions;
    }

    private ReplicationLogs logs() {
        return new ReplicationLogs(events, rentals);
    }

    private CliExit summarise(Scenario scenario, CancellationToken cancellation) {
        RunOutcome outcome = run(scenario, studyOptions.build(), cancellation, null);
        if (outcome.traces().isEmpty()) {
            return RunOptions.nothing(terminal);
        }
        RunResult result = runOptions.warnings().addedTo(outcome.result(), false);
        terminal.out().stream().print(SummaryJson.text(result));
        return RunOptions.exit(result);
    }

    private CliExit run(Scenario scenario, CancellationToken cancellation) throws Exception {
        BuildInfo build = studyOptions.build();
        RunDirectory directory = RunDirectory.prepare(
                        runOptions.out(), scenario, scenarioOptions.variant() + " " + ProgramIdentity.of(build))
                .pictures(runOptions.pictures());
        try {
            EventExport export = logs().isAny() ? new EventExport(directory.draft(), scenario, logs()) : null;
            RunOutcome outcome = run(scenario, build, cancellation, export);
            if (outcome.traces().isEmpty()) {
                return RunOptions.nothing(terminal);
            }
            for (String file : directory.changedInputs()) {
                Warning warning = new Warning(
                        WarningId.INPUT_CHANGED, file + " changed during the run; the run used its earlier content");
                terminal.err().println("warning: " + warning.message());
                runOptions.warnings().add(warning);
            }
            RunResult result = runOptions.withWarnings(outcome.result());
            Path finished;
            try (ResultWriting writing =
                    new ResultWriting(terminal.err()::println, outcome.traces().size())) {
                finished = directory.finish(
                        outcome.with(result),
                        scenarioOptions.file().toString(),
                        export == null ? List.of() : export.files(outcome.traces(), studyOptions.known()));
            }
            CliExit exit = runOptions.finish(terminal, result, finished);
            if (view) {
                new RunView(finished, "", -1).write(finished, new Showing(terminal, null, false));
            }
            return exit;
        } finally {
            directory.discard();
        }
    }

    private RunOutcome run(
            Scenario scenario, BuildInfo build, CancellationToken cancellation, @Nullable EventExport export) {
        List<String> arguments = spec.root().commandLine().getParseResult().originalArgs();
        try (ProgressLine progress = new ProgressLine(terminal)) {
            return ScenarioRun.runChecked(
                    scenario,
                    runOptions
                            .context(
                                    scenarioOptions.commandLine(arguments),
                                    build,
                                    progress,
                                    UnaryOperator.identity(),
                                    cancellation,
                                    SwarmNotice.before(export == null ? watches : export, scenario, progress))
                            .with(studyOptions.known()));
        }
    }
}
