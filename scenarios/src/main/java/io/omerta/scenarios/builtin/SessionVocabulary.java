package io.omerta.scenarios.builtin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.scenarios.load.ScenarioParts;
import io.omerta.scenarios.load.schema.DepartureSchema;
import io.omerta.scenarios.workload.PlanVocabulary;
import io.omerta.scenarios.workload.ScenarioChange;
import io.omerta.scenarios.workload.ScenarioValues;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.ProtocolRules;
import io.omerta.sim.network.fault.NodeList;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema;
import io.omerta.sim.schema.text.Resolved;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The moves of a plan against {@code sessions}: departures from the protocol, built-in attacks, and sessions of the attacker's node. */
record SessionVocabulary(RuleSet ruleSet, ScenarioParts parts) implements PlanVocabulary {
    private static final String TYPE = "type";
    private static final String NODES = "nodes";
    private static final String BEHAVE = "behave";
    private static final String LOCK = "lock";
    private static final SchemaNode<String> NODE = TextSchema.free("a node", "node_0");
    private static final Key<List<String>> LIARS = Key.required(NODES, NodeList.of(1, 100), "The nodes that lie.");

    @Override
    public String rules() {
        return ProtocolRules.under(ruleSet);
    }

    @Override
    public List<MoveType> types() {
        List<MoveType> types = new ArrayList<>();
        for (String name : List.of("withhold", "delay", "replay", "flood", "alter")) {
            UnionSchema.Kind<?> kind = Objects.requireNonNull(
                    ScenarioParts.kinds(DepartureSchema.UNION).get(name));
            types.add(new MoveType(
                    name,
                    kind.prose(),
                    Stream.<Key<?>>concat(Stream.of(LIARS), kind.schema().keys().stream())
                            .toList(),
                    NODES));
        }
        Map<String, Behaviour> behaviours = new LinkedHashMap<>();
        Behaviour.OF_ANY_NODE.forEach(each -> behaviours.put(ChoiceSchema.word(each), each));
        types.add(new MoveType(
                BEHAVE,
                "The nodes follow a built-in attack.",
                List.of(LIARS, Key.required("behaviour", new ChoiceSchema<>(behaviours), "The attack.")),
                NODES));
        types.add(new MoveType(
                LOCK,
                "Your node starts a session.",
                List.of(
                        Key.required("at", QuantitySchema.durationAtLeast(0), "When it starts."),
                        Key.required("consumer", NODE, "Your node."),
                        Key.required("provider", NODE, "Any other node."),
                        Key.required("amount", QuantitySchema.moneyAtLeast(1), "The locked amount.")),
                "consumer"));
        return types;
    }

    /** The departures of one node become one agent. */
    @Override
    public List<ScenarioChange> changes(List<String> moves) {
        List<ScenarioChange> changes = new ArrayList<>();
        Map<String, List<String>> departures = new LinkedHashMap<>();
        for (String text : moves) {
            ObjectNode move = read(text);
            switch (move.path(TYPE).asText()) {
                case BEHAVE -> changes.add(ScenarioChange.add(SessionAttacker.FAULTY, without(move, TYPE)));
                case LOCK -> changes.add(ScenarioChange.add(SessionAttacker.LOCKS, without(move, TYPE)));
                default ->
                    parts.read(LIARS.type(), NODES, move.path(NODES).toString())
                            .forEach(node -> departures
                                    .computeIfAbsent(node, any -> new ArrayList<>())
                                    .add(without(move, NODES)));
            }
        }
        int number = 0;
        for (Map.Entry<String, List<String>> liar : departures.entrySet()) {
            changes.add(ScenarioChange.add(
                    SessionAttacker.MEMBERS,
                    "{name: adversary" + (++number == 1 ? "" : "-" + number) + ", nodes: ["
                            + Resolved.quote(liar.getKey())
                            + "], decides: {type: honest, sessions: 0}, may: {answers: []}, turns: {count: 0}, fallback: wait, departures: "
                            + liar.getValue() + "}"));
        }
        return changes;
    }

    @Override
    public List<String> moves(ScenarioValues base, ScenarioValues attacked) {
        List<String> moves = new ArrayList<>();
        PlanVocabulary.added(SessionAttacker.FAULTY, base, attacked)
                .forEach(entry -> moves.add(read(entry).put(TYPE, BEHAVE).toString()));
        PlanVocabulary.added(SessionAttacker.LOCKS, base, attacked)
                .forEach(entry -> moves.add(read(entry).put(TYPE, LOCK).toString()));
        for (String entry : PlanVocabulary.added(SessionAttacker.MEMBERS, base, attacked)) {
            ObjectNode agent = read(entry);
            agent.path("departures")
                    .forEach(lie -> moves.add(
                            ((ObjectNode) lie).set(NODES, agent.path(NODES)).toString()));
        }
        return moves;
    }

    private static String without(ObjectNode move, String key) {
        return move.deepCopy().without(key).toString();
    }

    private static ObjectNode read(String json) {
        try {
            return (ObjectNode) Json.read(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("JSON that was just written can be read", e);
        }
    }
}
