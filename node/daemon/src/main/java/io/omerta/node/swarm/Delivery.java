package io.omerta.node.swarm;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Writes the results of a job that is over to the folder that its owner named, once for each run or retry. */
final class Delivery {
    private final Path mark;
    private volatile String out = "";
    private volatile List<String> folders = List.of();
    private volatile boolean isPending;

    Delivery(Path jobFolder) {
        this.mark = jobFolder.resolve("delivered");
    }

    void expect(JobOrder order) {
        out = order.submission().out();
        folders = order.submission().resultFolders();
        isPending = !out.isEmpty() && !Files.exists(mark);
    }

    boolean isPending() {
        return isPending;
    }

    /** Whether a folder is or was the job's {@code --out}. */
    boolean knows(Path folder) {
        return ResultFolder.isAmong(folder, folders) || (!out.isEmpty() && ResultFolder.isAmong(folder, List.of(out)));
    }

    /**
     * Why the results cannot be written, if that is known beforehand. The node does not create the folder: a service with a private
     * {@code /tmp} would create one that its owner never sees.
     */
    Optional<String> obstacle() {
        Path folder = Path.of(out);
        return !isPending || (Files.isDirectory(folder) && Files.isWritable(folder))
                ? Optional.empty()
                : Optional.of("the node finds no folder " + out + " that it may write to");
    }

    /** Returns what went wrong, or an empty text. */
    String write(KeptJob job, UnaryOperator<String> names) {
        try {
            JobOrder order = job.order();
            List<TaskEnd> ends = job.view(0, Long.MAX_VALUE).ends();
            if (!ends.isEmpty() || Files.exists(new JobFolder(job.results()).logs())) {
                Optional<String> obstacle = obstacle();
                if (obstacle.isPresent()) {
                    return problem(job, obstacle.get());
                }
                new ResultFolder(Path.of(out)).claim(job.id(), List.of(out));
                ResultFiles.copyAll(new JobFolder(job.results()), order.count(), Path.of(out));
                TaskTable.write(
                        Path.of(out, TaskTable.FILE),
                        ends.stream()
                                .sorted(Comparator.comparingInt(TaskEnd::task))
                                .map(end -> end.toJson(order)),
                        names);
            }
            return "";
        } catch (IOException e) {
            return problem(job, FileTrouble.describe(e));
        } catch (UncheckedIOException e) {
            return problem(job, FileTrouble.describe(Objects.requireNonNull(e.getCause())));
        } catch (RuntimeException e) {
            return problem(job, String.valueOf(e.getMessage())); // commands wait until a delivery is settled
        }
    }

    static String problem(KeptJob job, String why) {
        return "the results cannot be written to the job's --out folder: " + why
                + "; fetch them with: omerta swarm results " + job.id() + " --out DIR";
    }

    /** Also after a failure: a later start of the node must not overwrite what the owner has done in the folder since. */
    void settle(boolean hasFailed) {
        try {
            DurableFile.write(mark, hasFailed ? "failed\n" : "");
        } catch (IOException full) {
            // The next start of the node writes the results again.
        }
        isPending = false;
    }

    /** Whether the results could not be written, so that the job may hold their only copy. */
    boolean hasFailed() {
        return mark.toFile().length() > 0;
    }

    void cancel() {
        isPending = false;
    }

    void reset() throws IOException {
        Files.deleteIfExists(mark);
    }
}
