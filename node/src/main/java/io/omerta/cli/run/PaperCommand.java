package io.omerta.cli.run;

import io.omerta.cli.options.ThreadCount;
import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.Interruption;
import io.omerta.cli.process.ProgramIdentity;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.ShownProgress;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.paper.Paper;
import io.omerta.scenarios.paper.Studies;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Regenerates the measured parts of a Markdown page. */
@Command(
        name = "paper",
        description =
                "Recompute the results in a Markdown page. Its tables, figures and numbers come from its scenarios.",
        footer = "%nExample: omerta paper docs/paper.md",
        sortOptions = false)
public final class PaperCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(paramLabel = "FILE", description = "The page; it is rewritten in place.")
    private Path page = Path.of("");

    @Option(
            names = "--cache",
            paramLabel = "DIR",
            description =
                    "Folder of finished runs, which are not repeated (default: one in out/paper for each build of the program).")
    private @Nullable Path cache;

    @Option(
            names = "--threads",
            paramLabel = "N",
            converter = ThreadCount.class,
            description = "Parallel replications (default: one per core).")
    private int threads = Runtime.getRuntime().availableProcessors();

    public PaperCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        BuildInfo build = BuildInfo.ofProcess();
        Path folder = cache != null
                ? cache
                : Path.of(
                        "out",
                        "paper",
                        TextFile.ofText(ProgramIdentity.of(build)).sha256().substring(0, 8));
        Studies studies;
        try (Interruption interruption = new Interruption(terminal);
                ProgressLine progress = new ProgressLine(terminal)) {
            studies = new Studies(
                    folder,
                    command -> new RunContext(
                            threads,
                            command,
                            build.commit(),
                            build.dirty(),
                            Clock.systemDefaultZone(),
                            new ShownProgress(
                                    progress,
                                    told -> (Path.of(command.file()).getFileName() + " " + command.variant()).strip()
                                            + ": " + told,
                                    0),
                            interruption.token(),
                            variant -> ScenarioReplication.UNWATCHED));
            Paper.regenerate(page, studies);
        } catch (CancellationException interrupted) {
            terminal.err().println("interrupted; the same command resumes from the runs in " + folder);
            return CliExit.INTERRUPTED.code();
        }
        terminal.out().println("wrote " + page + " from " + studies.shown().size() + " runs, kept in " + folder);
        Outcome worst = Outcome.HELD;
        for (RunResult result : studies.shown()) {
            if (result.outcome() != Outcome.HELD) {
                terminal.out()
                        .println(result.outcome().name().toLowerCase(Locale.ROOT) + ": "
                                + result.manifest().replayCommand());
                worst = worst == Outcome.VIOLATED ? worst : result.outcome();
            }
        }
        return CliExit.of(worst).code();
    }
}
