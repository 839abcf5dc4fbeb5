package io.omerta.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.run.folder.LatestRun;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimulatorPageIT {
    @TempDir
    Path folder;

    @Test
    void theExamplesEventsHappenInTheOrderShown() throws IOException {
        String page = Files.readString(Project.ROOT.resolve("docs/simulator.md"));
        Files.writeString(folder.resolve("race.py"), blocks(page, "python").get(0));
        Path scenario = Files.writeString(
                folder.resolve("race.yaml"), blocks(page, "yaml").get(0));
        List<String> commands = blocks(page, "console");
        assertEquals(2, commands.size());

        for (String shown : commands) {
            List<String> arguments =
                    new ArrayList<>(List.of(ShellWords.arguments(shown.substring(2, shown.indexOf('\n')))));
            arguments.set(1, scenario.toString());
            arguments.addAll(
                    List.of("--no-pictures", "--out", folder.resolve("out").toString()));
            Transcript run = Transcript.ofFiles();

            assertEquals(0, Omerta.run(run.terminal(), arguments.toArray(String[]::new)), run.err());
            assertEquals(lines(shown, "\\[.*"), log());
            assertTrue(run.out().lines().toList().containsAll(lines(shown, "  \\w.*")), run.out());
        }
    }

    /** The last run's log, in the form in which it also goes to the process's standard error. */
    private List<String> log() throws IOException {
        Path file = LatestRun.resolve(folder.resolve("out/latest")).resolve("log.csv.gz");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .skip(1)
                    .map(row -> row.split(","))
                    .map(row ->
                            String.format(Locale.ROOT, "[%.6f s node_%s] %s", Double.valueOf(row[4]), row[5], row[6]))
                    .toList();
        }
    }

    private static List<String> blocks(String page, String language) {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(page)
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    private static List<String> lines(String text, String pattern) {
        return text.lines().filter(line -> line.matches(pattern)).toList();
    }
}
