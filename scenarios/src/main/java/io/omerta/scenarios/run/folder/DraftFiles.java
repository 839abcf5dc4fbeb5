package io.omerta.scenarios.run.folder;

import io.omerta.reports.RunReport;
import io.omerta.scenarios.data.RunFiles;
import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fills the draft of a run directory, with the dearest first. If that fails, no file is left that is cut off. */
final class DraftFiles {
    private final Path draft;
    private final Deque<RunFiles> unwritten;
    private boolean hasResult;

    /** @param further in the order of writing */
    DraftFiles(Path draft, List<RunFiles> further) {
        this.draft = draft;
        this.unwritten = new ArrayDeque<>(further);
    }

    /** The report comes last: it can be made from the result at any time. */
    void write(RunResult result, boolean pictures) throws IOException {
        RunReport.writeResult(result, draft);
        hasResult = true;
        try {
            while (!unwritten.isEmpty()) {
                writeWholeOrNot(unwritten.element());
                unwritten.remove();
            }
        } finally {
            removeHidden();
        }
        RunReport.writeFromResult(result, draft, pictures);
    }

    private void writeWholeOrNot(RunFiles files) throws IOException {
        Set<Path> before = present();
        try {
            files.writing().write(draft);
        } catch (IOException | RuntimeException failure) {
            for (Path file : present()) {
                if (!before.contains(file)) {
                    Files.delete(file);
                }
            }
            throw failure;
        }
    }

    /** Hidden files are what further files are made of: nobody would use them, or find them to make room. */
    private void removeHidden() throws IOException {
        for (Path file : present()) {
            if (String.valueOf(file.getFileName()).startsWith(".")) {
                Files.delete(file);
            }
        }
    }

    private Set<Path> present() throws IOException {
        try (Stream<Path> files = Files.list(draft)) {
            return files.collect(Collectors.toCollection(TreeSet::new));
        }
    }

    /** Whether the draft is worth keeping. */
    boolean hasResult() {
        return hasResult;
    }

    /** What a folder with these files is good for, and the next step. */
    String advice(Path kept) {
        return unwritten.isEmpty()
                ? "the partial output is in " + kept + "; complete it with: omerta report " + kept
                : "the result is in " + kept + "; only a new run writes "
                        + String.join(
                                ", ", unwritten.stream().map(RunFiles::name).toList())
                        + "; draw the report with: omerta report " + kept;
    }
}
