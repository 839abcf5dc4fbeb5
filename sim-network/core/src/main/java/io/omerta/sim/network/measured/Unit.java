package io.omerta.sim.network.measured;

import io.omerta.sim.schema.ChoiceSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A unit as data files write it.
 *
 * @param symbol as scenarios write it
 * @param size in milliseconds, in bits per second or as a fraction
 */
public record Unit(Kind kind, String symbol, double size) {
    private static final Unit MILLISECOND = new Unit(Kind.TIME, "ms", 1);
    private static final Unit SECOND = new Unit(Kind.TIME, "s", 1e3);
    public static final Unit FRACTION = new Unit(Kind.SHARE, "fraction", 1);

    private static final Pattern RATE =
            Pattern.compile("([kmgt]|kilo|mega|giga|tera)?(i)?(bits?|bytes?|b)(/s|ps|/sec)?", Pattern.CASE_INSENSITIVE);

    /** What a unit measures. */
    public enum Kind {
        TIME,
        RATE,
        SHARE,
        LENGTH
    }

    /** The unit that a symbol or word means; null if there is none. */
    public static @Nullable Unit of(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "ns", "nsec", "nanos", "nanosecond", "nanoseconds" -> new Unit(Kind.TIME, "ns", 1e-6);
            case "us", "\u00b5s", "\u03bcs", "usec", "usecs", "micros", "microsecond", "microseconds" -> new Unit(
                    Kind.TIME, "us", 1e-3);
            case "ms", "msec", "msecs", "millis", "millisecond", "milliseconds" -> MILLISECOND;
            case "s", "sec", "secs", "second", "seconds" -> SECOND;
            case "min", "mins", "minute", "minutes" -> new Unit(Kind.TIME, "min", 6e4);
            case "h", "hr", "hrs", "hour", "hours" -> new Unit(Kind.TIME, "h", 3.6e6);
            case "d", "day", "days" -> new Unit(Kind.TIME, "d", 8.64e7);
            case "%", "pct", "percent", "percentage" -> new Unit(Kind.SHARE, "%", 0.01);
            case "fraction" -> FRACTION;
            case "km", "m", "mi", "miles", "metres", "meters", "kilometres", "kilometers" -> new Unit(
                    Kind.LENGTH, text, 1);
            default -> rate(text);
        };
    }

    private static @Nullable Unit rate(String text) {
        Matcher rate = RATE.matcher(text);
        if (!rate.matches() || (rate.group(3).length() == 1 && rate.group(4) == null)) {
            return null;
        }
        int power = rate.group(1) == null ? 0 : 1 + "kmgt".indexOf(Character.toLowerCase(text.charAt(0)));
        // MBps is bytes, but MBPS is Mbps in a heading of capitals.
        boolean bytes = rate.group(3).toLowerCase(Locale.ROOT).startsWith("byte")
                || (rate.group(3).equals("B") && !text.endsWith("PS"));
        String prefix = List.of("", "k", "M", "G", "T").get(power) + (rate.group(2) == null ? "" : "i");
        return new Unit(
                Kind.RATE,
                prefix + (bytes ? "B/s" : "bit/s"),
                StrictMath.pow(rate.group(2) == null ? 1000 : 1024, power) * (bytes ? 8 : 1));
    }

    /** Declares a key whose value is one of these symbols. */
    public static ChoiceSchema<Unit> choice(String... symbols) {
        Map<String, Unit> units = new LinkedHashMap<>();
        for (String symbol : symbols) {
            units.put(symbol, Objects.requireNonNull(of(symbol)));
        }
        return new ChoiceSchema<>(units);
    }
}
