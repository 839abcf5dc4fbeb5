package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Follows a page of the manual. A {@code yaml} block is appended to the reader's scenario. In a {@code console} block, each
 * command must exit as its comment says and print the lines shown, where "..." stands for any text.
 */
final class Guide {
    private static final Pattern BLOCK = Pattern.compile("(?s)```(yaml|console)\n(.*?)```");
    private static final Pattern STATUS = Pattern.compile("# exit status (\\d+)");
    private static final Pattern SAVED_AS = Pattern.compile("Save this as `(.+?)`");

    private final Path folder;

    /** @param folder the reader's */
    Guide(Path folder) {
        this.folder = folder;
    }

    /** @param page a file of the manual, or one section of it as {@code file.md#anchor} */
    void follow(String page) throws IOException {
        String text = Manual.read(page);
        Matcher savedAs = SAVED_AS.matcher(text);
        Path scenario = folder.resolve(savedAs.find() ? savedAs.group(1) : "unnamed.yaml");
        Matcher block = BLOCK.matcher(text);
        String output = "";
        int compared = 0;
        while (block.find()) {
            if (block.group(1).equals("yaml")) {
                Files.writeString(scenario, block.group(2), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                continue;
            }
            for (String line : block.group(2).lines().toList()) {
                if (line.startsWith("$ ")) {
                    output = run(line.substring(2));
                } else {
                    String shown = Pattern.quote(line).replace("...", "\\E.*\\Q");
                    assertTrue(
                            output.lines().anyMatch(printed -> printed.matches(shown)),
                            line + "\nis not in:\n" + output);
                    compared++;
                }
            }
        }
        assertTrue(compared > 0, "the page shows no output");
    }

    private String run(String line) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(ShellWords.arguments(line)));
        arguments.replaceAll(this::located);
        if (line.startsWith("cp ")) {
            Files.copy(Path.of(arguments.get(0)), Path.of(arguments.get(1)));
            return "";
        }
        if (List.of("run", "sweep", "suite").contains(arguments.get(0))) {
            arguments.addAll(List.of("--out", located("out/")));
        }
        Transcript transcript = Transcript.ofFiles();
        int exit = Omerta.run(transcript.terminal(), arguments.toArray(String[]::new));
        Matcher status = STATUS.matcher(line);
        assertEquals(
                status.find() ? Integer.parseInt(status.group(1)) : 0,
                exit,
                line + "\n" + transcript.out() + transcript.err());
        return transcript.out().replace(folder + "/", "");
    }

    private String located(String word) {
        if (word.startsWith("scenarios/")) {
            return Project.ROOT.resolve(word).toString();
        }
        return word.matches("out/.*|.*\\.(yaml|json)") ? folder.resolve(word).toString() : word;
    }
}
