package io.omerta.sim.network.measured;

import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the values of one column or attribute. The unit stands in the cell, in the heading or in the scenario. */
public final class Values {
    private final String noun;
    private final Unit.Kind kind;
    private final Heading heading;
    private final Numbers numbers;
    private final @Nullable Unit unit;
    private @Nullable Unit fallback;
    private final Set<String> seen = new LinkedHashSet<>();
    private long missing;
    private boolean assumed;
    private boolean otherThanAssumed;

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
        this.fallback = kind == Unit.Kind.SHARE ? Unit.FRACTION : null;
    }

    /** Takes this unit where none is stated, instead of refusing; null to refuse. */
    public Values assuming(@Nullable Unit usual) {
        fallback = usual;
        return this;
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
        assumed |= own == null;
        otherThanAssumed |= own != null && !own.equals(fallback) && kind != Unit.Kind.SHARE;
        own = own == null ? fallback : own;
        if (own == null && number < 0) {
            return number; // wrong in any unit, which the caller says
        }
        if (own == null || (assumed && otherThanAssumed)) {
            throw new DataError(
                    line,
                    "the " + noun + " " + FileNotes.quote(cell) + source(" in ")
                            + (end == cell.length() ? " has no unit" : " has a unit, but earlier ones have none"),
                    kind == Unit.Kind.TIME
                            ? "set the key unit, such as unit: ms"
                            : "write " + example() + ", or set the key rate_unit, such as rate_unit: Mbit/s");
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

    /** How the values were read, such as: delay from "avg" (ms, assumed). */
    public String description() {
        return noun
                + source(" from ")
                + (seen.isEmpty() ? "" : " (" + String.join(", ", seen) + (assumed ? ", assumed)" : ")"));
    }
}
