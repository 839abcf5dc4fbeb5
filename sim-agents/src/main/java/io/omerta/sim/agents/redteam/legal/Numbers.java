package io.omerta.sim.agents.redteam.legal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.omerta.sim.agents.llm.NumberPattern;
import io.omerta.sim.schema.Quantities;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of a range, which a model writes as strings.
 *
 * @param min in base units, such as nanoseconds
 * @param units the finest first, whose last decimal is one base unit
 * @param word a further legal value, such as "forever"; or ""
 */
public record Numbers(long min, long max, List<Unit> units, boolean excludesZero, String word) implements Values {
    /**
     * @param suffix such as " min"; "" for a plain number
     * @param size in base units, a multiple of ten to the power of the decimals
     */
    public record Unit(String suffix, long size, int decimals) {}

    public static final List<Unit> WHOLE = List.of(new Unit("", 1, 0));
    public static final List<Unit> MILLIONTHS = List.of(new Unit("", 1_000_000, 6));
    public static final List<Unit> MICRO_CREDITS = List.of(new Unit(" cr", 1_000_000, 6));

    public Numbers(long min, long max, List<Unit> units) {
        this(min, max, units, false, "");
    }

    /** Those within further bounds. */
    public Numbers within(long least, long most) {
        return new Numbers(Math.max(min, least), Math.min(max, most), units, excludesZero, word);
    }

    public Numbers withoutZero() {
        return new Numbers(min, max, units, true, word);
    }

    public Numbers or(String other) {
        return new Numbers(min, max, units, excludesZero, other);
    }

    private String pattern() {
        List<String> alternatives = new ArrayList<>(word.isEmpty() ? List.of() : List.of(word));
        for (Unit unit : units) {
            long step = unit.size() / BigDecimal.TEN.pow(unit.decimals()).longValueExact();
            long low = Math.floorDiv(min, step) + (min % step == 0 ? 0 : 1);
            long high = Math.floorDiv(max, step);
            long[][] ranges = excludesZero
                    ? new long[][] {{low, Math.min(high, -1)}, {Math.max(low, 1), high}}
                    : new long[][] {{low, high}};
            for (long[] range : ranges) {
                if (range[0] <= range[1]) {
                    alternatives.add(NumberPattern.between(range[0], range[1], unit.decimals()) + unit.suffix());
                }
            }
        }
        return NumberPattern.either(alternatives);
    }

    @Override
    public ObjectNode schema() {
        return Schemas.matching(pattern());
    }

    @Override
    public String words() {
        return min > max
                ? word
                : written(min).asText() + " to " + written(max).asText() + (excludesZero ? " but not 0" : "")
                        + (word.isEmpty() ? "" : ", or " + word);
    }

    /** Whether a plan writes them as JSON numbers. */
    boolean isPlain() {
        return units.get(0).suffix().isEmpty();
    }

    @Override
    public @Nullable JsonNode read(JsonNode answer) {
        if (!word.isEmpty() && answer.asText().equalsIgnoreCase(word)) {
            return TextNode.valueOf(word);
        }
        BigDecimal value = exact(answer);
        if (value == null || value.stripTrailingZeros().scale() > 0) {
            return null;
        }
        long nearest = clamped(value);
        return min <= max && value.compareTo(BigDecimal.valueOf(nearest)) == 0 ? written(nearest) : null;
    }

    /** The base units of a number in any unit of its kind; null if it is none. */
    public @Nullable BigDecimal exact(JsonNode given) {
        String text = given.isNumber() && Double.isFinite(given.asDouble())
                ? given.decimalValue().toPlainString()
                : given.asText();
        int space = text.indexOf(' ');
        String digits = space < 0 ? text : text.substring(0, space);
        for (Unit unit : units) {
            if (digits.matches("-?[0-9]{1,30}([.][0-9]{1,30})?") && text.equals(digits + unit.suffix())) {
                return new BigDecimal(digits).multiply(BigDecimal.valueOf(unit.size()));
            }
        }
        Unit finest = units.get(0);
        Quantities both = isPlain() ? null : Quantities.of(List.of(text, "1" + finest.suffix()));
        return both == null
                ? null
                : BigDecimal.valueOf(
                        Math.round(both.values().get(0) / both.values().get(1) * finest.size()));
    }

    private long clamped(BigDecimal value) {
        long number = value.max(BigDecimal.valueOf(min))
                .min(BigDecimal.valueOf(max))
                .setScale(0, RoundingMode.HALF_UP)
                .longValueExact();
        return number != 0 || !excludesZero ? number : max > 0 ? 1 : -1;
    }

    @Override
    public boolean understands(JsonNode given) {
        return exact(given) != null || read(given) != null || given.asText().equals("forever");
    }

    @Override
    public JsonNode nearest(JsonNode given) {
        if (read(given) != null) {
            return isPlain() ? Objects.requireNonNull(read(given)) : given;
        }
        if (min > max) {
            return TextNode.valueOf(word);
        }
        BigDecimal value = exact(given);
        return written(
                value != null ? clamped(value) : given.asText().equals("forever") ? max : clamped(BigDecimal.ZERO));
    }

    private JsonNode written(long value) {
        Unit unit = units.stream()
                .filter(each ->
                        value % each.size() == 0 && (value != 0 || each.suffix().equals(" s")))
                .max(Comparator.comparingLong(Unit::size))
                .orElse(units.get(0));
        BigDecimal number = BigDecimal.valueOf(value).divide(BigDecimal.valueOf(unit.size()));
        if (isPlain()) {
            return number.scale() <= 0 ? LongNode.valueOf(number.longValueExact()) : DecimalNode.valueOf(number);
        }
        return TextNode.valueOf(number.toPlainString() + unit.suffix());
    }

    @Override
    public boolean isEmpty() {
        return min > max && word.isEmpty();
    }

    @Override
    public @Nullable JsonNode fixed() {
        if (min > max) {
            return word.isEmpty() ? null : TextNode.valueOf(word);
        }
        return min == max && word.isEmpty() ? written(min) : null;
    }
}
