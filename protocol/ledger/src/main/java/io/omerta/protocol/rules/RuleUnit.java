package io.omerta.protocol.rules;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/** What a rule measures. Each value is a whole number of the smallest step. */
@API(status = API.Status.INTERNAL)
public enum RuleUnit {
    /** In milliseconds. */
    DURATION("duration", "in ms, s, min, h or d"),
    /** In micro-credits. */
    MONEY("amount", "in ucr, mcr or cr"),
    /** In millionths. */
    SHARE("share", "as a fraction, or with %"),
    /** In thousandths. */
    NUMBER("number", "without a unit");

    private static final Pattern WRITTEN = Pattern.compile("([0-9]{1,15}(?:\\.[0-9]{1,15})?) ?([a-z%]{0,3})");

    private record Symbol(String text, long size) {}

    private final String noun;
    private final String spellings;

    RuleUnit(String noun, String spellings) {
        this.noun = noun;
        this.spellings = spellings;
    }

    public String noun() {
        return noun;
    }

    /** The greatest first. */
    private List<Symbol> symbols() {
        return switch (this) {
            case DURATION ->
                List.of(
                        new Symbol("d", 86_400_000),
                        new Symbol("h", 3_600_000),
                        new Symbol("min", 60_000),
                        new Symbol("s", 1_000),
                        new Symbol("ms", 1));
            case MONEY -> List.of(new Symbol("cr", 1_000_000), new Symbol("mcr", 1_000), new Symbol("ucr", 1));
            case SHARE -> List.of(new Symbol("", 1_000_000), new Symbol("%", 10_000));
            case NUMBER -> List.of(new Symbol("", 1_000));
        };
    }

    /** @throws IllegalArgumentException with what is allowed */
    public long parse(String text) {
        if (text.startsWith("-")) {
            throw new IllegalArgumentException("it must not be negative");
        }
        Matcher written = WRITTEN.matcher(text);
        for (Symbol symbol : written.matches() ? symbols() : List.<Symbol>of()) {
            if (symbol.text().equals(written.group(2))) {
                try {
                    return new BigDecimal(written.group(1))
                            .multiply(BigDecimal.valueOf(symbol.size()))
                            .longValueExact();
                } catch (ArithmeticException unfit) {
                    throw new IllegalArgumentException("it is too large, or finer than " + text(1), unfit);
                }
            }
        }
        throw new IllegalArgumentException("write the " + noun + " " + spellings);
    }

    /** As {@link #parse} reads it. */
    public String text(long value) {
        Symbol symbol = this != DURATION
                ? symbols().getFirst()
                : symbols().stream()
                        .filter(each -> value == 0 ? each.size() == 1_000 : value % each.size() == 0)
                        .findFirst()
                        .orElseThrow();
        BigDecimal number = BigDecimal.valueOf(value).divide(BigDecimal.valueOf(symbol.size()));
        return (number.stripTrailingZeros().toPlainString() + " " + symbol.text()).strip();
    }
}
