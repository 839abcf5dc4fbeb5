package io.omerta.node.swarm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where a node keeps the files of a job's tasks.
 *
 * @param results holds {@code TASK.out} and {@code TASK.err} of the tasks that have ended
 */
public record JobFolder(Path results) {
    /** A VM decides how much it sends, and a node that cannot write its journal has to stop. */
    private static final long RESERVE_BYTES = 64 << 20;

    /** The output files of a task that has ended. */
    public Path outputs(int task) {
        return results.resolve(Integer.toString(task));
    }

    /** The output files of a task shortly before its VM's time ran out. */
    public Path partialOutputs(int task) {
        return results.resolve(task + ".partial");
    }

    /** Holds {@code TASK.ATTEMPT.out} and {@code TASK.ATTEMPT.err}, which grow while the attempt runs. */
    public Path logs() {
        return results.resolve("logs");
    }

    /** Holds {@code TASK.out}, {@code TASK.err} and {@code TASK/} of an attempt until they are accepted as the task's result. */
    Path attempt(Attempt attempt) {
        return results.resolve("attempts").resolve(attempt.name());
    }

    Path inputs() {
        return results.resolveSibling("inputs.tar");
    }

    Path checkpoint(int task) {
        return results.resolve(task + ".checkpoint.tar");
    }

    /** Deletes a file or folder if it exists, without following links. */
    public static void delete(Path tree) throws IOException {
        if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
            for (Path each : content(tree)) {
                delete(each);
            }
        }
        Files.deleteIfExists(tree);
    }

    /** The entries of a folder, sorted by name. */
    public static List<Path> content(Path folder) throws IOException {
        try (Stream<Path> content = Files.list(folder)) {
            return content.sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Gives a file a second name, or copies it where that is impossible. */
    static void link(Path from, Path to) throws IOException {
        try {
            Files.createLink(to, from);
        } catch (IOException noLinks) {
            Files.copy(from, to);
        }
    }

    /** How many bytes may still be written to a folder. */
    public static long spareBytes(Path folder) {
        return Math.max(0, folder.toFile().getUsableSpace() - RESERVE_BYTES);
    }
}
