package io.omerta.sim.history;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The keys, arguments and results of operations: what JSON can hold, or any immutable object with {@code equals}. */
public final class Values {
    private static final int DIGITS_MAX = 1_000;
    private static final int EXCERPT_MAX = 60;

    private Values() {}

    /**
     * A copy that equals every other spelling of the value. Whole numbers are {@link Long} or {@link BigInteger}, so that 1, 1L and 1.0
     * are equal. Collections and arrays are lists.
     */
    public static @Nullable Object copyOf(@Nullable Object value) {
        if (value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return ((Number) value).longValue();
        }
        if (value instanceof BigInteger big && big.bitLength() < Long.SIZE) {
            return big.longValue();
        }
        if (value instanceof Float real) {
            return copyOf(real.doubleValue());
        }
        if (value instanceof Double real && Double.isFinite(real) && real == Math.rint(real)) {
            return copyOf(new BigDecimal(real).toBigInteger());
        }
        if (value instanceof BigDecimal decimal) {
            BigDecimal shortest = decimal.stripTrailingZeros();
            return shortest.scale() <= 0 && shortest.scale() > -DIGITS_MAX ? copyOf(shortest.toBigInteger()) : shortest;
        }
        if (value != null && value.getClass().isArray()) {
            return copyOf(IntStream.range(0, Array.getLength(value))
                    .mapToObj(i -> Array.get(value, i))
                    .toList());
        }
        if (value instanceof Collection<?> items) {
            ArrayList<@Nullable Object> copy = new ArrayList<>(items.size());
            items.forEach(item -> copy.add(copyOf(item)));
            return Collections.unmodifiableList(copy);
        }
        if (value instanceof Map<?, ?> members) {
            Map<@Nullable Object, @Nullable Object> copy = new LinkedHashMap<>();
            members.forEach((name, member) -> copy.put(copyOf(name), copyOf(member)));
            return Collections.unmodifiableMap(copy);
        }
        return value;
    }

    /** As JSON; other objects become strings. */
    public static String json(@Nullable Object value) {
        if (value == null || value instanceof Number || value instanceof Boolean) {
            return String.valueOf(value);
        }
        if (value instanceof Collection<?> items) {
            return items.stream().map(Values::json).collect(Collectors.joining(",", "[", "]"));
        }
        if (value instanceof Map<?, ?> members) {
            return members.entrySet().stream()
                    .map(member -> quoted(String.valueOf(member.getKey())) + ":" + json(member.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        return quoted(value.toString());
    }

    /** For messages. */
    public static String excerpt(@Nullable Object value) {
        return excerpt(value, EXCERPT_MAX);
    }

    /** The same with up to so many characters. */
    public static String excerpt(@Nullable Object value, int length) {
        return shortened(json(value), length);
    }

    static String shortened(String json) {
        return shortened(json, EXCERPT_MAX);
    }

    private static String shortened(String json, int length) {
        return json.codePointCount(0, json.length()) <= length
                ? json
                : json.substring(0, json.offsetByCodePoints(0, length)) + "...";
    }

    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (Character.isISOControl(each)) {
                quoted.append(String.format(Locale.ROOT, "\\u%04x", (int) each));
            } else {
                quoted.append(each == '"' || each == '\\' ? "\\" : "").append(each);
            }
        }
        return quoted.append('"').toString();
    }
}
