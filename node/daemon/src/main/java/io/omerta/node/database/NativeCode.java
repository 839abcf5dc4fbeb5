package io.omerta.node.database;

import io.omerta.node.store.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/** Loads RocksDB. Left to itself, it would leave 15 MB in the temporary folder whenever a node is killed. */
final class NativeCode {
    private static boolean isLoaded;

    private NativeCode() {}

    /** @param fallback is used if the temporary folder is full, or holds no programs */
    static synchronized void load(Path fallback) {
        String reason = "";
        for (Path parent : List.of(Path.of(System.getProperty("java.io.tmpdir")), fallback)) {
            try {
                if (!isLoaded) {
                    unpackAndLoad(Files.createTempDirectory(parent, "omerta-rocksdb-"));
                    isLoaded = true;
                }
                return;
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

    private static void unpackAndLoad(Path folder) throws IOException {
        try {
            NativeLibraryLoader.getInstance().loadLibrary(folder.toString());
            RocksDB.loadLibrary();
        } finally {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            Files.delete(folder);
        }
    }
}
