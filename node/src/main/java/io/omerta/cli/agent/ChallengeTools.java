package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.terminal.CliExit;
import io.omerta.reports.WholeFile;
import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.sim.agents.llm.CommonDialect;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.PeerText;
import io.omerta.sim.agents.redteam.Proposal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Offers the challenges of {@code omerta redteam} to an outside agent. Its plans act on simulated nodes only. */
final class ChallengeTools {
    static final String PLAN =
            "A list of moves, as challenge_describe explains them. An illegal move is repaired or left out, and the answer says how; one that cannot be read is refused. A list inside a string is run as it is, or refused.";

    /** The fields of a move depend on the challenge, which is an argument here. */
    private static final JsonNode ANY_MOVES = Json.tree(Map.of(
            "type",
            "array",
            "items",
            Map.of(
                    "type",
                    "object",
                    "properties",
                    Map.of("type", Map.of("type", "string")),
                    "additionalProperties",
                    true)));

    private static final int SECONDS_MAX = 600;
    private static final Pattern PRACTICE_SETTING = Pattern.compile(
            "(seed|duration|economy\\.days|network\\.nodes|workload\\.(?!(type|files?|command|directory|env\\w*|changes|liars|faulty)\\b)\\w+(\\.\\w+)*)=[\\w .-]+");

    private final ScenarioTools.Program program;
    private final Path results;

    /** Attempts extend one file, so they take turns. */
    private final Semaphore turn = new Semaphore(1, true);

    ChallengeTools(ScenarioTools.Program program, Path results) {
        this.program = program;
        this.results = results.toAbsolutePath().normalize();
    }

    List<AgentTool> tools() {
        return List.of(
                new AgentTool(
                        "challenge_list",
                        "Lists challenges: simulated networks in which you try to break a guarantee of the payment protocol. Any scenario with properties, and any economy, can be attacked too.",
                        true,
                        new ToolInput(),
                        (arguments, say) -> redteam(List.of(), say)),
                new AgentTool(
                        "challenge_describe",
                        "The protocol's rules, and the world, goal and moves of a challenge or scenario.",
                        true,
                        input().optionalFlag("schema", "Gives the JSON Schema of a plan instead."),
                        (arguments, say) -> redteam(
                                words(arguments, arguments.flag("schema") ? "--plan-schema" : "--describe"), say)),
                new AgentTool(
                        "challenge_attempt",
                        "Runs a plan in a fresh simulation, and returns the result: for a challenge the score and each move's outcomes with their times, for a scenario its states and messages. A win is minimised and saved as a scenario.",
                        false,
                        input().listOrText("plan", ANY_MOVES, PLAN)
                                .optionalTexts(
                                        "flaws", "Defences to remove from a challenge, for practice; by default none.")
                                .optionalText("notes", "Your idea, for the report."),
                        this::attempt));
    }

    private static ToolInput input() {
        return new ToolInput()
                .text(
                        "challenge",
                        "A name from challenge_list, or a challenge or scenario file that is built in or in a folder that your owner has opened to you.")
                .optionalTexts("set", "Values to change in a scenario, for practice, such as network.nodes=5.")
                .optionalText("variant", "The variant of a scenario.");
    }

    private static List<String> words(ToolArguments arguments, String... options) {
        List<String> words = new ArrayList<>(List.of(challenge(arguments)));
        words.addAll(List.of(options));
        for (String change : arguments.texts("set")) {
            if (!PRACTICE_SETTING.matcher(change).matches()) {
                throw new ToolException(
                        "set takes a word or number for seed, duration, economy.days, network.nodes or a parameter of the workload; only the owner changes properties, means, files and commands");
            }
            words.add("--set=" + change);
        }
        if (arguments.has("variant")) {
            words.add("--variant=" + arguments.text("variant"));
        }
        return words;
    }

    /** The command line would take these for an option or an argument file. */
    private static String challenge(ToolArguments arguments) {
        String name = arguments.text("challenge");
        if (name.startsWith("-") || name.startsWith("@")) {
            throw new ToolException("a challenge does not begin with '-' or '@'; see challenge_list");
        }
        return name;
    }

    private String attempt(ToolArguments arguments, Consumer<String> say) throws IOException, InterruptedException {
        List<String> words = words(
                arguments,
                "--out=" + results,
                "--prompt-version=" + CommonDialect.PROMPT_VERSION,
                "--notes=" + PeerText.plain(arguments.text("notes"), Proposal.NOTES_MAX));
        arguments.texts("flaws").forEach(flaw -> words.add("--flaw=" + flaw));
        // The file stays for the command in the report. An oversized plan is cut, but stays oversized and is counted.
        String text = arguments.json("plan");
        byte[] plan = text.substring(0, Math.min(text.length(), Proposal.TEXT_MAX + 1))
                .getBytes(StandardCharsets.UTF_8);
        Path file = Files.createDirectories(results.resolve("plans-of-agents"))
                .resolve(TextFile.sha256(plan).substring(0, 16) + ".json");
        WholeFile.write(file, stream -> stream.write(plan));
        words.add("--plan=" + file);
        if (arguments.isList("plan")) {
            words.add("--repair");
        }
        return redteam(words, say)
                + (arguments.texts("set").isEmpty()
                        ? ""
                        : "This was practice, with " + String.join(", ", arguments.texts("set")) + ".\n");
    }

    private String redteam(List<String> words, Consumer<String> say) throws IOException, InterruptedException {
        turn.acquire();
        try {
            ScenarioTools.Output output = program.run(
                    Stream.concat(Stream.of("redteam"), words.stream()).toList(), SECONDS_MAX, say);
            if (output.tookTooLong() || output.exitCode() > CliExit.INCONCLUSIVE.code()) {
                throw new ToolException(output.results()
                        + (output.tookTooLong()
                                ? "stopped after " + SECONDS_MAX + " s; try fewer moves"
                                : output.notes().strip()));
            }
            return output.results().isBlank() ? output.notes() : output.results();
        } finally {
            turn.release();
        }
    }
}
