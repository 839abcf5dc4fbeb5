package io.omerta.cli.view;

import io.omerta.cli.check.CheckCommand;
import io.omerta.cli.check.CounterexampleFile;
import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.cli.results.RecordedRun;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.reports.view.Recording;
import io.omerta.scenarios.campaign.Campaign;
import io.omerta.scenarios.load.SuiteLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.run.folder.TraceFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs one replication of a recorded run again and writes it as a page to walk through. */
@Command(
        name = "view",
        description =
                "Write a page that plays back messages and states. It shows a replication, a scenario from \"omerta hunt\", a counterexample from \"omerta check\", or recordings of live nodes.",
        sortOptions = false)
public final class ViewCommand implements Callable<Integer> {
    /** Formats of traces for other programs. */
    enum Trace {
        PERFETTO
    }

    private static final Path USUAL_OUT = Path.of("out");

    private final Terminal terminal;

    @Parameters(
            index = "0",
            paramLabel = "RUN",
            description =
                    "Directory of a run, such as out/latest; a scenario file; a counterexample.txt; the folder of a node"
                            + " or devnet.")
    private Path run = Path.of("");

    @Option(names = "--variant", paramLabel = "NAME", description = "Variant to show (default: the first).")
    private String variant = "";

    @Option(
            names = "--replication",
            paramLabel = "N",
            description = "Replication to show, from 0 (default: the first in which something was violated, else 0).")
    private @Nullable Integer replication;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            converter = TimeInRun.class,
            description = "Start the page at this simulated time, such as 20min (default: 0, or later if needed to"
                    + " include the first violation).")
    private @Nullable Long fromNanos;

    @Option(
            names = "--trace",
            paramLabel = "FORMAT",
            description = "Also export a timeline: ${COMPLETION-CANDIDATES} (ui.perfetto.dev).")
    private Trace trace;

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "The first line of this file is the passphrase of the live node (default: no encryption).")
    private @Nullable Path passphraseFile;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Folder for the page (default: beside what it shows; out for a scenario file).")
    private @Nullable Path out;

    public ViewCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Showing showing = new Showing(terminal, fromNanos, trace == Trace.PERFETTO);
        if (replication != null && replication < 0) {
            throw new InvalidInputException("--replication counts from 0, but was " + replication);
        }
        if (Files.notExists(run) && !run.endsWith("latest")) {
            throw new InvalidInputException(
                    run + ": no such file or folder; name a scenario file, or the folder of a run such as out/latest");
        }
        Path counterexample = Files.isDirectory(run) ? run.resolve(CounterexampleFile.NAME) : run;
        if (Files.isRegularFile(counterexample) && counterexample.toString().endsWith(".txt")) {
            refuseChoice("a counterexample");
            if (fromNanos != null) {
                throw new InvalidInputException("a counterexample is always shown in full; omit --from");
            }
            CheckCommand.Told told = CheckCommand.told(terminal, counterexample);
            new ViewFile(outOr(counterexample.toAbsolutePath().resolveSibling("")), "counterexample")
                    .write(CounterexampleView.of(told.run(), told.protocol().toString()), showing);
        } else if (Files.isRegularFile(run)) {
            ScenarioView.of(run, variant, replicationOr(0)).write(outOr(USUAL_OUT), showing);
        } else if (LiveView.isOfNodes(run)) {
            refuseChoice("a recording of live nodes");
            Recording recording =
                    LiveView.of(LiveView.nodes(run), NodeIdentityOptions.firstLine(passphraseFile), showing);
            new ViewFile(outOr(run), "recording").write(recording, showing);
        } else {
            run(showing);
        }
        return CliExit.HELD.code();
    }

    private Path outOr(Path otherwise) {
        return out == null ? otherwise : out;
    }

    private int replicationOr(int otherwise) {
        return replication == null ? otherwise : replication;
    }

    private void refuseChoice(String shown) {
        if (!variant.isEmpty() || replication != null) {
            throw new InvalidInputException(
                    shown + " has no variants or replications; omit --variant and --replication");
        }
    }

    /** A run that was cut off has no traces; its scenario is enough to see what happens in it. */
    private void run(Showing showing) throws Exception {
        RecordedRun.refuseEarlierProtocol(run);
        Path scenario = run.resolve("scenario.resolved.yaml");
        if (Files.exists(scenario)
                && Files.notExists(run.resolve(TraceFile.NAME))
                && !Campaign.isFolder(run)
                && !SuiteLoader.isSuite(scenario)) {
            terminal.err()
                    .println(run
                            + (RunDirectory.isSummary(run)
                                    ? " summarises a sweep; its base scenario is run, without the values of any point"
                                    : " is incomplete; its scenario is run again from the beginning"));
            ScenarioView.of(scenario, variant, replicationOr(0)).write(outOr(USUAL_OUT), showing);
        } else {
            new RunView(run, variant, replicationOr(-1)).write(outOr(run), showing);
        }
    }
}
