package io.omerta.sim.network.measured;

import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the values of one column or attribute. The unit stands in the cell, in the heading or in the scenario; none is assumed. */
public final class Values {
    private final String noun;
    private final Unit.Kind kind;
    private final Heading heading;
    private final Numbers numbers;
    private final @Nullable Unit unit;
    private final Set<String> seen = new LinkedHashSet<>();
    private long missing;

    /**
     * @param noun what a value is, such as "delay"
     * @param given the unit that the scenario gives, if any
     * @throws DataError if the heading names another unit
     */
    public Values(String noun, Unit.Kind kind, Heading heading, Numbers numbers, @Nullable Unit given, long line) {
        Unit named = heading.unit();
        if (named != null && named.kind() != kind) {
            throw new DataError(
                    line,
                    FileNotes.quote(heading.text()) + " is in " + named.symbol() + ", which is not a unit of " + noun,
                    "choose another column, or correct its name");
        }
        if (named != null && given != null && named.size() != given.size()) {
            throw new DataError(
                    line,
                    FileNotes.quote(heading.text()) + " is in " + named.symbol() + ", but the scenario says "
                            + given.symbol(),
                    "remove the unit from the scenario, or correct the heading");
        }
        this.noun = noun;
        this.kind = kind;
        this.heading = heading;
        this.numbers = numbers;
        this.unit = named == null ? given : named;
    }

    /**
     * A value in the base unit of its kind, of any sign; NaN if the cell says that it is missing.
     *
     * @throws DataError if it is no number, or its unit is unknown
     */
    public double signed(String cell, long line) {
        int end = Numbers.end(cell);
        if (end == 0 && Table.isMissing(cell)) {
            missing++;
            return Double.NaN;
        }
        double number = numbers.parse(cell.substring(0, end), line);
        Unit own = end == cell.length() ? unit : Unit.of(cell.substring(end).strip());
        if (!Double.isFinite(number) || (end < cell.length() && (own == null || own.kind() != kind))) {
            throw new DataError(
                    line,
                    FileNotes.quote(cell) + " is not a valid " + noun
                            + "; write a number without a thousands separator, such as " + example(),
                    Double.isNaN(number) && Numbers.isQuantity(cell) ? "or set decimal: point or decimal: comma" : "");
        }
        if (number == 0) {
            return 0;
        }
        if (own == null && number < 0) {
            return number; // wrong in any unit, which the caller says
        }
        if (own == null) {
            throw new DataError(
                    line,
                    "the " + noun + " " + FileNotes.quote(cell) + source(" in ") + " has no unit"
                            + (heading.text().isEmpty() ? "" : ", and its heading does not name exactly one"),
                    switch (kind) {
                        case RATE -> "write " + example() + ", or set the key rate_unit, such as rate_unit: Mbit/s";
                        case SHARE -> "write " + example() + ", or set loss_unit: percent or loss_unit: fraction";
                        default -> "set the key unit, such as unit: " + (noun.equals("delay") ? "ms" : "s");
                    });
        }
        seen.add(own.symbol());
        return kind == Unit.Kind.SHARE && own.size() < 1
                ? BigDecimal.valueOf(number).movePointLeft(2).doubleValue()
                : number * own.size();
    }

    /** The same for a time that is not negative, a rate of at least 1 bit/s or a share from 0 to 1. */
    public double checked(String cell, long line) {
        double value = signed(cell, line);
        if (value < (kind == Unit.Kind.RATE ? 1 : 0) || (kind == Unit.Kind.SHARE && value > 1)) {
            throw new DataError(
                    line,
                    "the " + noun + " " + FileNotes.quote(cell) + (value < 0 ? " is negative" : " is out of range"),
                    kind == Unit.Kind.SHARE
                            ? "write a fraction from 0 to 1, or put % in the cell or heading"
                            : "write a positive value, such as " + example());
        }
        return value;
    }

    private String example() {
        return kind == Unit.Kind.TIME ? "1230.5 ms" : kind == Unit.Kind.RATE ? "20 Mbit/s" : "1.5 %";
    }

    private String source(String preposition) {
        return heading.text().isEmpty() ? "" : preposition + FileNotes.quote(heading.text());
    }

    /** The same as {@link #description}, and how many values were missing. */
    public String descriptionWithMissing() {
        return description() + (missing == 0 ? "" : ", missing for " + missing);
    }

    /** How the values were read, such as: delay from "avg" (ms). */
    public String description() {
        return noun + source(" from ") + (seen.isEmpty() ? "" : " (" + String.join(", ", seen) + ")");
    }
}
