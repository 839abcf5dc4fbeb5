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
import java.util.function.UnaryOperator;

/** Writes the results of a job that is over to the folder that its owner named, once for each run or retry. */
final class Delivery {
    private final Path mark;
    private volatile boolean isPending;

    Delivery(Path jobFolder) {
        this.mark = jobFolder.resolve("delivered");
    }

    void expect(JobOrder order) {
        isPending = !order.submission().out().isEmpty() && !Files.exists(mark);
    }

    boolean isPending() {
        return isPending;
    }

    /** Returns what went wrong, or an empty text. */
    String write(KeptJob job, UnaryOperator<String> names) {
        try {
            JobOrder order = job.order();
            List<TaskEnd> ends = job.view(0, Long.MAX_VALUE).ends();
            if (!ends.isEmpty() || Files.exists(new JobFolder(job.results()).logs())) {
                Path out = Path.of(order.submission().out());
                ResultFiles.copyAll(new JobFolder(job.results()), order.count(), out);
                TaskTable.write(
                        out.resolve(TaskTable.FILE),
                        ends.stream()
                                .sorted(Comparator.comparingInt(TaskEnd::task))
                                .map(end -> end.toJson(order)),
                        names);
            }
            return "";
        } catch (IOException e) {
            return problem(job, e);
        } catch (UncheckedIOException e) {
            return problem(job, Objects.requireNonNull(e.getCause()));
        }
    }

    private static String problem(KeptJob job, IOException e) {
        return "the results cannot be written to the job's --out folder: " + FileTrouble.describe(e)
                + "; fetch them with: omerta swarm results " + job.id() + " --out DIR";
    }

    /** Also after a failure: a later start of the node must not overwrite what the owner has done in the folder since. */
    void settle() {
        try {
            DurableFile.write(mark, "");
        } catch (IOException full) {
            // The next start of the node writes the results again.
        }
        isPending = false;
    }

    void cancel() {
        isPending = false;
    }

    void reset() throws IOException {
        Files.deleteIfExists(mark);
    }
}
