package io.omerta.node.swarm;

import io.omerta.node.file.DurableFile;
import io.omerta.node.shell.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Changes the folder of a job that is over, so that its next start repeats the tasks that have not succeeded. */
final class JobRetry {
    private JobRetry() {}

    /**
     * Returns how many tasks keep a checkpoint.
     *
     * @param inputs replace the job's; null keeps them
     */
    static int store(JobOrder before, JobOrder next, @Nullable Path inputs, Path folder) throws IOException {
        try (JobStore store = new JobStore(before, folder)) {
            for (TaskEnd end : store.ends(0)) {
                if (end.succeeded() && !next.argument(end.task()).equals(before.argument(end.task()))) {
                    throw new IOException(
                            "task " + end.task()
                                    + " has succeeded with another argument; change only those of failed tasks, or start a new job");
                }
            }
            Path stored = store.files().inputs();
            boolean hasNewInputs =
                    inputs != null && !(Files.exists(stored) && InputArchive.haveSameFiles(inputs, stored));
            // A disputed result is reused only if it will be checked again.
            store.outdate(state -> hasNewInputs
                    || !before.computesTheSame(next, state.task())
                    || (next.policy().verify() == 0 && state.hasMismatch()));
            if (inputs != null) {
                Path draft = folder.resolve("inputs" + DurableFile.DRAFT);
                Files.deleteIfExists(draft);
                JobFolder.link(inputs, draft);
                DurableFile.commit(draft, stored);
            }
            int resuming = keepCheckpoints(store.files(), before, next);
            new Delivery(folder).reset(); // first, or after a crash the retry's results would count as delivered
            next.write(folder.resolve(KeptJob.ORDER_FILE));
            store.reopen();
            return resuming;
        }
    }

    /** Sets aside the checkpoints that were computed for another argument; returns how many others there are. */
    private static int keepCheckpoints(JobFolder files, JobOrder before, JobOrder next) throws IOException {
        int kept = 0;
        for (int task = 0; task < next.count(); task++) {
            Path checkpoint = files.checkpoint(task);
            if (!Files.exists(checkpoint)) {
                continue;
            }
            if (next.argument(task).equals(before.argument(task)) && next.each().equals(before.each())) {
                kept++;
            } else {
                DurableFile.rename(checkpoint, Path.of(checkpoint + ".earlier"));
            }
        }
        return kept;
    }

    /** @throws IOException if the originals differ from the stored inputs, or cannot be compared with them */
    static void requireSameInputs(JobOrder order, JobFolder files) throws IOException {
        List<String> changed = order.submission().inputBase().isEmpty() || !Files.exists(files.inputs())
                ? List.of()
                : InputChanges.of(order, files);
        if (!changed.isEmpty()) {
            throw new IOException("inputs have changed since the job stored them: " + LeftOut.some(changed)
                    + ". To use the stored copies, add --stored-inputs (in a program: stored_inputs). To send the new ones,"
                    + " give the inputs again: cd " + word(order.submission().inputBase())
                    + " && omerta swarm retry " + order.id()
                    + order.submission().inputPaths().stream()
                            .map(path -> (path.startsWith("-") ? " --in=" : " --in ") + word(path))
                            .collect(Collectors.joining()));
        }
    }

    private static String word(String text) {
        return text.matches("[\\w./-]+") ? text : ShellWord.quoted(text);
    }
}
