package io.omerta.scenarios.shard;

import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The files that a study was read from, kept beside its parts in the order of folders that they had, since they name each
 * other: parts can be put together when the files have changed since, and where they have never been.
 */
public final class StudyFiles {
    private static final String FOLDER = "files";

    private StudyFiles() {}

    /**
     * Copies files.
     *
     * @param parts folder of the parts
     * @param directory to which the names of files are relative
     */
    public static void keep(Path parts, Path directory, List<String> files) {
        Path place = parts.resolve(FOLDER);
        if (Files.isDirectory(place)) {
            return; // by another part
        }
        for (String file : files) {
            if (!Files.isRegularFile(directory.resolve(file))) {
                throw new InvalidInputException(file + " is a pipe, and every shard has to read it; save it as a file");
            }
        }
        // Not a temporary directory of the Java platform, which is closed to everybody else: results are to be shared.
        Path draft = parts.resolve("." + FOLDER + "-" + ProcessHandle.current().pid() + "-" + System.nanoTime());
        try {
            Files.createDirectories(draft);
            for (String file : files) {
                Path copy = draft.resolve(below(directory, file));
                Files.createDirectories(Objects.requireNonNull(copy.getParent()));
                Files.copy(directory.resolve(file), copy, StandardCopyOption.REPLACE_EXISTING);
            }
            try {
                Files.move(draft, place, StandardCopyOption.ATOMIC_MOVE);
            } catch (FileAlreadyExistsException | DirectoryNotEmptyException meanwhile) {
                delete(draft);
            }
        } catch (IOException e) {
            discard(draft);
            String reason = e instanceof FileSystemException failure && failure.getReason() != null
                    ? failure.getReason()
                    : e.getMessage();
            throw new InvalidInputException(
                    "cannot write to " + parts + ": " + reason
                            + "; free disk space, or choose another folder with --out DIR",
                    e);
        }
    }

    private static Path root(Path absolute) {
        return Objects.requireNonNull(absolute.getRoot(), "an absolute path has a root");
    }

    /** The whole path of a file below a folder that stands for the root. */
    private static Path below(Path directory, String file) {
        Path whole = directory.resolve(file).toAbsolutePath().normalize();
        return root(whole).relativize(whole);
    }

    /**
     * Where what was asked for is found: at its old place if all files are there as they were, else in the copy.
     *
     * @param asked the file or folder that the command names
     */
    public static Path place(Path parts, Path directory, String asked) {
        Path root = parts.resolve(FOLDER);
        Path copy = root.resolve(below(directory, asked));
        return Files.exists(copy) && !isUnchanged(root, root(directory.toAbsolutePath()))
                ? copy
                : directory.resolve(asked);
    }

    private static boolean isUnchanged(Path root, Path originals) {
        try (Stream<Path> copies = Files.walk(root)) {
            for (Path copy : copies.filter(Files::isRegularFile).toList()) {
                Path original = originals.resolve(root.relativize(copy).toString());
                if (!Files.isRegularFile(original)
                        || !Arrays.equals(Files.readAllBytes(copy), Files.readAllBytes(original))) {
                    return false;
                }
            }
            return true;
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static void discard(Path draft) {
        try {
            if (Files.exists(draft)) {
                delete(draft);
            }
        } catch (IOException left) {
            draft.toFile().deleteOnExit(); // what could not be written is told, and not what could not be removed
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path each : all.sorted((a, b) -> b.compareTo(a)).toList()) {
                Files.delete(each);
            }
        }
    }

    /** The scenario files that are kept beside parts. */
    static List<Path> scenarios(Path parts) {
        if (!Files.isDirectory(parts.resolve(FOLDER))) {
            return List.of();
        }
        try (Stream<Path> copies = Files.walk(parts.resolve(FOLDER))) {
            return copies.filter(file -> file.toString().matches(".*\\.ya?ml"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw InvalidInputException.ofFile("cannot read " + parts.resolve(FOLDER), e);
        }
    }
}
