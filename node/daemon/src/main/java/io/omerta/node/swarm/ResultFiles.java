package io.omerta.node.swarm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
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

    public static void copyFile(Path from, Path to) throws IOException {
        replace(to, draft -> Files.copy(from, draft, StandardCopyOption.COPY_ATTRIBUTES));
    }

    /** Copies a file or folder if it exists; returns whether the target also holds files from elsewhere. */
    public static boolean copy(Path from, Path to) throws IOException {
        if (!Files.exists(from)) {
            return Files.exists(to);
        }
        if (!Files.isDirectory(from)) {
            copyFile(from, to);
            return false;
        }
        if (Files.exists(to, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(to, LinkOption.NOFOLLOW_LINKS)) {
            Files.deleteIfExists(to);
        }
        Files.createDirectories(to);
        boolean hasOthers = false;
        List<Path> content = JobFolder.content(from);
        for (Path each : content) {
            hasOthers |= copy(each, to.resolve(from.relativize(each)));
        }
        return hasOthers
                || JobFolder.content(to).stream()
                        .map(each -> to.relativize(each))
                        .anyMatch(name -> !name.toString().startsWith(DRAFT) && !Files.exists(from.resolve(name)));
    }

    /** Copies the logs and output files of a job that is over; those of unfinished tasks go to {@code partial}. */
    public static void copyAll(JobFolder job, int tasks, Path to) throws IOException {
        Files.createDirectories(to);
        Set<String> unfinished = new TreeSet<>();
        for (int task = 0; task < tasks; task++) {
            if (!Files.exists(job.results().resolve(task + ".out"))) {
                unfinished.add("" + task);
            }
            for (String suffix : List.of("", ".out", ".err")) {
                copy(job.results().resolve(task + suffix), to.resolve(task + suffix));
            }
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
