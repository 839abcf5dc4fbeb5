package io.omerta.cli.swarm;

import io.omerta.protocol.text.Utf8;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a text file with any line ending. */
final class TextFile {
    private static final int BYTES_MAX = 8 << 20;

    private TextFile() {}

    static String read(String option, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new InvalidInputException(option + ": " + file + " has more than 8 MiB; send data with --in");
            }
            return Utf8.decode(bytes).replaceAll("\r\n?", "\n");
        } catch (IOException e) {
            throw InvalidInputException.ofFile(option + ": " + file, e);
        }
    }
}
