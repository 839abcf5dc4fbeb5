package io.omerta.cli.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.SmallScenario;
import io.omerta.cli.Transcript;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples of the page on files of a run read a sweep. */
class ResultTablesTest {
    private static final Path PAGE = Path.of("../docs", "results.md");

    private static final String SWEEP = SmallScenario.GOSSIP
            + """
            sweep:
              axes:
                - {key: workload.fanout, values: [2, 7]}
            """;

    @TempDir
    private Path folder;

    private record Answer(int exit, String text) {}

    private Answer run(List<String> command) {
        try {
            Process process = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
            process.getOutputStream().close();
            String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Answer(process.waitFor(), text);
        } catch (IOException absent) {
            return new Answer(127, String.valueOf(absent.getMessage()));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String example(String language) throws IOException {
        Matcher block =
                Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL).matcher(Files.readString(PAGE));
        assertTrue(block.find(), "an example in " + language);
        return block.group(1);
    }

    private void sweep() {
        Transcript transcript = Transcript.ofFiles();
        int exit = Omerta.run(
                transcript.terminal(),
                "sweep",
                SmallScenario.write(folder, "small.yaml", SWEEP).toString(),
                "--out",
                folder.resolve("out").toString());
        assertEquals(0, exit, transcript.err());
    }

    private void assertHasBothFanouts(Answer answer) {
        assertEquals(0, answer.exit(), answer.text());
        assertTrue(
                Pattern.compile("(?m)^(\\d )?\\s*2 .*0\\.[0-9]")
                        .matcher(answer.text())
                        .find(),
                answer.text());
        assertTrue(
                Pattern.compile("(?m)^(\\d )?\\s*7 .*[01]")
                        .matcher(answer.text())
                        .find(),
                answer.text());
    }

    @Test
    void pandasReadsASweep() throws IOException {
        String python = List.of("python3", "/usr/bin/python3").stream()
                .filter(each -> run(List.of(each, "-c", "import pandas")).exit() == 0)
                .findFirst()
                .orElse("");
        assumeTrue(!python.isEmpty(), "needs pandas: Debian's package python3-pandas");
        sweep();
        assertHasBothFanouts(run(List.of(python, "-c", example("python"))));
    }

    @Test
    void rReadsASweep() throws IOException {
        assumeTrue(run(List.of("Rscript", "--version")).exit() == 0, "needs R: Debian's package r-base-core");
        sweep();
        assertHasBothFanouts(run(List.of("Rscript", "-e", example("r"))));
    }
}
