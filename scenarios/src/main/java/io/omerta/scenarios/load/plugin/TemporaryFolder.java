package io.omerta.scenarios.load.plugin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Room for the classes of a plug-in or a copy of a program, which goes when the JVM ends. */
public final class TemporaryFolder {
    private TemporaryFolder() {}

    public static Path create() throws IOException {
        Path folder = Files.createTempDirectory("omerta-plugin-");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder)));
        return folder;
    }

    private static void delete(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        } catch (IOException | UncheckedIOException e) {
            // The system empties its folder for temporary files.
        }
    }
}
