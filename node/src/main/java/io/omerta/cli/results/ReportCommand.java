package io.omerta.cli.results;

import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.file.FileTrouble;
import io.omerta.reports.RunReport;
import io.omerta.reports.data.ResultFile;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.sweep.PointFolders;
import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Draws the report of a recorded run again. */
@Command(name = "report", description = "Regenerate the report of a run, or print its summary.", sortOptions = false)
public final class ReportCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "RUN", description = "Directory of the run, such as out/latest.")
    private Path run = Path.of("");

    @Option(
            names = "--point",
            paramLabel = "N",
            description = "Of a sweep: draw the report and charts of this point, numbered from 0.")
    private @Nullable Integer point;

    @Option(names = "--json", description = "Print machine-readable JSON.")
    private boolean json;

    public ReportCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (!Files.exists(run.resolve(ResultFile.NAME))) {
            throw new InvalidInputException(
                    run + " is not the directory of a run: " + RunDirectory.lacks(run, ResultFile.NAME));
        }
        try {
            Path folder = point == null ? run : PointFolders.find(RunReport.read(run), run, point);
            RunResult result = RunReport.read(folder);
            RunReport.writeFromResult(result, folder);
            new RunSummary(terminal).print(result, folder, json);
            return CliExit.HELD.code();
        } catch (IOException e) {
            throw new InvalidInputException(
                    "cannot draw the report of " + run + ": " + FileTrouble.describe(e)
                            + "; free disk space, or copy the folder to a writable location",
                    e);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
    }
}
