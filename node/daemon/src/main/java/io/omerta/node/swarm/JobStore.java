package io.omerta.node.swarm;

import io.omerta.node.file.DurableFile;
import io.omerta.protocol.job.JobAction;
import io.omerta.protocol.job.TaskResult;
import io.omerta.protocol.job.TaskState;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** What a job keeps on the disk, and its finished tasks. Guarded by its {@link Job}. */
final class JobStore implements Closeable {
    static final String JOURNAL_FILE = "tasks";

    private final int count;
    private final Path folder;
    private final JobFolder files;
    private final TaskBook book;
    private final AttemptResults results;
    private final List<TaskEnd> ends = new ArrayList<>();
    private int done;

    /** Also publishes the results that a crash has left in their attempts' folders. */
    JobStore(JobOrder order, Path folder) throws IOException {
        this.count = order.count();
        this.folder = folder;
        this.files = new JobFolder(Files.createDirectories(folder.resolve("results")));
        this.results = new AttemptResults(files);
        this.book = new TaskBook(order.count(), order.tries(), folder.resolve(JOURNAL_FILE));
        for (TaskState state : book.states()) {
            TaskResult end = state.end();
            if (end != null) {
                finish(state.task(), end);
            }
        }
    }

    /** The ends in the journal of a job that is not loaded. Touches no result. */
    static List<TaskEnd> ends(JobOrder order, Path folder, int from) throws IOException {
        List<TaskEnd> ends = new ArrayList<>();
        try (TaskBook book = new TaskBook(order.count(), order.tries(), folder.resolve(JOURNAL_FILE))) {
            for (TaskState state : book.states()) {
                TaskResult end = state.end();
                if (end != null) {
                    ends.add(TaskEnd.of(state, end));
                }
            }
        }
        return ends.subList(Math.min(from, ends.size()), ends.size());
    }

    Job.State state(boolean isEnded) {
        return finished() == count ? Job.State.DONE : isEnded ? Job.State.ENDED : Job.State.RUNNING;
    }

    JobSummary summary(boolean isEnded) {
        return new JobSummary(
                state(isEnded),
                finished(),
                done,
                book.states().stream()
                        .anyMatch(state -> state.end() == null
                                && !(state.results().isEmpty() && state.runs().isEmpty())),
                book.providers());
    }

    /** How many tasks have brought a result. */
    int done() {
        return done;
    }

    JobFolder files() {
        return files;
    }

    TaskBook book() {
        return book;
    }

    /** Selects the tasks to verify. Unlike the job's id, providers never see it. */
    long seed() throws IOException {
        Path file = folder.resolve("seed");
        if (!Files.exists(file)) {
            DurableFile.write(file, Long.toString(new SecureRandom().nextLong()));
        }
        return Long.parseLong(Files.readString(file).strip());
    }

    /** Deletes the checkpoint that an attempt must not use, unless it is the attempt's own from before a restart. */
    void prepare(JobAction.Start start) throws IOException {
        if (start.checkpoint() == JobAction.Checkpoint.DISCARD
                && book.state(start.task()).runs().stream()
                        .noneMatch(run -> run.attempt() == start.attempt() && run.hasAdvanced())) {
            Files.deleteIfExists(files.checkpoint(start.task()));
        }
    }

    void finish(int task, TaskResult end) throws IOException {
        results.publish(book.state(task), end);
        ends.add(TaskEnd.of(book.state(task), end));
        done += end.kind() == TaskResult.Kind.GIVEN_UP ? 0 : 1;
    }

    int finished() {
        return ends.size();
    }

    List<TaskEnd> ends(int from) {
        return List.copyOf(ends.subList(Math.min(from, ends.size()), ends.size()));
    }

    boolean isPool() {
        return Files.exists(folder.resolve(Pool.MARK_FILE));
    }

    boolean isEnded() {
        return Files.exists(folder.resolve(Job.ENDED_FILE));
    }

    /** @param why is empty if the owner has ended the job */
    void markEnded(String why) throws IOException {
        DurableFile.write(folder.resolve(Job.ENDED_FILE), why);
    }

    /** What {@link #markEnded} was told; empty also for a job that is not ended. */
    static String whyEnded(Path folder) {
        try {
            return Files.readString(folder.resolve(Job.ENDED_FILE));
        } catch (IOException notEnded) {
            return "";
        }
    }

    /** Keeps a retry from reusing the unverified results of some tasks. Their files stay until new ones arrive. */
    void outdate(Predicate<TaskState> isOutdated) throws IOException {
        book.states().stream()
                .filter(state -> !state.retriedUnchanged().results().isEmpty() && isOutdated.test(state))
                .map(TaskState::withoutResults)
                .forEach(book::save);
        book.sync();
    }

    /** Lets the tasks that have not succeeded run again when the job is next opened. Unverified results are only checked. */
    void reopen() throws IOException {
        book.states().stream()
                .filter(state -> !state.retriedUnchanged().equals(state))
                .map(TaskState::retriedUnchanged)
                .forEach(book::save);
        book.sync();
        Files.deleteIfExists(folder.resolve(Job.ENDED_FILE));
    }

    @Override
    public void close() throws IOException {
        book.close();
    }
}
