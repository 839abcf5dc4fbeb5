package io.omerta.node.swarm;

import io.omerta.node.file.DurableFile;
import io.omerta.protocol.job.TaskResult;
import io.omerta.protocol.job.TaskState;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/** The files of attempts that have ended: compares them, and makes those of one attempt the task's. */
final class AttemptResults {
    private final JobFolder folder;

    AttemptResults(JobFolder folder) {
        this.folder = folder;
    }

    /** Covers the standard output, and the names and contents of the output files. Standard error often holds times. */
    String digest(Attempt attempt) throws IOException {
        Path own = folder.attempt(attempt);
        MessageDigest digest = sha256();
        add(digest, own, own.resolve(attempt.task() + ".out"));
        add(digest, own, own.resolve("" + attempt.task()));
        return HexFormat.of().formatHex(digest.digest());
    }

    private static void add(MessageDigest digest, Path base, Path path) throws IOException {
        if (Files.isDirectory(path)) {
            for (Path each : JobFolder.content(path)) {
                add(digest, base, each);
            }
        } else if (Files.exists(path)) {
            digest.update((base.relativize(path) + "\0" + Files.size(path) + "\0").getBytes(StandardCharsets.UTF_8));
            try (InputStream in = new DigestInputStream(Files.newInputStream(path), digest)) {
                in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }

    /** Gives empty logs to an attempt that could not start. */
    void storeEmpty(Attempt attempt) throws IOException {
        for (String suffix : List.of(".out", ".err")) {
            DurableFile.write(Files.createDirectories(folder.attempt(attempt)).resolve(attempt.task() + suffix), "");
        }
    }

    /** Can be repeated after a crash at any point, or a retry. The other attempts of a failed task stay, for its owner to compare. */
    void publish(TaskState state, TaskResult end) throws IOException {
        int task = state.task();
        Path own = folder.attempt(new Attempt(task, end.attempt()));
        if (end.kind() == TaskResult.Kind.GIVEN_UP || (!Files.exists(own) && state.attempts() == end.attempt())) {
            return;
        }
        if (Files.exists(own.resolve(task + ".err"))) {
            JobFolder.delete(folder.outputs(task)); // nothing has moved yet, so these are from before a retry
        }
        for (String name : List.of(task + ".err", "" + task, task + ".out")) {
            if (Files.exists(own.resolve(name))) {
                DurableFile.rename(own.resolve(name), folder.results().resolve(name));
            }
        }
        try {
            JobFolder.delete(own);
            for (int number = 1; end.succeeded() && number <= state.attempts(); number++) {
                JobFolder.delete(folder.attempt(new Attempt(task, number)));
            }
        } catch (IOException stillWritten) {
            // A stopped copy's files go with the job.
        }
    }
}
