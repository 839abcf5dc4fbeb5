package io.omerta.scenarios.load.plugin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Room for the classes of a plug-in or a copy of a program, which goes when the JVM ends. */
public final class TemporaryFolder {
    private static final Set<Path> FOLDERS = ConcurrentHashMap.newKeySet();

    /** Each who keeps the folders is a party. So is the hook that deletes them. */
    private static final Phaser KEEPERS = new Phaser(1);

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(TemporaryFolder::deleteAll, "delete temporary folders"));
        } catch (IllegalStateException shuttingDown) {
            // The system empties its folder for temporary files.
        }
    }

    private TemporaryFolder() {}

    public static Path create() throws IOException {
        Path folder = Files.createTempDirectory("omerta-plugin-");
        FOLDERS.add(folder);
        return folder;
    }

    /** For work that goes on after Ctrl-C, and may load classes then: all folders stay until it runs the returned action. */
    public static Runnable keep() {
        KEEPERS.register();
        AtomicBoolean isKept = new AtomicBoolean(true);
        return () -> {
            if (isKept.getAndSet(false)) {
                KEEPERS.arriveAndDeregister();
            }
        };
    }

    private static void deleteAll() {
        KEEPERS.arriveAndAwaitAdvance();
        FOLDERS.forEach(TemporaryFolder::delete);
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
