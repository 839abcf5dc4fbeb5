package io.omerta.scenarios.run.folder;

import io.omerta.reports.data.ResultFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;

/**
 * {@code out/latest}: a symbolic link to the newest run. On file systems without links, such as exFAT and most network shares,
 * it is a text file with the same relative path.
 */
public final class LatestRun {
    static final String NAME = "latest";

    private static final int PATH_BYTES_MAX = 4096;

    private LatestRun() {}

    /** @param unique tells this run from others that end at the same time */
    static void point(Path out, Path run, String unique) throws IOException {
        Path temporary = out.resolve("." + NAME + unique);
        Path target = out.relativize(run);
        try {
            Files.deleteIfExists(temporary);
            try {
                Files.createSymbolicLink(temporary, target);
            } catch (UnsupportedOperationException | FileSystemException withoutLinks) {
                Files.writeString(temporary, target + "\n");
            }
            Files.move(
                    temporary, out.resolve(NAME), StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Follows the text file wherever it stands in a path, as the system follows the link. Other paths stay as they are. */
    public static Path resolve(Path path) {
        for (Path part = path; part != null; part = part.getParent()) {
            Path run = part.endsWith(NAME) ? namedBy(part) : null;
            if (run != null) {
                return run.resolve(part.relativize(path));
            }
        }
        return path;
    }

    private static @Nullable Path namedBy(Path file) {
        try {
            if (!Files.isRegularFile(file) || Files.size(file) > PATH_BYTES_MAX) {
                return null;
            }
            Path run = file.resolveSibling(Files.readString(file).strip());
            return Files.isRegularFile(run.resolve(ResultFile.NAME)) ? run : null;
        } catch (IOException | InvalidPathException anotherFile) {
            return null;
        }
    }
}
