package io.omerta.node.swarm;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Copies output files from the node's folder to the user's. It follows no link that it finds there, and names a file only when it is
 * whole, so the node and a command may write the same folder at once.
 */
public final class ResultFiles {
    private static final String DRAFT = ".omerta-";

    /** Writes a file that does not exist yet. */
    interface Content {
        void writeTo(Path draft) throws IOException;
    }

    private ResultFiles() {}

    static void replace(Path file, Content content) throws IOException {
        Path draft = file.resolveSibling(DRAFT + UUID.randomUUID() + ".part");
        try {
            content.writeTo(draft);
            Files.move(
                    draft,
                    file,
                    Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
                            ? StandardCopyOption.REPLACE_EXISTING
                            : StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    static void write(Path file, String text) throws IOException {
        replace(file, draft -> Files.writeString(draft, text));
    }

    private static void copyFile(Path from, Path to) throws IOException {
        replace(to, draft -> Files.copy(from, draft, StandardCopyOption.COPY_ATTRIBUTES));
    }

    /** Copies a file or folder if it exists. */
    private static void copy(Path from, Path to) throws IOException {
        if (Files.isDirectory(from)) {
            if (Files.exists(to, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(to, LinkOption.NOFOLLOW_LINKS)) {
                Files.deleteIfExists(to);
            }
            Files.createDirectories(to);
            for (Path each : JobFolder.content(from)) {
                copy(each, to.resolve(from.relativize(each)));
            }
        } else if (Files.exists(from)) {
            copyFile(from, to);
        }
    }

    /**
     * Copies the output files and logs of a task. If they replace a result from before a retry, the files that only that one has move to
     * {@code earlier}. The time of {@code TASK.out}, which is copied last, tells the two apart.
     */
    public static void copyTask(JobFolder job, int task, Path to) throws IOException {
        Path log = job.results().resolve(task + ".out");
        File copied = to.resolve(task + ".out").toFile();
        if (Files.exists(log)
                && copied.exists()
                && copied.lastModified() != log.toFile().lastModified()) {
            setAside(
                    job.outputs(task),
                    to.resolve("" + task),
                    to.resolve("earlier").resolve("" + task));
        }
        for (String suffix : List.of("", ".err", ".out")) {
            copy(job.results().resolve(task + suffix), to.resolve(task + suffix));
        }
    }

    private static void setAside(Path result, Path copy, Path aside) throws IOException {
        if (Files.isDirectory(copy, LinkOption.NOFOLLOW_LINKS)) {
            for (Path each : JobFolder.content(copy)) {
                Path name = copy.relativize(each);
                setAside(result.resolve(name), each, aside.resolve(name));
            }
        } else if (!Files.isRegularFile(result)
                && Files.exists(copy, LinkOption.NOFOLLOW_LINKS)
                && !String.valueOf(copy.getFileName()).startsWith(DRAFT)) {
            Files.createDirectories(aside.resolveSibling(""));
            try {
                Files.move(copy, aside, StandardCopyOption.ATOMIC_MOVE);
            } catch (NoSuchFileException moved) {
                // The node and a command are both at work.
            }
        }
    }

    /** Copies the logs and output files of a job that is over; those of unfinished tasks go to {@code partial}. */
    public static void copyAll(JobFolder job, int tasks, Path to) throws IOException {
        Files.createDirectories(to);
        Set<String> unfinished = new TreeSet<>();
        for (int task = 0; task < tasks; task++) {
            if (!Files.exists(job.results().resolve(task + ".out"))) {
                unfinished.add("" + task);
            }
            copyTask(job, task, to);
        }
        copyPartial(job, unfinished, to.resolve("partial"));
    }

    /** Copies the logs and saved outputs of tasks without a result; returns whether there were any. */
    public static boolean copyPartial(JobFolder job, Set<String> tasks, Path to) throws IOException {
        boolean found = false;
        for (TaskLog log : TaskLog.all(job)) {
            if (tasks.contains(Integer.toString(log.task()))) {
                copy(log.file(), Files.createDirectories(to).resolve(log.file().getFileName()));
                found = true;
            }
        }
        for (String task : tasks) {
            copy(job.partialOutputs(Integer.parseInt(task)), to.resolve(task));
        }
        return found;
    }
}
