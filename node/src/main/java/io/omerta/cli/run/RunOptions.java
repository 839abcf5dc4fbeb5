package io.omerta.cli.run;

import io.omerta.cli.options.ThreadCount;
import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.results.RunSummary;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.ShownProgress;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Option;

/** How replications are run and where their results go: the same for every command that runs some. */
final class RunOptions {
    @Option(names = "--out", paramLabel = "DIR", description = "Folder for results (default: ${DEFAULT-VALUE}).")
    private Path out = Path.of("out");

    @Option(
            names = "--threads",
            paramLabel = "N",
            converter = ThreadCount.class,
            description =
                    "Parallel replications (default: one per core, fewer if memory is short). Results do not depend on it.")
    private int threads;

    @Option(names = "--json", description = "Print machine-readable JSON.")
    private boolean json;

    @Option(
            names = "--no-pictures",
            description = "Write no SVG and PNG files, which is faster. The report page still shows its charts.")
    private boolean noPictures;

    private final CommandWarnings warnings = new CommandWarnings();

    CommandWarnings warnings() {
        return warnings;
    }

    /** A result as it is written and printed: with the warnings of the command. */
    RunResult withWarnings(RunResult result) {
        return warnings.addedTo(result, pictures());
    }

    boolean pictures() {
        return !noPictures;
    }

    Path out() {
        return out;
    }

    boolean json() {
        return json;
    }

    /** Replications at once, or 0 if that is left to us. */
    int threadsGiven() {
        return threads;
    }

    int threads() {
        return threads > 0 ? threads : Runtime.getRuntime().availableProcessors();
    }

    /** The same options for another command. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>(List.of("--out", out.toString()));
        if (threads > 0) {
            arguments.addAll(List.of("--threads", Integer.toString(threads)));
        }
        if (json) {
            arguments.add("--json");
        }
        if (noPictures) {
            arguments.add("--no-pictures");
        }
        return arguments;
    }

    /**
     * How one scenario is run.
     *
     * @param command that runs it alone
     * @param told makes what is shown of what is told of its progress
     */
    RunContext context(
            RunCommandLine command,
            BuildInfo build,
            ProgressLine progress,
            UnaryOperator<String> told,
            CancellationToken cancellation,
            RunContext.TraceSinks traces) {
        return new RunContext(
                threads(),
                command,
                build.commit(),
                build.dirty(),
                Clock.systemDefaultZone(),
                new ShownProgress(progress, told, 0, warnings::add),
                cancellation,
                traces);
    }

    /** Says that there is no result, because not even one replication had finished. */
    static CliExit nothing(Terminal terminal) {
        terminal.err().println("interrupted before a replication had finished; nothing is written");
        return CliExit.INTERRUPTED;
    }

    /** Prints what came out. */
    CliExit finish(Terminal terminal, RunResult result, Path directory) throws IOException {
        new RunSummary(terminal).print(result, directory, json);
        return exit(result);
    }

    /** How the program ends after a run. */
    static CliExit exit(RunResult result) {
        return result.completion() == Completion.INTERRUPTED ? CliExit.INTERRUPTED : CliExit.of(result.outcome());
    }
}
