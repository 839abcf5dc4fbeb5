package io.omerta.scenarios.hunt;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.load.ScenarioParts;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.NetworkModel;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.scenarios.workload.PlanVocabulary;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.PeerText;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.FaultKinds;
import io.omerta.sim.network.fault.NodeList;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.TextSchema;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The moves of a plan against a scenario. Each is a JSON object that becomes one entry of a list, so it can change nothing else. */
public final class PlanMoves {
    public static final int MOVES_MAX = 64;
    public static final String TYPE = "type";

    private static final String NODES = "nodes";
    private static final Pattern PROBLEM = Pattern.compile("error: (.*)(?:\n.*\n *\\| *\\^+ (.*))?");
    private static final Key<Long> FROM =
            Key.withDefault("from", QuantitySchema.durationAtLeast(0), "0 s", "The time of the first step.");
    private static final Key<List<String>> SHOWN =
            Key.withDefault(NODES, NodeList.of(0, 100), "[]", "Whose steps; empty means all.");
    private static final ObjectSchema<Window> WINDOW =
            ObjectSchema.of("show", List.of(FROM, SHOWN), fields -> new Window(fields.get(FROM), fields.get(SHOWN)));

    /** Who understands a move. */
    enum Place {
        FAULT,
        WORKLOAD,
        SEED,
        SHOW
    }

    /** A type of move, with the keys that an attacker is told about. */
    public record Kind(String name, String meaning, List<Key<?>> keys) {}

    /** The steps that an attacker wants to see; no nodes means all. */
    public record Window(long fromNanos, List<String> nodes) {}

    /**
     * What a plan has used of the attacker's means.
     *
     * @param faults a kind for each fault
     * @param places of the moves of which a plan has one at most
     */
    record Spent(List<String> faults, Set<String> liars, Set<Place> places) {}

    private final ScenarioDraft base;
    private final ScenarioParts parts;
    private final Means means;
    private final FaultLimits limits;
    private final PlanVocabulary vocabulary;
    private final Map<String, Key<?>> actors = new LinkedHashMap<>();
    private final List<String> nodes;
    private final Map<String, Kind> kinds = new LinkedHashMap<>();
    private final Map<String, Place> places = new LinkedHashMap<>();

    PlanMoves(Scenario scenario, ScenarioDraft base, Means means) {
        this.base = base;
        this.parts = new ScenarioParts(scenario);
        this.means = means;
        this.limits = new FaultLimits(scenario, means.faults());
        NetworkModel.Nodes all = scenario.mesh().network().nodes();
        this.nodes = IntStream.range(0, all.count()).mapToObj(all::id).toList();
        parts.faults().values().stream()
                .filter(kind -> limits.allowsType(kind.name()))
                .forEach(kind -> add(
                        Place.FAULT,
                        kind.name(),
                        kind.prose(),
                        kind.schema().keys().stream()
                                .filter(key -> limits.allowsKey(kind.name(), key.name()))
                                .toList()));
        this.vocabulary = Attacker.of(scenario).vocabulary();
        for (PlanVocabulary.MoveType type : means.mayLie() ? vocabulary.types() : List.<PlanVocabulary.MoveType>of()) {
            add(Place.WORKLOAD, type.name(), type.meaning(), type.keys());
            actors.put(
                    type.name(),
                    type.keys().stream()
                            .filter(key -> key.name().equals(type.actor()))
                            .findFirst()
                            .orElseThrow(() -> new InvalidInputException(
                                    "the workload's move " + type.name() + " lacks its key " + type.actor())));
        }
        if (kinds.isEmpty()) {
            throw new InvalidInputException(
                    scenario.name()
                            + ": the attacker can do nothing; allow a kind in adversary.faults, or a node in adversary.controls");
        }
        add(
                Place.SEED,
                "seed",
                "Draws other delays, timeouts and roles.",
                List.of(Key.required(
                        "value", new IntegerSchema(Long.MIN_VALUE, Long.MAX_VALUE), "The seed of the run.")));
        add(Place.SHOW, "show", "Chooses the steps that the answer lists. It does not change the run.", WINDOW.keys());
    }

    private void add(Place place, String name, String meaning, List<Key<?>> keys) {
        kinds.put(name, new Kind(name, meaning, keys));
        places.put(name, place);
    }

    public List<Kind> kinds() {
        return List.copyOf(kinds.values());
    }

    public List<String> nodes() {
        return nodes;
    }

    /** The allowed faults in words. */
    public String faults() {
        return limits.toString();
    }

    /** The nodes that may lie in words. */
    public String liars() {
        List<String> controls = means.controls();
        return controls == null ? "any one node" : controls.isEmpty() ? "none" : String.join(", ", controls);
    }

    /** Allowed kinds of fault that the fuzzer cannot draw. */
    public List<String> unfuzzed() {
        return limits.unfuzzed();
    }

    /** For each move why it is invalid or beyond the attacker's means, or "". */
    public List<String> refusals(List<JsonNode> plan) {
        List<String> refusals = beyondMeans(plan);
        if (refusals.stream().allMatch(String::isEmpty) && apply(plan).load() != null) {
            return refusals;
        }
        // Only the whole scenario shows unknown names, and moves that exclude each other.
        List<JsonNode> valid = new ArrayList<>();
        for (int i = 0; i < plan.size(); i++) {
            if (refusals.get(i).isEmpty()) {
                valid.add(plan.get(i));
                try {
                    apply(valid).loadAs("plan");
                } catch (InvalidInputException invalid) {
                    valid.remove(valid.size() - 1);
                    refusals.set(i, firstProblem(invalid));
                }
            }
        }
        return refusals;
    }

    List<String> beyondMeans(List<JsonNode> plan) {
        List<String> refusals = new ArrayList<>();
        Spent spent = spent(List.of());
        for (JsonNode move : plan) {
            try {
                refusals.add(refusal(move, spent));
            } catch (InvalidInputException invalid) {
                refusals.add(firstProblem(invalid));
            } catch (IllegalArgumentException impossible) {
                refusals.add(String.valueOf(impossible.getMessage()));
            }
        }
        return refusals;
    }

    /** Of an allowed plan. */
    Spent spent(List<JsonNode> plan) {
        Spent spent = new Spent(new ArrayList<>(), new TreeSet<>(), EnumSet.noneOf(Place.class));
        plan.forEach(move -> refusal(move, spent));
        return spent;
    }

    FaultLimits limits() {
        return limits;
    }

    /** The nodes that may lie; null for any one. */
    @Nullable
    List<String> controls() {
        return means.controls();
    }

    /** The key that names the lying nodes in a move of the workload. */
    String actor(String type) {
        return Objects.requireNonNull(actors.get(type)).name();
    }

    Place place(String type) {
        return Objects.requireNonNull(places.get(type));
    }

    private String refusal(JsonNode move, Spent spent) {
        String type = move.path(TYPE).asText();
        Kind kind = kinds.get(type);
        if (kind == null) {
            return "the type \"" + PeerText.plain(type, 40) + "\" is not allowed; allowed: "
                    + String.join(", ", kinds.keySet());
        }
        Place place = place(move);
        if (place == Place.FAULT) {
            return limits.refusal(
                    type,
                    fault(move),
                    kind.keys().stream().anyMatch(key -> key.name().equals(NODES)),
                    spent.faults());
        }
        parts.read(ObjectSchema.of(type, kind.keys(), fields -> fields), "move", without(move, TYPE));
        if (place == Place.SEED || place == Place.SHOW) {
            return !spent.places().add(place)
                    ? "a plan has one " + type + " at most"
                    : window(List.of(move)).stream()
                            .flatMap(window -> window.nodes().stream())
                            .filter(node -> !nodes.contains(node))
                            .findFirst()
                            .map(node -> "unknown node \"" + node + "\"")
                            .orElse("");
        }
        List<String> named = actors(move);
        List<String> controls = means.controls();
        if (controls != null) {
            return controls.containsAll(named) ? "" : "you control only " + liars();
        }
        spent.liars().addAll(named);
        return spent.liars().size() == 1 ? "" : "you control one node, the same in all moves";
    }

    /** Without the quoted line, which may be one of the scenario's. */
    private static String firstProblem(InvalidInputException invalid) {
        String message = String.valueOf(invalid.getMessage());
        Matcher problem = PROBLEM.matcher(message);
        return PeerText.plain(
                problem.find() ? problem.group(1) + (problem.group(2) == null ? "" : "; " + problem.group(2)) : message,
                400);
    }

    private Place place(JsonNode move) {
        return place(move.path(TYPE).asText());
    }

    private Fault fault(JsonNode move) {
        return parts.read(FaultKinds.UNION, "move", move.toString());
    }

    private List<String> actors(JsonNode move) {
        Key<?> key = Objects.requireNonNull(actors.get(move.path(TYPE).asText()));
        JsonNode named = move.path(key.name());
        return key.type() instanceof TextSchema
                ? List.of(named.asText())
                : parts.read(NodeList.of(1, 100), NODES, named.toString());
    }

    private static String without(JsonNode move, String key) {
        return ((ObjectNode) move).deepCopy().without(key).toString();
    }

    /** The {@code show} move of an allowed plan. */
    public Optional<Window> window(List<JsonNode> plan) {
        return plan.stream()
                .filter(move -> place(move) == Place.SHOW)
                .findFirst()
                .map(move -> parts.read(WINDOW, "move", without(move, TYPE)));
    }

    /** When the faults of an allowed plan begin. */
    public LongStream startsNanos(List<JsonNode> plan) {
        return plan.stream()
                .filter(move -> place(move) == Place.FAULT)
                .mapToLong(move -> fault(move).at());
    }

    /** The scenario with an allowed plan. */
    public ScenarioDraft apply(List<JsonNode> plan) {
        ScenarioDraft draft = base;
        List<String> own = new ArrayList<>();
        for (JsonNode move : plan) {
            switch (place(move)) {
                case FAULT -> draft = draft.adding("faults", move.toString());
                case WORKLOAD -> own.add(move.toString());
                case SEED -> draft = draft.with("seed", move.path("value").toString());
                case SHOW -> {}
            }
        }
        return draft.with(vocabulary.changes(own));
    }

    /** The reverse of {@link #apply}, for a run of the fuzzer. */
    List<JsonNode> of(ScenarioDraft draft) {
        List<JsonNode> plan = new ArrayList<>();
        PlanVocabulary.added("faults", base, draft).forEach(move -> plan.add(canonical(read(move))));
        vocabulary.moves(base, draft).forEach(move -> plan.add(canonical(read(move))));
        plan.add(Json.object().put(TYPE, "seed").put("value", Long.parseLong(String.valueOf(draft.value("seed")))));
        return plan;
    }

    /** A move as it reads after being stored: its type, then its other fields by name. */
    public static ObjectNode canonical(JsonNode move) {
        ObjectNode sorted = read(Json.text(move));
        return sorted.deepCopy().retain(TYPE).setAll(sorted);
    }

    private static ObjectNode read(String move) {
        try {
            return (ObjectNode) Json.read(move);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a move must be a JSON object: " + move, e);
        }
    }
}
