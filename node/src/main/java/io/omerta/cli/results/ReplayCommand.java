package io.omerta.cli.results;

import io.omerta.cli.options.ThreadCount;
import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.ShownProgress;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.run.ReplicationRecord;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.ScenarioRun;
import io.omerta.scenarios.run.compare.RunComparison;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a recorded run again and checks that the same happens. */
@Command(
        name = "replay",
        description = "Repeat a recorded run and compare the traces. Exits with status 4 if they differ.",
        sortOptions = false)
public final class ReplayCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "RUN", description = "Directory of the run, such as out/latest.")
    private Path run = Path.of("");

    @Option(
            names = "--threads",
            paramLabel = "N",
            converter = ThreadCount.class,
            description = "Parallel replications (default: one per core).")
    private int threads = Runtime.getRuntime().availableProcessors();

    public ReplayCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        RecordedRun recorded = RecordedRun.open(run);
        RunResult result = recorded.result();
        RunOutcome again = again(recorded, result);
        RunComparison.Divergence divergence = recorded.divergence(
                new RunComparison.Side("replay", again.traces(), recorded.side().scenarios()), terminal);
        if (divergence == null) {
            return agreement(recorded, result, again).code();
        }
        new DivergenceText(terminal).print(run.toString(), "replay", divergence);
        List<String> changes = recorded.changes(BuildInfo.ofProcess());
        if (changes.isEmpty()) {
            terminal.out()
                    .println(
                            "No input has changed since the run was recorded, so the traces should match: the program is"
                                    + " not deterministic.");
        } else {
            terminal.out().println("Since the run was recorded:");
            changes.forEach(change -> terminal.out().println("  " + change));
        }
        return CliExit.INTERNAL_ERROR.code();
    }

    /** Says how far the runs agree, of which no replication differs: one that only one of them has was not compared. */
    private CliExit agreement(RecordedRun recorded, @Nullable RunResult result, RunOutcome again) {
        List<ReplicationRecord> before = recorded.recorded().traces();
        List<ReplicationRecord> common = RunComparison.common(before, again.traces());
        if (common.isEmpty()) {
            terminal.out().println("nothing to compare: " + run + " has recorded no replication that was run again");
            return CliExit.INCONCLUSIVE;
        }
        boolean whole = common.size() == before.size();
        if (whole && common.size() == again.traces().size()) {
            long events =
                    common.stream().mapToLong(trace -> trace.trace().events()).sum();
            terminal.out()
                    .println("identical: " + common.size() + " replications, " + events + " events, trace "
                            + again.result().manifest().traceSha256());
        } else {
            terminal.out()
                    .println("identical in " + common.size() + " replications; " + run + " has " + before.size()
                            + ", the replay has " + again.traces().size());
        }
        OtherMeasurements.print(terminal, result, again.result());
        return whole ? CliExit.HELD : CliExit.INCONCLUSIVE;
    }

    private RunOutcome again(RecordedRun recorded, @Nullable RunResult result) {
        List<ReplicationRecord> before = recorded.recorded().traces();
        try (ProgressLine progress = new ProgressLine(terminal)) {
            RunContext context = new RunContext(
                    threads,
                    new RunCommandLine(List.of(), recorded.recorded().scenarioFile(), "", List.of()),
                    "",
                    false,
                    Clock.systemDefaultZone(),
                    new ShownProgress(progress, text -> text, before.size()),
                    new CancellationToken(),
                    variant -> ScenarioReplication.UNWATCHED);
            return result != null && result.completion() == RunResult.Completion.INTERRUPTED
                    ? ScenarioRun.runAgain(recorded.scenario(), context, before)
                    : ScenarioRun.run(recorded.scenario(), context);
        }
    }
}
