package io.omerta.sim.agents.redteam.legal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.PeerText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A plan as one array, for an outside agent. A schema can bound each field, but cannot relate one move to another. An instance that
 * breaks such a rule is repaired, and each change is named.
 *
 * @param moves legal, unless a move was not understood
 * @param repairs one sentence for each change
 */
public record WholePlan(List<JsonNode> moves, List<String> repairs) {
    private static final int SHOWN_MAX = 80;

    /** The JSON Schema of the array. */
    public static ObjectNode schema(LegalMoves legal) {
        ObjectNode plan = Schemas.type("array")
                .put("minItems", legal.mayBeEmpty() ? 0 : 1)
                .put("maxItems", legal.movesMax());
        ArrayNode types = plan.putObject("items").putArray("anyOf");
        legal.widest().forEach((type, blanks) -> {
            ObjectNode move = types.addObject().put("type", "object").put("additionalProperties", false);
            ArrayNode required = move.putArray("required").add(LegalMoves.TYPE);
            ObjectNode properties = move.putObject("properties").set(LegalMoves.TYPE, Schemas.oneOf(List.of(type)));
            for (Blank blank : blanks) {
                if (!blank.values().isEmpty()) {
                    properties.set(blank.name(), schema(blank));
                }
                if (!blank.isOptional()) {
                    required.add(blank.name());
                }
            }
        });
        return plan;
    }

    static ObjectNode schema(Blank blank) {
        if (!(blank.values() instanceof Numbers numbers)) {
            return blank.values().schema();
        }
        if (!numbers.isPlain()) {
            return numbers.schema().put("description", numbers.words());
        }
        long size = numbers.units().get(0).size();
        return size == 1
                ? Schemas.type("integer").put("minimum", numbers.min()).put("maximum", numbers.max())
                : Schemas.type("number")
                        .put("minimum", (double) numbers.min() / size)
                        .put("maximum", (double) numbers.max() / size);
    }

    /**
     * The most similar legal plan. Nothing is guessed: if a refused move has an unknown type, field or value, or lacks a field, the plan
     * stays as it is, and the referee names what is allowed.
     */
    public static WholePlan repaired(LegalMoves legal, List<JsonNode> given) {
        List<String> refusals = legal.refusals(given);
        List<JsonNode> refused = IntStream.range(0, given.size())
                .filter(index -> !refusals.get(index).isEmpty())
                .mapToObj(given::get)
                .toList();
        if (refused.isEmpty() || !refused.stream().allMatch(isUnderstood(legal.widest()))) {
            return new WholePlan(given, List.of());
        }
        WholePlan plan = new WholePlan(new ArrayList<>(), new ArrayList<>());
        List<Integer> order = IntStream.range(0, given.size())
                .boxed()
                .sorted(Comparator.comparing(given::get, legal.order()))
                .toList();
        if (!order.equals(order.stream().sorted().toList())) {
            plan.repairs.add("the moves were sorted by time");
        }
        order.forEach(index -> plan.add(legal, given.get(index), "move " + (index + 1)));
        return plan;
    }

    private static Predicate<JsonNode> isUnderstood(Map<String, List<Blank>> types) {
        return move -> {
            List<Blank> blanks = types.get(move.path(LegalMoves.TYPE).asText());
            return blanks != null
                    && blanks.stream().allMatch(blank -> isUnderstood(blank, move.path(blank.name())))
                    && move.propertyStream()
                            .map(Map.Entry::getKey)
                            .allMatch(name -> name.equals(LegalMoves.TYPE)
                                    || blanks.stream()
                                            .anyMatch(blank -> blank.name().equals(name)));
        };
    }

    private static boolean isUnderstood(Blank blank, JsonNode value) {
        boolean isLeftOut = value.isMissingNode() || value.isNull();
        return blank.values().isEmpty()
                || (isLeftOut ? blank.isOptional() : blank.values().understands(value));
    }

    private String refusal(LegalMoves legal, JsonNode move) {
        return legal.refusals(Stream.concat(moves.stream(), Stream.of(move)).toList())
                .get(moves.size());
    }

    private void add(LegalMoves legal, JsonNode given, String place) {
        String refusal = refusal(legal, given);
        if (refusal.isEmpty()) {
            moves.add(given);
            return;
        }
        LegalMoves.Next next = legal.after(moves);
        ObjectNode move = next.types().contains(given.path(LegalMoves.TYPE).asText()) ? nearest(next, given) : null;
        if (move == null
                || isGuessed(next, given, move)
                || !refusal(legal, move).isEmpty()) {
            repairs.add(place + " was left out, since " + refusal);
            return;
        }
        moves.add(move);
        List<String> changes = next.blanks(move).stream()
                .map(Blank::name)
                .filter(name ->
                        !move.path(name).toString().equals(given.path(name).toString()))
                .map(name -> name + " is " + shown(move.path(name)) + " instead of " + shown(given.path(name)))
                .toList();
        repairs.add(place + ": " + String.join(", ", changes) + ", since " + refusal);
    }

    /** Whether a name was replaced by one of several, which would be another attack than its author's. */
    private static boolean isGuessed(LegalMoves.Next next, JsonNode given, JsonNode move) {
        return next.blanks(move).stream()
                .anyMatch(blank -> blank.values() instanceof Options options
                        && options.names().size() > 1
                        && given.hasNonNull(blank.name())
                        && options.read(given.path(blank.name())) == null);
    }

    /** The legal move that is most similar to one of a type that can follow. */
    public static ObjectNode nearest(LegalMoves.Next next, JsonNode given) {
        ObjectNode move = Json.object().set(LegalMoves.TYPE, given.get(LegalMoves.TYPE));
        for (List<Blank> open = MoveDialogue.undecided(next, move);
                !open.isEmpty();
                open = MoveDialogue.undecided(next, move)) {
            for (Blank blank : open) {
                boolean isLeftOut = blank.values().isEmpty() || (blank.isOptional() && !given.hasNonNull(blank.name()));
                move.set(
                        blank.name(),
                        isLeftOut ? NullNode.getInstance() : blank.values().nearest(given.path(blank.name())));
            }
        }
        return MoveDialogue.withoutNulls(move);
    }

    private static String shown(JsonNode value) {
        return value.isMissingNode() ? "the default" : PeerText.plain(value.toString(), SHOWN_MAX);
    }
}
