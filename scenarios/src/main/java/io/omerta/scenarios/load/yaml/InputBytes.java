package io.omerta.scenarios.load.yaml;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The content of a user's file, as often as it is asked for: what a pipe gave, which gives it once, is remembered. */
public final class InputBytes {
    private static final Map<Path, byte[]> OF_PIPES = new TreeMap<>();

    private InputBytes() {}

    /** @param most bytes that are read; the rest of a pipe is lost */
    public static byte[] of(Path file, int most) throws IOException {
        if (Files.isRegularFile(file) || !Files.exists(file)) {
            return read(file, most);
        }
        synchronized (OF_PIPES) {
            byte[] bytes = OF_PIPES.get(file.toAbsolutePath());
            if (bytes == null) {
                bytes = read(file, most);
                OF_PIPES.put(file.toAbsolutePath(), bytes);
            }
            return bytes.clone();
        }
    }

    private static byte[] read(Path file, int most) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(most);
        }
    }
}
