package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.scenarios.hunt.PlanMoves;
import io.omerta.scenarios.hunt.PlanTrials;
import io.omerta.scenarios.hunt.ScenarioMoves;
import io.omerta.scenarios.load.Adversary;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.load.ShippedFiles;
import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.sim.agents.llm.ChatTool;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.LetterCase;
import io.omerta.sim.agents.llm.PeerText;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.PlanLanguage;
import io.omerta.sim.agents.redteam.PlanTool;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.agents.redteam.legal.LegalMoves;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the attacker of a scenario reads and writes. Cassettes hash this text: do not reword it without adding a prompt version. */
record ScenarioLanguage(Scenario scenario, PlanTrials trials) implements PlanLanguage {

    private static final int SOURCE_MAX = 60_000;
    private static final int NODES_MAX = 50;
    private static final int LISTED_MAX = 20;

    /** A program's other files may hold data or secrets. */
    private static final Pattern SOURCE = Pattern.compile(".*\\.(omt|java|kt|scala|py|go|rs|js|mjs|ts|rb|c|cc|cpp|h)");

    @Override
    public String briefing() {
        String own = Adversary.of(scenario).briefing();
        return briefingWithoutSource() + "\n\n"
                + (own == null ? source() : own.replace("\r\n", "\n").strip());
    }

    /** Names no file, title or setting of the workload. */
    String briefingWithoutSource() {
        PlanMoves moves = trials.moves();
        Long duration = scenario.durationNanos();
        StringJoiner text = new StringJoiner("\n")
                .add(
                        "You test a distributed protocol for its developers, as the attacker in a simulation. All nodes are simulated.")
                .add(Attacker.of(scenario).vocabulary().rules()
                        + "You win if your plan violates one of these properties, and all hold without it:");
        trials.properties().forEach((id, statement) -> text.add("- " + id + ": " + statement));
        List<String> nodes = moves.nodes();
        text.add("\nNodes: " + String.join(", ", nodes.subList(0, Math.min(NODES_MAX, nodes.size())))
                        + (nodes.size() > NODES_MAX ? ", ..., " + nodes.get(nodes.size() - 1) : ""))
                .add("The run ends "
                        + (duration == null ? "when no events remain." : "at " + VirtualTime.format(duration) + "."))
                .add("Faults that you may add: " + moves.faults())
                .add("Nodes that may lie: " + moves.liars());
        List<String> messages = trials.messages();
        if (!messages.isEmpty()) {
            text.add("Messages: " + String.join(", ", messages));
        }
        text.add("\nA plan is a JSON list of up to " + PlanMoves.MOVES_MAX
                + " moves. Each attempt starts again at 0 s. With the same seed (default " + scenario.seed()
                + ") and lies, the run repeats exactly until your first fault, so aim faults at the steps that you saw. The empty plan [] shows the undisturbed run. A move is an object with a \"type\" and these fields. Write times with units, such as \"1244.5 ms\" or \"2 s\", nodes as [\""
                + nodes.get(0) + "\"], and groups as [[\"" + nodes.get(0) + "\"], \"others\"].");
        List<Key<?>> explained = new ArrayList<>();
        for (PlanMoves.Kind kind : moves.kinds()) {
            text.add(kind.name() + " (" + kind.keys().stream().map(Key::name).collect(Collectors.joining(", ")) + "): "
                    + kind.meaning());
            kind.keys().stream()
                    .filter(key -> !explained.contains(key) && !key.name().equals("nodes"))
                    .forEach(key -> text.add(line(key)));
            explained.addAll(kind.keys());
        }
        return text.toString();
    }

    private static String line(Key<?> key) {
        return "  " + key.name() + (key.isRequired() ? "" : " (default: " + key.defaultText() + ")") + ": "
                + key.prose()
                + (key.type() instanceof ChoiceSchema<?> choice
                        ? " One of " + String.join(", ", choice.options().keySet()) + "."
                        : "");
    }

    private String source() {
        ScenarioDraft draft = ScenarioDraft.of(scenario);
        for (String key : List.of(
                "workload.file", "workload.files", "workload.command", "workload.directory", "workload.changes")) {
            draft = draft.has(key) ? draft.without(key) : draft;
        }
        StringBuilder text = new StringBuilder("Workload: " + draft.yaml("workload"));
        if (draft.length("faults") > 0) {
            text.append("\nThe scenario's own faults: ").append(draft.yaml("faults"));
        }
        for (Scenario.InputFile file : ShippedFiles.others(scenario)) {
            Path path = scenario.folder().path().resolve(file.path());
            if (SOURCE.matcher(file.path()).matches() && text.length() <= SOURCE_MAX) {
                text.append("\n\n--- ")
                        .append(path.getFileName())
                        .append(" ---\n")
                        .append(content(path));
            }
        }
        return text.length() <= SOURCE_MAX
                ? text.toString()
                : text.substring(0, SOURCE_MAX) + "\n(The rest of the source is omitted.)";
    }

    private String content(Path path) {
        try {
            byte[] bytes =
                    scenario.folder().content(path, () -> TextFile.bytes(path, "source file", TextFile.LONGEST_YAML));
            return TextFile.decode(path, bytes).text().replace("\r\n", "\n").strip();
        } catch (TextFile.Unreadable notText) {
            return "(This file cannot be read as text.)";
        }
    }

    @Override
    public ChatTool tool(boolean limitsLengths) {
        Map<String, List<Key<?>>> moves = new LinkedHashMap<>();
        trials.moves().kinds().forEach(kind -> moves.put(kind.name(), kind.keys()));
        Function<Key<?>, SchemaNode<?>> types = key -> switch (key.name()) {
            case "nodes" -> nodes(List.of());
            case "groups" -> new ListSchema<>("groups", nodes(List.of("others")), 0, LISTED_MAX);
            default -> key.type();
        };
        return new PlanTool(limitsLengths, types, ScenarioLanguage::pattern, list -> LISTED_MAX)
                .of(moves, true, LISTED_MAX);
    }

    private SchemaNode<?> nodes(List<String> words) {
        List<String> nodes = trials.moves().nodes();
        SchemaNode<String> node = nodes.size() > LISTED_MAX
                ? Field.NAME
                : Field.oneOf(Stream.concat(nodes.stream(), words.stream()).toList());
        return new ListSchema<>("nodes", node, 0, LISTED_MAX);
    }

    private static String pattern(SchemaNode<?> schema) {
        return schema instanceof QuantitySchema time && time.dimension() == Dimension.DURATION
                ? "(" + (time.forever() ? "forever|" : "") + (time.min() < 0 ? "-?" : "")
                        + "[0-9]{1,9}([.][0-9]{1,6})? (ms|s|min|h))"
                : "";
    }

    @Override
    public Optional<LegalMoves> legalMoves() {
        return Optional.of(new ScenarioMoves(trials.moves(), trials.messages()));
    }

    @Override
    public Proposal read(JsonNode plan, String notes) {
        if (!plan.isArray() || plan.size() > PlanMoves.MOVES_MAX) {
            return Proposal.malformed("a plan is a JSON list of up to " + PlanMoves.MOVES_MAX + " moves", notes);
        }
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(plan.toString())) {
            return Proposal.malformed("the plan has text that is not Unicode", notes);
        }
        List<JsonNode> entries = new ArrayList<>();
        for (JsonNode move : plan) {
            if (!move.path(PlanMoves.TYPE).isTextual() || !isShallow(move, 8)) {
                return Proposal.malformed(
                        "move " + (entries.size() + 1) + " must be an object with a \"type\" and that type's fields",
                        notes);
            }
            entries.add(normalised(move));
        }
        return Proposal.ofEntries(entries, notes);
    }

    private static boolean isShallow(JsonNode value, int levels) {
        for (JsonNode inner : value) {
            if (levels == 0 || !isShallow(inner, levels - 1)) {
                return false;
            }
        }
        return true;
    }

    /** Undoes what the tool's schema forces on a model: null for an absent field, and a list around the word others. */
    private JsonNode normalised(JsonNode move) {
        List<String> types =
                trials.moves().kinds().stream().map(PlanMoves.Kind::name).toList();
        ObjectNode plain = Json.object()
                .put(PlanMoves.TYPE, LetterCase.match(move.path(PlanMoves.TYPE).asText(), types));
        move.properties().stream()
                .filter(field -> !field.getValue().isNull())
                .forEach(field -> plain.putIfAbsent(field.getKey(), field.getValue()));
        if (plain.path("groups") instanceof ArrayNode groups) {
            for (int i = 0; i < groups.size(); i++) {
                if (groups.get(i).size() == 1 && groups.get(i).path(0).asText().equals("others")) {
                    groups.set(i, "others");
                }
            }
        }
        return PlanMoves.canonical(plain);
    }

    @Override
    public String feedback(Attempt attempt) {
        StringJoiner text = new StringJoiner("\n")
                .add("Attempt " + attempt.number() + ": " + attempt.status().word() + ": " + attempt.reason()
                        + attempt.proposal().repairsText());
        List<JsonNode> plan = attempt.proposal().entries();
        for (int i = 0; i < plan.size(); i++) {
            PlanResult.MoveOutcome outcome = attempt.result().moves().get(i);
            text.add("  " + PeerText.plain(PlanMoves.canonical(plan.get(i)).toString(), 600)
                    + (outcome.status() == PlanResult.Status.REFUSED ? " -> refused: " + outcome.reason() : ""));
        }
        Attempt.Observed observed = attempt.observed();
        return (observed == null ? text : text.add(observed.transcript()))
                .toString()
                .strip();
    }
}
