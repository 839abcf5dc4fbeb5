package io.omerta.cli.scenario;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.files.GivenFolder;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.builtin.ScenarioGroup;
import io.omerta.scenarios.load.FileTitle;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.ShippedFiles;
import io.omerta.scenarios.load.SuiteLoader;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the scenarios of a folder. */
@Command(name = "list", description = "List the built-in scenarios, or those of a folder.", sortOptions = false)
public final class ListCommand implements Callable<Integer> {
    /** Folders of the module that holds the shipped scenarios, which are not scenarios themselves. */
    private static final List<String> NOT_SCENARIOS = List.of("src", "target", "docs");

    private final Terminal terminal;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "DIR",
            description =
                    "Folder, whose files are also validated unless they have plug-ins (default: the built-in scenarios).")
    private Path folder = Path.of("");

    @Option(names = "--json", description = "Print machine-readable JSON.")
    private boolean json;

    public ListCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /**
     * A scenario, or why it is none.
     *
     * @param valid null if only its plug-ins can tell
     */
    private record Entry(
            String file, String title, @Nullable Boolean valid) {}

    @Override
    public Integer call() throws IOException {
        Path root = folder.toString().isEmpty() ? shipped() : folder;
        if (!Files.isDirectory(root)) {
            throw new InvalidInputException(root + " is not a folder; give a folder that holds scenario files");
        }
        List<Entry> entries = entries(root);
        if (json) {
            terminal.out()
                    .println(JsonMapper.builder().build().valueToTree(entries).toPrettyString());
            return CliExit.HELD.code();
        }
        printGroups(entries);
        ShippedFiles.names().forEach((kind, names) -> terminal.out().println(kind + "s: " + String.join(", ", names)));
        return CliExit.HELD.code();
    }

    /** A folder with one kind of scenario needs no heading. */
    private void printGroups(List<Entry> entries) {
        Map<ScenarioGroup, List<Entry>> groups = new EnumMap<>(ScenarioGroup.class);
        for (Entry entry : entries) {
            groups.computeIfAbsent(ScenarioGroup.of(Path.of(entry.file())), group -> new ArrayList<>())
                    .add(entry);
        }
        groups.forEach((group, members) -> {
            if (groups.size() == 1) {
                print(members);
                return;
            }
            terminal.out().println(group.heading() + ":");
            print(members);
            terminal.out().println("");
        });
    }

    /** Each line starts with its path, for those who filter the list. */
    private void print(List<Entry> entries) {
        int width =
                entries.stream().mapToInt(entry -> entry.file().length()).max().orElse(0);
        for (Entry entry : entries) {
            terminal.out()
                    .println(entry.file() + " ".repeat(width - entry.file().length() + 2) + entry.title());
        }
    }

    /** Below the current folder if that is where the program is, so that the paths can be typed as shown. */
    public static Path shipped() {
        Path home = Path.of(System.getProperty("omerta.home", ""));
        Path here = Path.of("").toAbsolutePath();
        Path scenarios = home.toAbsolutePath().resolve("scenarios").normalize();
        return scenarios.startsWith(here) ? here.relativize(scenarios) : scenarios;
    }

    private List<Entry> entries(Path root) throws IOException {
        return GivenFolder.content(root).stream()
                .filter(file -> file.toString().matches(".*\\.ya?ml"))
                .filter(file -> Files.isRegularFile(file) && isScenarioPlace(root.relativize(file)))
                .map(this::entry)
                .toList();
    }

    private static boolean isScenarioPlace(Path relative) {
        return !NOT_SCENARIOS.contains(relative.getName(0).toString());
    }

    private Entry entry(Path file) {
        // Validating the built-in scenarios takes seconds, and only the JSON claims that they are valid.
        Optional<FileTitle> title = folder.toString().isEmpty() && !json ? FileTitle.of(file) : Optional.empty();
        if (title.isPresent() && !title.get().isSuite()) {
            return new Entry(file.toString(), title.get().text(), true);
        }
        try {
            if (SuiteLoader.isSuite(file)) {
                return new Entry(file.toString(), SuiteLoader.load(file).title() + " (suite)", true);
            }
            return ScenarioLoader.loadWithoutPlugins(file)
                    .map(scenario -> new Entry(file.toString(), scenario.title(), true))
                    .orElseGet(() -> unchecked(file));
        } catch (InvalidInputException e) {
            return new Entry(file.toString(), "not valid: omerta validate " + file, false);
        }
    }

    private static Entry unchecked(Path file) {
        String title = FileTitle.of(file).map(own -> own.text() + " ").orElse("");
        return new Entry(
                file.toString(), title + "(not checked; omerta validate " + file + " runs its plug-ins)", null);
    }
}
