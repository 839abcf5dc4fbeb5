package io.omerta.cli.results;

import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.run.ReplicationRecord;
import io.omerta.scenarios.run.compare.RunComparison;
import io.omerta.scenarios.run.warning.Warnings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Finds the first event in which two runs differ. */
@Command(
        name = "diff",
        description = "Find the first event in which two runs differ. Exits with status 1 if they do.",
        sortOptions = false)
public final class DiffCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "RUN", description = "Directory of a run.")
    private Path one = Path.of("");

    @Parameters(index = "1", paramLabel = "RUN", description = "Directory of another run.")
    private Path two = Path.of("");

    @Option(names = "--out", paramLabel = "DIR", description = "Also write a side-by-side page into this folder.")
    private @Nullable Path out;

    public DiffCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        if (out != null) {
            ComparisonPage.requireNoRun(out);
        }
        RecordedRun first = RecordedRun.open(one);
        RecordedRun second = RecordedRun.open(two);
        RunComparison.Divergence divergence = first.divergence(second.side(), terminal);
        List<ReplicationRecord> mine = first.recorded().traces();
        List<ReplicationRecord> theirs = second.recorded().traces();
        long common = RunComparison.common(mine, theirs).size();
        CliExit exit = print(divergence, mine, theirs, common);
        if (exit == CliExit.HELD) {
            OtherMeasurements.print(terminal, first.result(), second.result());
        } else if (divergence != null) {
            BuildInfo build = BuildInfo.ofProcess();
            tellChanges(first, build);
            tellChanges(second, build);
        }
        if (out != null) {
            new ComparisonPage(one, two).write(divergence, common, out, terminal);
        }
        return exit.code();
    }

    /** The event is found by running both again. */
    private void tellChanges(RecordedRun run, BuildInfo build) {
        List<String> changes = run.changes(build);
        if (!changes.isEmpty()) {
            terminal.err()
                    .println(Warnings.note(
                            run.directory() + " was rerun to find the event, and may differ from its recording: "
                                    + String.join("; ", changes)));
        }
    }

    private CliExit print(
            RunComparison.@Nullable Divergence divergence,
            List<ReplicationRecord> mine,
            List<ReplicationRecord> theirs,
            long common) {
        if (divergence != null) {
            new DivergenceText(terminal).print(one.toString(), two.toString(), divergence);
            return CliExit.VIOLATED;
        }
        if (common == 0) {
            terminal.out()
                    .println(
                            "nothing to compare: no replication of one run is in the other; they are paired by variant and number,"
                                    + " so give both runs a --variant, or neither");
            return CliExit.INCONCLUSIVE;
        }
        terminal.out()
                .println("identical in " + common + " replications"
                        + (mine.size() == theirs.size() && common == mine.size()
                                ? ""
                                : "; " + one + " has " + mine.size() + ", " + two + " has " + theirs.size()));
        return CliExit.HELD;
    }
}
