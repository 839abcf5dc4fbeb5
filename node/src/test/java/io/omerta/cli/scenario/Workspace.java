package io.omerta.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** A user's folder. Commands run in this JVM, and {@code ~} stands for the folder in their arguments and output. */
public record Workspace(Path folder) {
    public Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).resolveSibling(""));
        return Files.writeString(folder.resolve(name), text);
    }

    public String read(String name) throws IOException {
        return Files.readString(folder.resolve(name));
    }

    /** Runs a command, given as words with blanks between them, and returns both outputs. */
    public String omerta(int status, String words, String... changes) {
        List<String> arguments = new ArrayList<>(List.of(words.split(" ")));
        if (List.of("run", "sweep").contains(arguments.get(0))) {
            arguments.addAll(List.of("--out", "~/out", "--no-pictures"));
        }
        Stream.of(changes).forEach(change -> arguments.add("--set=" + change));
        arguments.replaceAll(word -> word.replace("~", folder.toString()));
        Transcript transcript = Transcript.ofFiles();
        int exit = Omerta.run(transcript.terminal(), arguments.toArray(String[]::new));
        String output = (transcript.out() + transcript.err()).replace(folder.toString(), "~");
        assertEquals(status, exit, output);
        return output;
    }

    /** The rows of a table of the latest run, without the columns that name the replication. */
    public List<String> rows(String table) throws IOException {
        try (InputStream rows =
                new GZIPInputStream(Files.newInputStream(folder.resolve("out/latest/" + table + ".csv.gz")))) {
            return new String(rows.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .skip(1)
                    .map(row -> row.split(",", 5)[4])
                    .toList();
        }
    }

    /** The data of a page of {@code view}, which is packed. */
    public String recording(String name) throws IOException {
        String page = read(name);
        int from = page.indexOf('>', page.indexOf("<script id=\"data\"")) + 1;
        byte[] packed = Base64.getDecoder().decode(page.substring(from, page.indexOf('<', from)));
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Compares output with the lines that a page shows below a command, where "..." stands for any text. */
    public static void assertShown(String page, String command, String output) throws IOException {
        List<String> shown = Files.readAllLines(Path.of("../docs", page)).stream()
                .dropWhile(line -> !line.startsWith("$ omerta " + command))
                .skip(1)
                .takeWhile(line -> !line.startsWith("$") && !line.startsWith("```"))
                .toList();
        assertFalse(shown.isEmpty(), command);
        for (String line : shown) {
            assertTrue(
                    output.lines()
                            .anyMatch(printed ->
                                    printed.matches(Pattern.quote(line).replace("...", "\\E.*\\Q"))),
                    line + "\nis not in:\n" + output);
        }
    }

    public static void assertSays(String output, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(output.contains(part), part + "\nis not in:\n" + output));
    }
}
