package io.omerta.node.database;

import io.omerta.node.store.JournalException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/** Loads RocksDB. Left to itself, it would leave 15 MB in the temporary folder whenever a node is killed. */
public final class NativeCode {
    private static boolean isLoaded;
    private static boolean needsFallback;

    private NativeCode() {}

    /**
     * @param fallback is used if the temporary folder is full, or holds no programs
     * @return whichever of the two has worked
     */
    static synchronized Path load(Path fallback) {
        String reason = "";
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        for (Path parent : List.of(temporary, fallback)) {
            try {
                if (!isLoaded) {
                    unpackAndLoad(Files.createTempDirectory(parent, "omerta-rocksdb-"));
                    isLoaded = true;
                    needsFallback = !parent.equals(temporary);
                }
                return needsFallback ? fallback : temporary;
            } catch (IOException | RuntimeException | UnsatisfiedLinkError e) {
                reason = e.toString();
            }
        }
        throw JournalException.ofHistory(
                "the database library cannot be loaded (" + reason
                        + "); it needs Linux or macOS on amd64 or arm64, and TMPDIR must name a folder that has 20 MB free"
                        + " and may hold programs",
                false,
                null);
    }

    /** Lets another library unpack itself where RocksDB could. */
    public static <T> T load(Path fallback, Function<Path, T> loader) {
        try {
            Path folder = Files.createTempDirectory(load(fallback), "omerta-native-");
            try {
                return loader.apply(folder);
            } finally {
                remove(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void unpackAndLoad(Path folder) throws IOException {
        try {
            NativeLibraryLoader.getInstance().loadLibrary(folder.toString());
            RocksDB.loadLibrary();
        } finally {
            remove(folder);
        }
    }

    private static void remove(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }
}
