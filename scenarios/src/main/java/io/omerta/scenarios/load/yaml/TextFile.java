package io.omerta.scenarios.load.yaml;

import io.omerta.protocol.text.Utf8;
import io.omerta.sim.schema.RemovedNames;
import io.omerta.sim.schema.text.NearestMatch;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The text of a file.
 *
 * @param text without byte order mark
 * @param sha256 of the file's bytes, hexadecimal
 */
public record TextFile(String text, String sha256) {
    /** A file that gives no text, and why; the message is complete. */
    public static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1L;

        Unreadable(Path file, String place, String reason) {
            super(file + place + ": error: " + reason);
        }

        /** The same problem with the name of the file only, to be put into another message. */
        public String asDetail() {
            return String.valueOf(getMessage()).replaceFirst(": error: ", ": ");
        }
    }

    /** Longest text that is parsed, in bytes. */
    public static final int LONGEST_YAML = 1 << 20;

    /** The heap holds a file as bytes, as text, and at least once more when it is parsed. */
    private static final int COPIES_HELD = 3;

    /**
     * Reads a file.
     *
     * @param kind what it should be, for messages, such as "scenario file"
     * @param longest largest size accepted, in bytes
     * @throws Unreadable if it is missing, a directory, unreadable, too long or not UTF-8
     */
    public static TextFile read(Path file, String kind, int longest) throws Unreadable {
        return decode(file, bytes(file, kind, longest));
    }

    /** The same without decoding it. */
    public static byte[] bytes(Path file, String kind, int longest) throws Unreadable {
        return bytes(file, kind, longest, "", "");
    }

    /** Reads a scenario. */
    public static TextFile scenario(Path file) throws Unreadable {
        return decode(file, scenarioBytes(file));
    }

    /** The same without decoding it. */
    public static byte[] scenarioBytes(Path file) throws Unreadable {
        return bytes(
                file,
                "scenario file",
                LONGEST_YAML,
                "; long lists of links, delays or hosts go into tables that it names: see \"omerta explain network\"",
                "; \"omerta list\" prints the paths of the built-in scenarios");
    }

    /**
     * @param remedy follows if the file is too long
     * @param elsewhere follows if neither the file nor one of a similar name exists
     */
    private static byte[] bytes(Path file, String kind, int longest, String remedy, String elsewhere)
            throws Unreadable {
        Optional<String> refusal = Confinement.againstReading(file);
        if (refusal.isPresent()) {
            throw new Unreadable(file, "", refusal.get());
        }
        if (Files.isDirectory(file)) {
            throw new Unreadable(file, "", "this is a directory; give a " + kind + " inside it" + listing(file));
        }
        byte[] bytes;
        try {
            int most = (int) Math.min(longest, Runtime.getRuntime().maxMemory() / COPIES_HELD);
            // The size of a pipe is known only when it has been read.
            bytes = Files.size(file) > most ? new byte[0] : InputBytes.of(file, most + 1);
            long size = Math.max(Files.size(file), bytes.length);
            if (size > longest) {
                throw new Unreadable(
                        file,
                        "",
                        "the file has " + size + " bytes; a " + kind + " may have at most " + longest + remedy);
            }
            if (size > most) {
                throw new Unreadable(
                        file,
                        "",
                        "the file has " + size + " bytes; a " + kind + " may have at most " + most + inThisHeap());
            }
        } catch (NoSuchFileException e) {
            throw new Unreadable(
                    file,
                    "",
                    "no such file"
                            + RemovedNames.scenario(file.normalize().toString())
                                    .filter(row -> !isInOwnFolder(file, row))
                                    .map(row -> "; " + row.hint())
                                    .orElseGet(() -> nearest(file, elsewhere)));
        } catch (AccessDeniedException e) {
            throw new Unreadable(file, "", "no permission to read this file");
        } catch (IOException e) {
            throw new Unreadable(file, "", "cannot be read: " + e.getMessage());
        }
        return bytes;
    }

    private static String inThisHeap() {
        return " in a heap of " + (Runtime.getRuntime().maxMemory() >> 20)
                + " MiB; set OMERTA_JAVA_OPTS=-Xmx... for more";
    }

    /** Reads what comes with the program, from beside a class. */
    public static TextFile resource(Class<?> beside, String name) {
        try (InputStream in = Objects.requireNonNull(beside.getResourceAsStream(name), name)) {
            return decode(Path.of(name), in.readAllBytes());
        } catch (Unreadable e) {
            throw new IllegalStateException(e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** SHA-256 of the text in UTF-8, hexadecimal. */
    public static TextFile ofText(String text) {
        return new TextFile(text, sha256(text.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * The text in the bytes of a file.
     *
     * @throws Unreadable if they are not UTF-8
     */
    public static TextFile decode(Path file, byte[] bytes) throws Unreadable {
        try {
            return new TextFile(Utf8.decode(bytes), sha256(bytes));
        } catch (Utf8.MalformedException e) {
            throw new Unreadable(file, e.place(), e.reason());
        } catch (OutOfMemoryError full) {
            // Text beyond Latin-1 takes up to six times its size while it is decoded. A small file is not the cause.
            if (bytes.length < Runtime.getRuntime().maxMemory() / 16) {
                throw full;
            }
            throw new Unreadable(file, "", "the text does not fit" + inThisHeap());
        }
    }

    /** SHA-256, hexadecimal. */
    public static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    private static String nearest(Path file, String elsewhere) {
        Path parent = file.toAbsolutePath().getParent();
        if (parent == null || !Files.isDirectory(parent)) {
            return parent == null ? "" : "; there is no directory " + file.getParent() + " either" + elsewhere;
        }
        String name = String.valueOf(file.getFileName());
        Set<String> names = names(parent);
        return Optional.of(name + ".yaml")
                .filter(names::contains)
                .or(() -> NearestMatch.of(name, names))
                .map(match -> "; did you mean \"" + file.resolveSibling(match) + "\"?")
                .orElse(elsewhere);
    }

    /** Whether the row is about a whole folder, and the user has one of that name. */
    private static boolean isInOwnFolder(Path file, RemovedNames.Row removed) {
        Path folder = file.toAbsolutePath().normalize().getParent();
        return folder != null && folder.endsWith(removed.name()) && Files.isDirectory(folder);
    }

    private static String listing(Path directory) {
        String first = names(directory).stream()
                .filter(name -> name.endsWith(".yaml") || name.endsWith(".yml"))
                .findFirst()
                .orElse("");
        return first.isEmpty() ? "" : ", such as " + directory.resolve(first);
    }

    private static Set<String> names(Path directory) {
        Set<String> names = new TreeSet<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                names.add(String.valueOf(entry.getFileName()));
            }
        } catch (IOException e) {
            // Only a hint is lost.
            return Set.of();
        }
        return names;
    }
}
