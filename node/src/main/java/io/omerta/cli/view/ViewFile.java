package io.omerta.cli.view;

import io.omerta.cli.terminal.Terminal;
import io.omerta.reports.view.PerfettoTrace;
import io.omerta.reports.view.Recording;
import io.omerta.reports.view.ViewPage;
import io.omerta.scenarios.model.InvalidInputException;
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
    /** @param perfetto whether a trace for other programs is written beside it */
    void write(Recording recording, Terminal terminal, boolean perfetto) {
        Path page = directory.resolve("view-" + name + ".html");
        Path trace = directory.resolve("view-" + name + ".perfetto.json.gz");
        try {
            Files.writeString(page, ViewPage.html(recording));
            if (perfetto) {
                PerfettoTrace.write(recording, Files.newOutputStream(trace));
            }
        } catch (IOException e) {
            throw new InvalidInputException("cannot write into " + directory + ": " + e.getMessage(), e);
        }
        if (recording.leftOut() > 0) {
            terminal.err()
                    .println(recording.leftOut() + " events had no room: the page holds the first "
                            + Recording.EVENTS_MAX + " messages and steps each");
        }
        terminal.out().println("view    " + page);
        if (perfetto) {
            terminal.out().println("trace   " + trace);
        }
    }
}
