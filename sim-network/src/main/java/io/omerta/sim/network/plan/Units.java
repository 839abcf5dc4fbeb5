package io.omerta.sim.network.plan;

import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Quantities;
import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Amounts and durations as plans write them. */
public final class Units {
    private Units() {}

    /** Such as "1.5 cr". */
    public static String credits(long micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString() + " cr";
    }

    /** Such as "90 min". */
    public static String duration(long seconds) {
        return Dimension.DURATION.format(TimeUnit.SECONDS.toNanos(seconds));
    }

    /** An amount or a duration rounded down, the roundest first; none for any other text. */
    public static List<String> rounder(String text) {
        boolean isAmount = text.endsWith("cr");
        Long number = text.contains(" ") ? read(text, isAmount) : null;
        return number == null
                ? List.of()
                : (isAmount ? Stream.of(1_000_000L, 100_000L) : Stream.of(3600L, 600L, 60L))
                        .takeWhile(unit -> number % unit != 0)
                        .map(unit -> isAmount ? credits(number / unit * unit) : duration(number / unit * unit))
                        .toList();
    }

    /** Micro-credits or seconds; a number without a unit is in credits or seconds. Null if it is no such quantity. */
    static @Nullable Long read(String text, boolean isAmount) {
        String quantity = text.matches(".*[0-9]") ? text + (isAmount ? " cr" : " s") : text;
        String base = isAmount ? "1 ucr" : "1 s";
        Quantities both = Quantities.of(List.of(quantity, base));
        return both == null
                ? null
                : Math.round(both.values().get(0) / both.values().get(1));
    }
}
