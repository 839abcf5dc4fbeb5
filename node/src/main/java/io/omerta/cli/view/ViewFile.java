package io.omerta.cli.view;

import io.omerta.cli.terminal.Terminal;
import io.omerta.node.file.FileTrouble;
import io.omerta.reports.WholeFile;
import io.omerta.reports.view.PerfettoTrace;
import io.omerta.reports.view.Recording;
import io.omerta.reports.view.ViewPage;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.kernel.VirtualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The page that plays a recording.
 *
 * @param directory where it is written
 * @param name of what it shows, for the names of files
 */
record ViewFile(Path directory, String name) {
    void write(Recording recording, Showing showing) {
        Terminal terminal = showing.terminal();
        if (recording.fromNanos() > recording.lastNanos()) {
            throw new InvalidInputException("nothing happens from " + VirtualTime.format(recording.fromNanos())
                    + " on; give --from a time up to " + seconds(recording.lastNanos()) + " s");
        }
        if (recording.leftOut() > 0) {
            String note = "the page covers seconds " + seconds(recording.fromNanos()) + " to "
                    + seconds(recording.endNanos()) + " of " + seconds(recording.lastNanos())
                    + "; \"omerta view --from TIME\" shows another part";
            recording.warn(note);
            terminal.err().println(note);
        }
        Path page = directory.resolve("view-" + name + ".html");
        Path trace = directory.resolve("view-" + name + ".perfetto.json.gz");
        try {
            Files.createDirectories(directory);
            WholeFile.write(page, ViewPage.html(recording));
            if (showing.perfetto()) {
                WholeFile.write(trace, stream -> PerfettoTrace.write(recording, stream));
            }
        } catch (IOException e) {
            throw new InvalidInputException(
                    "cannot write into " + directory + ": " + FileTrouble.reason(e)
                            + "; choose another folder with --out DIR",
                    e);
        }
        terminal.out().println("view    " + page);
        if (showing.perfetto()) {
            terminal.out().println("trace   " + trace);
        }
    }

    private static long seconds(long nanos) {
        return nanos / VirtualTime.SECOND;
    }
}
