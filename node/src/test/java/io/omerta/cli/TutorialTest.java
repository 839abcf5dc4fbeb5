package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Every command of the tutorial, as a reader would type it, ends as the page says. */
class TutorialTest {
    private static final Pattern COMMAND = Pattern.compile("(?m)^(?:\\$ )?omerta (.*?)(?: {3}# exit status (\\d))?$");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

    @TempDir
    Path folder;

    @TestFactory
    Stream<DynamicTest> everyCommandEndsAsItSays() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        Matcher command = COMMAND.matcher(Manual.read("omt.md#tutorial-two-phase-commit"));
        while (command.find()) {
            int code = command.group(2) == null ? 0 : Integer.parseInt(command.group(2));
            String line = command.group(1);
            tests.add(DynamicTest.dynamicTest(line, () -> {
                Transcript transcript = Transcript.ofFiles();
                assertEquals(
                        code, Omerta.run(transcript.terminal(), arguments(line)), transcript.out() + transcript.err());
            }));
        }
        assertTrue(tests.size() > 8, "the page has fewer commands than chapters");
        return tests.stream();
    }

    @Test
    void theCounterexampleIsAsShown() throws IOException {
        new Guide(folder).follow("omt.md#tutorial-two-phase-commit");
    }

    private String[] arguments(String line) {
        List<String> arguments = new ArrayList<>();
        Matcher word = WORD.matcher(line);
        while (word.find()) {
            String text = word.group(1) == null ? word.group(2) : word.group(1);
            arguments.add(
                    text.startsWith("scenarios/") ? Project.ROOT.resolve(text).toString() : text);
        }
        switch (arguments.get(0)) {
            case "run", "sweep" -> arguments.addAll(List.of("--out", folder.toString()));
            case "hunt" ->
                arguments.addAll(List.of(
                        "--to", folder.resolve(arguments.size() + ".yaml").toString()));
            default -> {
                // leaves nothing behind
            }
        }
        return arguments.toArray(String[]::new);
    }
}
