package io.omerta.cli.options;

import io.omerta.scenarios.model.InvalidInputException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sizes and times of VMs and jobs as people type them. As in Docker and QEMU, G, GB and GiB all mean 2^30 bytes. */
public final class Quantities {
    private static final String NUMBER = "([0-9]{1,6}(?:\\.[0-9]{1,6})?|\\.[0-9]{1,6}) ?";
    private static final Pattern SIZE = Pattern.compile(NUMBER + "([kmgt])i?b?");
    private static final Pattern SPAN =
            Pattern.compile(NUMBER + "(seconds?|secs?|s|minutes?|mins?|m|hours?|hrs?|h|days?|d) ?");
    private static final Pattern TIME = Pattern.compile("(?:" + SPAN.pattern() + "){1,4}");
    private static final long[] SECONDS = {1, 60, 3_600, 86_400};

    private Quantities() {}

    /** Parses a size such as 512MiB or 1.5G, rounding up to a byte. */
    public static long bytes(String option, String text) {
        Matcher size = SIZE.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            throw new InvalidInputException(option + ": a size is written like 512MiB or 2GiB, not \"" + text + "\"");
        }
        return times(size.group(1), 1024L << (10 * "kmgt".indexOf(size.group(2))));
    }

    /** Parses a time such as 90s, 1.5h or 1h30m, rounding up to a second. */
    public static long seconds(String option, String text) {
        String time = text.strip().toLowerCase(Locale.ROOT);
        if (!TIME.matcher(time).matches()) {
            throw new InvalidInputException(
                    option + ": a time is written like 90s, 30min, 2h or 3d, not \"" + text + "\"");
        }
        return SPAN.matcher(time)
                .results()
                .mapToLong(span -> times(
                        span.group(1), SECONDS["smhd".indexOf(span.group(2).charAt(0))]))
                .sum();
    }

    private static long times(String number, long unit) {
        return new BigDecimal(number)
                .multiply(BigDecimal.valueOf(unit))
                .setScale(0, RoundingMode.UP)
                .longValueExact();
    }
}
