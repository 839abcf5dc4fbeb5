package io.omerta.sim.network.plan;

import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.RemovedNames;
import io.omerta.sim.schema.text.NearestMatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** All that an attacker supplies: moves in the order of time. */
public record Plan(List<Move> moves) {
    /** No challenge allows more. */
    public static final int MOVES_MAX = 200;

    private static final int TEXT_MAX = 40;

    /** Data that is not a plan. The message says where and why. */
    public static final class Malformed extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        Malformed(String message) {
            super(message);
        }
    }

    public Plan {
        moves = List.copyOf(moves);
    }

    /**
     * Reads a list of maps, as a JSON parser gives it. Only the form is checked; see {@link Challenge#refusals}.
     *
     * @throws Malformed if it is no list of known moves with known fields and readable numbers
     */
    public static Plan fromData(@Nullable Object data) {
        if (!(data instanceof List<?> items)) {
            throw new Malformed("a plan must be a list of moves, such as [{\"type\": \"wait\", \"at\": \"1 h\"}]");
        }
        if (items.size() > MOVES_MAX) {
            throw new Malformed("a plan has at most " + MOVES_MAX + " moves; this has " + items.size());
        }
        Map<String, MoveKind> kinds = new LinkedHashMap<>();
        List.of(MoveKind.values()).forEach(kind -> kinds.put(kind.word(), kind));
        List<Move> moves = new ArrayList<>();
        items.forEach(item -> moves.add(move(item, kinds, "move " + (moves.size() + 1))));
        return new Plan(moves);
    }

    private static Move move(@Nullable Object item, Map<String, MoveKind> kinds, String place) {
        if (!(item instanceof Map<?, ?> given) || !(given.get(Move.TYPE) instanceof String type)) {
            throw new Malformed(place + " must be an object with a \"type\": " + String.join(", ", kinds.keySet()));
        }
        MoveKind kind = kinds.get(type);
        if (kind == null) {
            throw new Malformed(place + " has the unknown type " + shown(type) + "; "
                    + RemovedNames.value("moves.type", type)
                            .map(RemovedNames.Row::hint)
                            .orElseGet(() -> NearestMatch.hint(type, kinds.keySet())));
        }
        List<String> names = kind.fields().stream().map(Field::name).toList();
        Map<String, Object> values = new TreeMap<>();
        given.forEach((key, value) -> {
            String name = String.valueOf(key);
            if (value == null || name.equals(Move.TYPE)) {
                return;
            }
            if (!names.contains(name)) {
                throw new Malformed(place + " has the unknown field " + shown(name) + "; "
                        + RemovedNames.key(type, "moves." + name)
                                .map(RemovedNames.Row::hint)
                                .orElseGet(() -> NearestMatch.hint(name, names)));
            }
            values.put(name, value(kind.field(name), value, place));
        });
        return new Move(kind, values);
    }

    private static Object value(Field field, Object value, String place) {
        boolean isAmount = field.type() == Field.Type.AMOUNT;
        if (field.schema() instanceof QuantitySchema) {
            String text = value.toString().strip();
            Long number = text.length() > TEXT_MAX ? null : Units.read(text, isAmount);
            if (number == null) {
                throw new Malformed(place + ": \"" + field.name() + "\" must be "
                        + (isAmount ? "an amount such as \"1.5 cr\"" : "a duration such as \"90 min\" (s, min, h or d)")
                        + "; this is " + shown(value));
            }
            return number;
        }
        if (field.schema() instanceof IntegerSchema) {
            if (!value.toString().strip().matches("[0-9]{1,18}")) {
                throw new Malformed(
                        place + ": \"" + field.name() + "\" must be a whole number; this is " + shown(value));
            }
            return Long.parseLong(value.toString().strip());
        }
        if (value instanceof List<?> names) {
            return names.stream().map(String::valueOf).toList();
        }
        return value instanceof Boolean ? value : value.toString();
    }

    /** An attacker's text, short and on one line. */
    static String shown(Object value) {
        String text = value.toString();
        return "\"" + (text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "..." : text).replaceAll("\\p{C}", "?")
                + "\"";
    }

    /** The same with {@code grace} stated in every rent move. */
    public Plan withGraceStated() {
        return new Plan(moves.stream()
                .map(move -> move.kind() == MoveKind.RENT ? move.with("grace", move.flag("grace")) : move)
                .toList());
    }

    public List<Map<String, Object>> toData() {
        return moves.stream().map(Move::toData).toList();
    }
}
