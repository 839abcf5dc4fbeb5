package io.omerta.scenarios.hunt;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.load.ScenarioParts;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.NetworkModel;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.PeerText;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.FaultKinds;
import io.omerta.sim.network.fault.NodeList;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema;
import io.omerta.sim.schema.text.Resolved;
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
import java.util.stream.Stream;

/** The moves of a plan against a scenario. Each is a JSON object that becomes one entry of a list, so it can change nothing else. */
public final class PlanMoves {
    public static final int MOVES_MAX = 64;
    public static final String TYPE = "type";

    private static final String NODES = "nodes";
    private static final Pattern PROBLEM = Pattern.compile("error: (.*)(?:\n.*\n *\\| *\\^+ (.*))?");
    private static final SchemaNode<String> NODE = TextSchema.free("a node", "node_0");
    private static final Key<List<String>> LIARS = Key.required(NODES, NodeList.of(1, 100), "The nodes that lie.");
    private static final Key<Long> FROM =
            Key.withDefault("from", QuantitySchema.durationAtLeast(0), "0 s", "The time of the first step.");
    private static final Key<List<String>> SHOWN =
            Key.withDefault(NODES, NodeList.of(0, 100), "[]", "Whose steps; empty means all.");
    private static final ObjectSchema<Window> WINDOW =
            ObjectSchema.of("show", List.of(FROM, SHOWN), fields -> new Window(fields.get(FROM), fields.get(SHOWN)));

    /** Where a move goes in the scenario. */
    enum Place {
        FAULT("faults"),
        LIAR("workload.liars"),
        DEPARTURE("agents.members"),
        BEHAVIOUR("workload.faulty"),
        LOCK("workload.locks"),
        SEED("seed"),
        SHOW("");

        private final String key;

        Place(String key) {
            this.key = key;
        }
    }

    /** A type of move, with the keys that an attacker is told about. */
    public record Kind(String name, String meaning, List<Key<?>> keys) {}

    /** The steps that an attacker wants to see; no nodes means all. */
    public record Window(long fromNanos, List<String> nodes) {}

    private final ScenarioDraft base;
    private final ScenarioParts parts;
    private final Means means;
    private final FaultLimits limits;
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
        if (means.mayLie() && scenario.mesh().workload() instanceof SessionsSpec sessions) {
            addSessionLies(sessions);
        } else if (means.mayLie()) {
            for (String name : List.of("withhold", "alter", "repeat")) {
                UnionSchema.Kind<?> kind = Objects.requireNonNull(parts.liars().get(name));
                add(Place.LIAR, name, kind.prose(), kind.schema().keys());
            }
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

    private void addSessionLies(SessionsSpec sessions) {
        for (String name : List.of("withhold", "delay", "replay", "flood", "alter", "equivocate")) {
            UnionSchema.Kind<?> kind = Objects.requireNonNull(parts.departures().get(name));
            add(
                    Place.DEPARTURE,
                    name,
                    kind.prose(),
                    Stream.<Key<?>>concat(Stream.of(LIARS), kind.schema().keys().stream())
                            .toList());
        }
        Map<String, Behaviour> behaviours = new LinkedHashMap<>();
        Behaviour.ofVersion(sessions.protocol().version())
                .forEach(each -> behaviours.put(ChoiceSchema.word(each), each));
        add(
                Place.BEHAVIOUR,
                "behave",
                "The nodes follow a built-in attack.",
                List.of(LIARS, Key.required("behaviour", new ChoiceSchema<>(behaviours), "The attack.")));
        add(
                Place.LOCK,
                "lock",
                "Your node starts a session.",
                List.of(
                        Key.required("at", QuantitySchema.durationAtLeast(0), "When it starts."),
                                Key.required("consumer", NODE, "Your node."),
                        Key.required("provider", NODE, "Any other node."),
                                Key.required("amount", QuantitySchema.moneyAtLeast(1), "The locked amount.")));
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
        List<String> faults = new ArrayList<>();
        Set<String> liars = new TreeSet<>();
        Set<Place> used = EnumSet.noneOf(Place.class);
        for (JsonNode move : plan) {
            try {
                refusals.add(refusal(move, faults, liars, used));
            } catch (InvalidInputException invalid) {
                refusals.add(firstProblem(invalid));
            } catch (IllegalArgumentException impossible) {
                refusals.add(String.valueOf(impossible.getMessage()));
            }
        }
        return refusals;
    }

    private String refusal(JsonNode move, List<String> faults, Set<String> liars, Set<Place> used) {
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
                    faults);
        }
        parts.read(ObjectSchema.of(type, kind.keys(), fields -> fields), "move", without(move, TYPE));
        if (place == Place.SEED || place == Place.SHOW) {
            return !used.add(place)
                    ? "a plan has one " + type + " at most"
                    : window(List.of(move)).stream()
                            .flatMap(window -> window.nodes().stream())
                            .filter(node -> !nodes.contains(node))
                            .findFirst()
                            .map(node -> "unknown node \"" + node + "\"")
                            .orElse("");
        }
        List<String> named = place == Place.LOCK ? List.of(move.path("consumer").asText()) : named(move);
        List<String> controls = means.controls();
        if (controls != null) {
            return controls.containsAll(named) ? "" : "you control only " + liars();
        }
        liars.addAll(named);
        return liars.size() == 1 ? "" : "you control one node, the same in all moves";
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
        return Objects.requireNonNull(places.get(move.path(TYPE).asText()));
    }

    private Fault fault(JsonNode move) {
        return parts.read(FaultKinds.UNION, "move", move.toString());
    }

    private List<String> named(JsonNode move) {
        return parts.read(LIARS.type(), NODES, move.path(NODES).toString());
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
        return plan.stream().filter(move -> place(move) == Place.FAULT).mapToLong(move -> fault(move)
                .at());
    }

    /** The scenario with an allowed plan. */
    ScenarioDraft apply(List<JsonNode> plan) {
        ScenarioDraft draft = base;
        Map<String, List<String>> departures = new LinkedHashMap<>();
        for (JsonNode move : plan) {
            Place place = place(move);
            switch (place) {
                case FAULT, LIAR -> draft = draft.adding(place.key, move.toString());
                case BEHAVIOUR, LOCK -> draft = draft.adding(place.key, without(move, TYPE));
                case SEED -> draft = draft.with(place.key, move.path("value").toString());
                case DEPARTURE -> named(move).forEach(node -> departures
                        .computeIfAbsent(node, any -> new ArrayList<>())
                        .add(without(move, NODES)));
                case SHOW -> {}
            }
        }
        int number = 0;
        for (Map.Entry<String, List<String>> liar : departures.entrySet()) {
            draft = draft.adding(
                    Place.DEPARTURE.key,
                    "{name: adversary" + (++number == 1 ? "" : "-" + number) + ", nodes: ["
                            + Resolved.quote(liar.getKey())
                            + "], decides: {type: honest, sessions: 0}, may: {answers: []}, turns: {count: 0}, fallback: wait, departures: "
                            + liar.getValue() + "}");
        }
        return draft;
    }

    /** The reverse of {@link #apply}, for a run of the fuzzer. */
    List<JsonNode> of(ScenarioDraft draft) {
        List<JsonNode> plan = new ArrayList<>(added(draft, Place.FAULT));
        plan.addAll(added(draft, Place.LIAR));
        added(draft, Place.BEHAVIOUR)
                .forEach(entry -> plan.add(Json.object().put(TYPE, "behave").setAll(entry)));
        added(draft, Place.LOCK)
                .forEach(entry -> plan.add(Json.object().put(TYPE, "lock").setAll(entry)));
        added(draft, Place.DEPARTURE).forEach(agent -> agent.path("departures")
                .forEach(lie -> plan.add(((ObjectNode) lie).set(NODES, agent.path(NODES)))));
        plan.add(Json.object().put(TYPE, "seed").put("value", Long.parseLong(String.valueOf(draft.value("seed")))));
        return plan;
    }

    private List<ObjectNode> added(ScenarioDraft draft, Place place) {
        return IntStream.range(base.length(place.key), draft.length(place.key))
                .mapToObj(i -> entry(draft, place.key + "[" + i + "]"))
                .toList();
    }

    static ObjectNode entry(ScenarioDraft draft, String place) {
        return canonical(Json.tree(Objects.requireNonNull(draft.data(place))));
    }

    /** A move as it reads after being stored: its type, then its other fields by name. */
    public static ObjectNode canonical(JsonNode move) {
        try {
            ObjectNode sorted = (ObjectNode) Json.read(Json.text(move));
            return sorted.deepCopy().retain(TYPE).setAll(sorted);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("JSON that was just written can be read", e);
        }
    }
}
