package io.omerta.reports;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Makes or replaces a file, and leaves none if that fails halfway: one that is cut off would pass for a whole one. */
public final class WholeFile {
    private WholeFile() {}

    /** Puts what a file holds into a stream. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream stream) throws IOException;
    }

    /** As UTF-8; half a surrogate pair, which {@link Files#writeString} refuses, becomes "?". */
    public static void write(Path file, String text) throws IOException {
        write(file, stream -> stream.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    public static void write(Path file, Content content) throws IOException {
        OutputStream stream = Files.newOutputStream(file);
        try (stream) {
            content.writeTo(stream);
        } catch (IOException cutOff) {
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                Files.deleteIfExists(file);
            }
            throw cutOff;
        }
    }
}
