package io.omerta.cli.scenario;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static io.omerta.cli.scenario.Workspace.assertShown;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.cli.Omerta;
import io.omerta.node.machine.Languages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the example of histories.md from {@code omerta new model} to the fix. */
class RegisterGuideIT {
    private static final String PAGE = "histories.md";

    /** Of the hunts that must find nothing. */
    static final int RUNS = Integer.getInteger("omerta.correct.runs", 30);

    @Test
    void theTemplateDoesWhatItsGuideShows(@TempDir Path folder) throws Exception {
        Languages.requirePython();
        String java = ProcessHandle.current().info().command().orElseThrow();
        String classPath = System.getProperty("java.class.path");
        assertSays(
                execute(
                        folder,
                        "",
                        java,
                        "-cp",
                        classPath,
                        Omerta.class.getName(),
                        "new",
                        "model",
                        "my-register",
                        "--template",
                        "register"),
                "omerta hunt my-register/scenario.yaml");
        Workspace user = new Workspace(folder.resolve("my-register"));
        String model = user.read("model.py");

        assertShown(PAGE, "run", user.omerta(0, "run ~/scenario.yaml"));
        assertShown(PAGE, "hunt", user.omerta(1, "hunt ~/scenario.yaml --runs 500 --to ~/found.yaml"));
        String page = user.omerta(0, "view ~/found.yaml --out ~/out").replaceFirst("(?s).*?~/(\\S+\\.html).*", "$1");
        assertSays(user.recording(page), "lost: cell", "starts with None");

        String print = "print(\"starts with\", self.cell[\"value\"])\n";
        assertSays(model, print);
        user.write("model.py", model.replace(print, print + "        if self.now > 0:\n            breakpoint()\n"));
        String saved = user.omerta(0, "events ~/found.yaml --to ~/events.jsonl");
        assertShown("programs.md", "events", saved);
        String commands = saved.lines()
                .filter(line -> line.startsWith("  ") && !line.contains("any program"))
                .collect(Collectors.joining("\n"))
                .replace("~", user.folder().toString());
        assertSays(
                execute(folder, "p self.cell\nc\n".repeat(10), "sh", "-c", commands),
                "(Pdb) {'version': [0, 0], 'value': None}");

        user.write("model.py", model.replace("+ 1, id]", "+ 1, self.id]"));
        assertSays(user.omerta(1, "run ~/scenario.yaml"), "violated      all nodes decide the same");

        user.write("model.py", patched(model));
        user.omerta(0, "run ~/found.yaml");
        user.omerta(0, "hunt ~/scenario.yaml --to ~/none.yaml --budget 1h --runs " + RUNS);
    }

    @Test
    void theTemplateNamesItsLanguage(@TempDir Path folder) {
        assertSays(
                new Workspace(folder).omerta(3, "new model x --template register --language java"),
                "written in Python");
    }

    /** Applies the page's diff. */
    private static String patched(String model) throws IOException {
        String page = Files.readString(Path.of("../docs", PAGE));
        List<String> diff = page.split("```diff\n", -1)[1]
                .lines()
                .takeWhile(line -> !line.equals("```"))
                .toList();
        assertSays(model, without(diff, "+"));
        return model.replace(without(diff, "+"), without(diff, "-"));
    }

    private static String without(List<String> diff, String sign) {
        return diff.stream()
                .filter(line -> !line.startsWith(sign))
                .map(line -> line.substring(1) + "\n")
                .collect(Collectors.joining());
    }

    private static String execute(Path folder, String input, String... command) throws Exception {
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().write(input.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
