package io.omerta.cli.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A folder that a command line names. */
public final class GivenFolder {
    private GivenFolder() {}

    /** All that is below it, sorted. It may be a link itself; links to folders within it are not followed. */
    public static List<Path> content(Path folder) throws IOException {
        Path real = folder.toRealPath();
        try (Stream<Path> all = Files.walk(real)) {
            return all.skip(1)
                    .map(real::relativize)
                    .map(folder::resolve)
                    .sorted()
                    .toList();
        }
    }
}
