package io.omerta.node.file;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The folder for temporary files, which containers and nodes of clusters may not let anybody write to. */
public final class TemporaryFiles {
    public static final String REMEDY = "name another folder by TMPDIR";

    private static final int CAUSES_MAX = 16;

    private TemporaryFiles() {}

    public static Path folder() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    /** Why no file can be made there; empty if one can. */
    public static Optional<String> trouble() {
        try {
            Files.delete(Files.createTempFile(folder(), "omerta-", ".trial"));
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("no temporary file can be made in " + folder() + ": " + FileTrouble.reason(e));
        }
    }

    /** The same with its remedy, if a failure has come of it. */
    public static Optional<String> trouble(Throwable failure) {
        boolean isOfThem = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .anyMatch(cause -> cause instanceof FileSystemException file
                        && file.getFile() != null
                        && Path.of(file.getFile()).startsWith(folder()));
        return isOfThem ? trouble().map(why -> why + "; " + REMEDY) : Optional.empty();
    }
}
