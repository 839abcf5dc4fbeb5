package io.omerta.node.folder;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * What tells a file from its copies, and survives {@code chown}, {@code chmod} and hard links.
 *
 * @param born null if the file system or the computer does not tell. An inode is often used again at once, so it is not enough
 */
record FileEntry(String inode, @Nullable Instant born) {
    static final String BORN = "born";

    static FileEntry of(Path file) throws IOException {
        return file.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? new FileEntry(String.valueOf(Files.getAttribute(file, "unix:ino")), birthTime(file))
                : new FileEntry("unknown", null);
    }

    /** Where a file system has no creation time, Java reports that of the last write, so this asks stat(1). */
    private static @Nullable Instant birthTime(Path file) {
        String format = System.getProperty("os.name").equals("Linux") ? "-c%.9W" : "-f%FB";
        ProcessBuilder command = new ProcessBuilder(
                        "stat", "-L", format, file.toAbsolutePath().toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        try (InputStream output = command.start().getInputStream()) {
            String[] parts = new String(output.readAllBytes(), StandardCharsets.US_ASCII)
                    .strip()
                    .split("[.,]", -1);
            long seconds = Long.parseLong(parts[0]);
            return seconds > 0 && parts.length == 2 ? Instant.ofEpochSecond(seconds, Long.parseLong(parts[1])) : null;
        } catch (IOException | NumberFormatException unsupported) {
            return null;
        }
    }

    String text() {
        return born == null ? inode : inode + " " + BORN + " " + born;
    }

    /** Whether a {@link #text} is of this file. Older programs wrote the inode and its change time, which is not before its birth. */
    boolean matches(String text) {
        String[] words = text.split(" ", -1);
        if (born == null || words.length == 1 || !words[0].equals(inode)) {
            return words[0].equals(inode);
        }
        try {
            Instant time = Instant.parse(words[words.length - 1]);
            return words[1].equals(BORN)
                    ? born.equals(time)
                    : !born.truncatedTo(ChronoUnit.MILLIS).isAfter(time);
        } catch (DateTimeParseException damaged) {
            return false;
        }
    }
}
