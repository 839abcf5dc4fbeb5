package io.omerta.cli.results;

import io.omerta.cli.terminal.Terminal;
import io.omerta.node.file.FileTrouble;
import io.omerta.reports.RunReport;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.compare.ComparisonReport;
import io.omerta.scenarios.run.compare.RunComparison;
import io.omerta.scenarios.run.folder.TraceFile;
import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes the report of two runs beside each other. */
record ComparisonPage(Path one, Path two) {
    /** @throws InvalidInputException if the folder holds a run, whose report another would replace */
    static void requireNoRun(Path folder) {
        if (Files.exists(folder.resolve(TraceFile.NAME))) {
            throw new InvalidInputException(
                    "--out " + folder + " is the folder of a run, whose report would be lost; name another one");
        }
    }

    void write(RunComparison.@Nullable Divergence divergence, long common, Path folder, Terminal terminal)
            throws IOException {
        String command = "./omerta diff " + one + " " + two + " --out " + folder;
        boolean alike = name(one).equals(name(two));
        RunResult report = ComparisonReport.of(
                new ComparisonReport.Run(alike ? "first" : name(one), read(one)),
                new ComparisonReport.Run(alike ? "second" : name(two), read(two)),
                divergence,
                common,
                command);
        try {
            RunReport.write(report, Files.createDirectories(folder));
        } catch (IOException e) {
            throw new InvalidInputException(
                    "cannot write into " + folder + ": " + FileTrouble.reason(e)
                            + "; free disk space, or choose another folder with --out DIR",
                    e);
        }
        terminal.out().println("report  " + folder.resolve("index.html"));
    }

    private static String name(Path run) {
        return Objects.toString(run.toAbsolutePath().normalize().getFileName(), "root");
    }

    private static RunResult read(Path run) throws IOException {
        try {
            return RunReport.read(run);
        } catch (IllegalArgumentException damaged) {
            throw new InvalidInputException(String.valueOf(damaged.getMessage()), damaged);
        }
    }
}
