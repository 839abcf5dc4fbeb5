package io.omerta.node.ops;

import io.omerta.node.file.TemporaryFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Another name for a file, for as long as it is open: a Unix socket can only be named by some hundred bytes. */
public final class ShortPath implements Closeable {
    /** Linux has room for 108, macOS for 104, each with a zero at the end. */
    private static final int BYTES_MAX = 100;

    /** Leaves room for the link and the name of a socket. */
    private static final int TEMPORARY_BYTES_MAX = 55;

    private final Path path;
    private final @Nullable Path link;

    public ShortPath(Path file) throws IOException {
        Path absolute = file.toAbsolutePath();
        Path folder = absolute.getParent();
        if (folder == null || absolute.toString().getBytes(StandardCharsets.UTF_8).length <= BYTES_MAX) {
            this.path = absolute;
            this.link = null;
        } else {
            Path temporary = TemporaryFiles.folder();
            boolean isShort = temporary.toString().getBytes(StandardCharsets.UTF_8).length <= TEMPORARY_BYTES_MAX;
            this.link = Files.createTempDirectory(isShort ? temporary : Path.of("/tmp"), "omerta-")
                    .resolve("d");
            this.path = link.resolve(absolute.getFileName());
            Files.createSymbolicLink(link, folder);
        }
    }

    public Path get() {
        return path;
    }

    @Override
    public void close() throws IOException {
        if (link != null) {
            Files.delete(link);
            Path folder = link.getParent();
            if (folder != null) {
                Files.delete(folder);
            }
        }
    }
}
