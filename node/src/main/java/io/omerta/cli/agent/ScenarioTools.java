package io.omerta.cli.agent;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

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
     */
    public record Output(int exitCode, String results, String notes) {}

    private static final int ANSWER_BYTES_MAX = 40_000;
    private static final int QUICK_SECONDS = 60;
    private static final int MINUTES_MAX = 240;

    private final Program program;
    private final Path results;

    /** @param results folder that runs are written to */
    public ScenarioTools(Program program, Path results) {
        this.program = program;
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
                        (arguments, say) -> quick(
                                arguments.has("key") ? List.of("explain", arguments.text("key")) : List.of("explain"),
                                say)),
                new AgentTool(
                        "scenario_validate",
                        "Checks a scenario without running it; every problem is shown with its line.",
                        true,
                        scenario(),
                        (arguments, say) ->
                                withFile(arguments, file -> quick(command("validate", file, arguments), say))),
                new AgentTool(
                        "scenario_run",
                        "Runs a scenario and gives its figures and verdicts, and the folder of its results for result_read."
                                + " The same scenario and seed always give the same result.",
                        false,
                        scenario()
                                .optionalNumber("replications", 1, 1_000_000, "Runs with other random numbers.")
                                .optionalNumber("seed", 0, Long.MAX_VALUE, "Beginning of all random numbers.")
                                .optionalText("variant", "This variant of the scenario alone.")
                                .optionalNumber(
                                        "minutes", 1, MINUTES_MAX, "End it after this time; 10 if you say nothing."),
                        (arguments, say) -> withFile(arguments, file -> run(file, arguments, say))),
                new AgentTool(
                        "result_read",
                        "Reads a file of a run: metrics.csv has all figures, summary.json the verdicts. Without a file, names"
                                + " those there are.",
                        true,
                        new ToolInput()
                                .text("run", "Folder of the run, as scenario_run has named it.")
                                .optionalText("file", "Name of the file.")
                                .optionalNumber("offset", 0, Long.MAX_VALUE, "Byte to begin at, for long files."),
                        (arguments, say) -> read(arguments)));
    }

    private static ToolInput scenario() {
        return new ToolInput()
                .optionalText("file", "Path of the scenario.")
                .optionalText("text", "The scenario itself, in YAML, instead of a file.")
                .optionalTexts("set", "Values to change, such as network.nodes=1000.");
    }

    private interface Use {
        String of(Path file) throws IOException, InterruptedException;
    }

    private String withFile(ToolArguments arguments, Use use) throws IOException, InterruptedException {
        if (arguments.has("file") == arguments.has("text")) {
            throw new ToolException("give either file or text");
        }
        if (arguments.has("file")) {
            return use.of(Path.of(arguments.text("file")));
        }
        Path file = Files.createTempFile("scenario-", ".yaml");
        try {
            Files.writeString(file, arguments.text("text"));
            return use.of(file);
        } finally {
            Files.delete(file);
        }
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
        words.add(file.toString());
        return words;
    }

    private String quick(List<String> words, Consumer<String> say) throws IOException, InterruptedException {
        Output output = program.run(words, QUICK_SECONDS, say);
        if (output.exitCode() != 0) {
            throw new ToolException(cut(output.notes() + output.results()).strip());
        }
        return output.results().isBlank() ? "no problems" : cut(output.results());
    }

    private String run(Path file, ToolArguments arguments, Consumer<String> say)
            throws IOException, InterruptedException {
        List<String> words = command("run", file, arguments);
        words.add(1, "--out=" + results);
        Output output = program.run(words, arguments.number("minutes", 10) * 60, say);
        if (output.results().isBlank()) {
            throw new ToolException(cut(output.notes()).strip());
        }
        return cut(output.results());
    }

    private static String cut(String text) {
        return text.length() <= ANSWER_BYTES_MAX ? text : text.substring(0, ANSWER_BYTES_MAX) + "\n... (cut)";
    }

    private String read(ToolArguments arguments) throws IOException {
        Path run = inResults(results.resolve(arguments.text("run")));
        if (!arguments.has("file")) {
            try (Stream<Path> files = Files.walk(run)) {
                return String.join(
                        "\n",
                        files.filter(Files::isRegularFile)
                                .map(each -> run.relativize(each) + "  "
                                        + each.toFile().length() + " bytes")
                                .sorted()
                                .toList());
            }
        }
        Path file = inResults(run.resolve(arguments.text("file")));
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "r")) {
            long offset = arguments.number("offset", 0);
            open.seek(offset);
            byte[] part = new byte[(int) Math.max(0, Math.min(ANSWER_BYTES_MAX, open.length() - offset))];
            open.readFully(part);
            int length = offset + part.length < open.length() ? wholeCharacters(part, open.read()) : part.length;
            long next = offset + length;
            return new String(part, 0, length, StandardCharsets.UTF_8)
                    + (next < open.length() ? "\n... (go on with offset " + next + " of " + open.length() + ")" : "");
        }
    }

    /** The length of a part without the beginning of a character of UTF-8, up to three bytes, that the next byte belongs to. */
    private static int wholeCharacters(byte[] part, int next) {
        int length = part.length;
        for (int octet = next; (octet & 0xc0) == 0x80 && length > part.length - 3; octet = part[length]) {
            length--;
        }
        return length;
    }

    /** An agent that may read results is not to read everything else through them. */
    private Path inResults(Path path) throws IOException {
        if (!Files.exists(path)) {
            throw new ToolException(
                    path + ": there is no such file; result_read without \"file\" names those of a run");
        }
        Path real = path.toRealPath();
        if (!real.startsWith(results.toRealPath())) {
            throw new ToolException(path + " is no result: those are in " + results);
        }
        return real;
    }
}
