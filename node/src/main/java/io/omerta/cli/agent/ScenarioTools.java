package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Simulations, for an agent: it looks a scenario up, checks, runs and reads it. Results lie in one folder, where people find them. */
public final class ScenarioTools {
    /** Runs this program with other arguments. */
    public interface Program {
        /**
         * @param say takes what it writes beside its results, line by line
         * @param seconds it is ended after this time, with what it has until then
         */
        Output run(List<String> arguments, long seconds, Consumer<String> say) throws IOException, InterruptedException;
    }

    /**
     * What it has said.
     *
     * @param notes what it wrote beside its results
     * @param tookTooLong whether it was ended because its time was over
     */
    public record Output(int exitCode, String results, String notes, boolean tookTooLong) {}

    private static final int QUICK_SECONDS = 60;
    private static final int MINUTES_MAX = 240;

    /** Of runs, and of the quick commands: each is a process, which may take all processors and much memory. */
    static final int AT_ONCE_MAX = 4;

    /** Below the results: the scenarios that were given as text. */
    private static final String WRITTEN = "scenarios-of-agents";

    /** Begins the line in which a run names its report. */
    private static final String REPORT = "report  ";

    private final Program forQuickCommands;
    private final Program forRuns;
    private final Path results;
    private final Semaphore quickTurns = new Semaphore(AT_ONCE_MAX, true);
    private final Semaphore runTurns = new Semaphore(AT_ONCE_MAX, true);

    /**
     * @param forRuns must tell a run's progress as it comes, and give what an ended run has
     * @param results folder that runs are written to
     */
    public ScenarioTools(Program forQuickCommands, Program forRuns, Path results) {
        this.forQuickCommands = forQuickCommands;
        this.forRuns = forRuns;
        this.results = results.toAbsolutePath().normalize();
    }

    public List<AgentTool> tools() {
        return List.of(
                new AgentTool(
                        "scenario_list",
                        "The scenarios that come with the program: each is a question that a simulation answers, and an example"
                                + " to write your own from.",
                        true,
                        new ToolInput(),
                        (arguments, say) -> quick(List.of("list"), say)),
                new AgentTool(
                        "scenario_explain",
                        "What a key of scenario files means, with type, unit, default and allowed values.",
                        true,
                        new ToolInput()
                                .optionalText(
                                        "key", "Dotted, such as network.overlay; without one, the keys at the top."),
                        (arguments, say) -> quick(explanation(arguments), say)),
                new AgentTool(
                        "scenario_validate",
                        "Checks a scenario without running it; every problem is shown with its line.",
                        true,
                        scenario(),
                        this::validate),
                new AgentTool(
                        "scenario_run",
                        "Runs a scenario and gives its figures and verdicts, and the folder of its results for result_read."
                                + " The same scenario and seed always give the same result.",
                        false,
                        scenario()
                                .optionalNumber("replications", 1, 1_000_000, "Number of independent replications.")
                                .optionalNumber("seed", 0, Long.MAX_VALUE, "The random seed.")
                                .optionalText("variant", "This variant of the scenario alone.")
                                .optionalNumber("minutes", 1, MINUTES_MAX, "End it after this time (default: 10)."),
                        this::run),
                new AgentTool(
                        "result_read",
                        "Reads a file of a run: metrics.csv has all figures, summary.json the verdicts. Packed ones come as text."
                                + " Without a file, names those there are.",
                        true,
                        new ToolInput()
                                .text("run", "Folder of the run, as scenario_run has named it.")
                                .optionalText("file", "Name of the file.")
                                .optionalNumber("offset", 0, Long.MAX_VALUE, "Byte to begin at, for long files."),
                        (arguments, say) -> read(arguments)));
    }

    private static ToolInput scenario() {
        return new ToolInput()
                .optionalText(
                        "file", "Path of a built-in scenario, or of one in a folder that your owner has opened to you.")
                .optionalText(
                        "text", "The scenario itself, in YAML, instead of a file; it names files by their whole paths.")
                .optionalTexts("set", "Values to change, such as network.nodes=1000.");
    }

    /** The command line takes other words for options, or for the name of a file whose content it repeats. */
    private static List<String> explanation(ToolArguments arguments) {
        String key = arguments.text("key");
        if (key.startsWith("@") || key.startsWith("-")) {
            throw new ToolException("a key is written like network.overlay, not \"" + key + "\"");
        }
        return key.isEmpty() ? List.of("explain") : List.of("explain", key);
    }

    private String validate(ToolArguments arguments, Consumer<String> say) throws IOException, InterruptedException {
        if (isFile(arguments)) {
            return quick(command("validate", Path.of(arguments.text("file")), arguments), say);
        }
        Path draft = draft(arguments.text("text"));
        try {
            return quick(command("validate", draft, arguments), say);
        } finally {
            Files.delete(draft);
        }
    }

    private static boolean isFile(ToolArguments arguments) {
        if (arguments.has("file") == arguments.has("text")) {
            throw new ToolException("give either file or text");
        }
        return arguments.has("file");
    }

    private Path draft(String text) throws IOException {
        Path folder = Files.createDirectories(results.resolve(WRITTEN));
        return Files.writeString(folder.resolve("draft-" + UUID.randomUUID() + ".yaml"), text);
    }

    /** A file that stays, for the command that repeats the run. The same text has the same name, which may be that of the run. */
    private Path kept(String text) throws IOException {
        Path draft = draft(text);
        String name = "scenario-" + TextFile.ofText(text).sha256().substring(0, 16) + ".yaml";
        return Files.move(draft, draft.resolveSibling(name), StandardCopyOption.ATOMIC_MOVE);
    }

    private static List<String> command(String name, Path file, ToolArguments arguments) {
        List<String> words = new ArrayList<>(List.of(name));
        arguments.texts("set").forEach(change -> words.add("--set=" + change));
        for (String option : List.of("replications", "seed", "variant")) {
            if (arguments.has(option)) {
                words.add("--" + option + "=" + arguments.text(option));
            }
        }
        words.add("--");
        words.add(file.toAbsolutePath().toString());
        return words;
    }

    /** The wait for its turn does not count as its time. */
    private static Output inTurn(
            Program program, Semaphore turns, List<String> words, long seconds, Consumer<String> say)
            throws IOException, InterruptedException {
        if (!turns.tryAcquire()) {
            say.accept("waiting for one of " + AT_ONCE_MAX + " other calls to end");
            turns.acquire();
        }
        try {
            return program.run(words, seconds, say);
        } finally {
            turns.release();
        }
    }

    private String quick(List<String> words, Consumer<String> say) throws IOException, InterruptedException {
        Output output = inTurn(forQuickCommands, quickTurns, words, QUICK_SECONDS, say);
        if (output.tookTooLong()) {
            throw new ToolException("timed out after " + QUICK_SECONDS
                    + " s; call again when this computer is less busy, or use a smaller scenario");
        }
        if (output.exitCode() != 0) {
            throw new ToolException((output.notes() + output.results()).strip());
        }
        return answer(output);
    }

    private String run(ToolArguments arguments, Consumer<String> say) throws IOException, InterruptedException {
        Path file = isFile(arguments) ? Path.of(arguments.text("file")) : kept(arguments.text("text"));
        List<String> words = command("run", file, arguments);
        words.add(1, "--out=" + results);
        long minutes = arguments.number("minutes", 10);
        Output output = inTurn(forRuns, runTurns, words, minutes * 60, say);
        String late = output.tookTooLong()
                ? "ended after " + minutes + " min; give it more minutes, or fewer nodes or replications\n"
                : "";
        if (output.results().isBlank()) {
            throw new ToolException(late + output.notes().strip());
        }
        return late + answer(output) + warningIds(output);
    }

    /** A line with the ids of a run's warnings, if it has any. The text has only their messages, which may be reworded. */
    private String warningIds(Output output) throws IOException {
        // The last such line: a scenario's own words come before it.
        Optional<Path> summary = output.results()
                .lines()
                .filter(line -> line.startsWith(REPORT + results))
                .reduce((earlier, later) -> later)
                .map(line -> Path.of(line.substring(REPORT.length())).resolveSibling("summary.json"))
                .filter(Files::isRegularFile);
        if (summary.isEmpty()) {
            return "";
        }
        JsonMapper json = new JsonMapper();
        Set<String> ids = new LinkedHashSet<>(
                json.readTree(summary.get().toFile()).path("warnings").findValuesAsText("id"));
        return ids.isEmpty() ? "" : "warning_ids  " + json.writeValueAsString(ids) + "\n";
    }

    /** Its results, after the warnings among its notes; the others tell how far it was. */
    private static String answer(Output output) {
        return output.notes()
                        .lines()
                        .filter(line -> line.startsWith(RunResult.WARNING))
                        .map(line -> line + "\n")
                        .collect(Collectors.joining())
                + output.results();
    }

    private String read(ToolArguments arguments) throws IOException {
        ResultFiles files = new ResultFiles(results);
        return arguments.has("file")
                ? files.read(arguments.text("run"), arguments.text("file"), arguments.number("offset", 0))
                : files.list(arguments.text("run"));
    }
}
