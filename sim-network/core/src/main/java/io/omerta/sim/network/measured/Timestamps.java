package io.omerta.sim.network.measured;

import io.omerta.sim.kernel.VirtualTime;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the times of one trace: numbers, or dates with the year first as in ISO 8601. */
final class Timestamps {
    private static final Pattern DATE =
            Pattern.compile("([0-9]{4}[-/][0-9]{2}[-/][0-9]{2})(?:[T ]([0-9:.,]+) ?(Z|UTC|[+-][0-9:]+)?)?");

    /** Virtual time ends after 146 years, and so does Unix time here. */
    private static final double LATEST_NANOS = 0x1.0p62;

    /** One trace keeps to one of these: the offsets between them are unknown. */
    enum Form {
        NUMBER,
        DATE,
        DATE_WITH_ZONE
    }

    private @Nullable Form form;

    @Nullable
    Form form() {
        return form;
    }

    /** Nanoseconds from 0 or from 1970. */
    long instant(String cell, Values values, long line) {
        Matcher date = DATE.matcher(cell);
        Form own = !date.matches() ? Form.NUMBER : date.group(3) == null ? Form.DATE : Form.DATE_WITH_ZONE;
        long nanos = own == Form.NUMBER ? length(cell, values, line) : ofDate(date, line);
        if (form != null && form != own) {
            throw new DataError(
                    line,
                    FileNotes.quote(cell) + " is written differently from the times before it",
                    "use only numbers, only dates with a time zone, or only dates without one");
        }
        form = own;
        return nanos;
    }

    /** Nanoseconds. */
    static long length(String cell, Values values, long line) {
        if (!Numbers.isQuantity(cell)) {
            throw noTime(cell, line);
        }
        return (long) Math.rint(bounded(values.checked(cell, line) * 1e6, cell, line));
    }

    private static double bounded(double nanos, String cell, long line) {
        if (nanos < 0 || nanos >= LATEST_NANOS) {
            throw new DataError(
                    line,
                    "the time " + FileNotes.quote(cell) + " is not within 146 years after 0 or 1970",
                    "check the key unit: Unix times of 13 digits need unit: ms");
        }
        return nanos;
    }

    private static long ofDate(Matcher date, long line) {
        String zone = date.group(3);
        OffsetDateTime time;
        try {
            time = OffsetDateTime.of(
                    LocalDate.parse(date.group(1).replace('/', '-')),
                    date.group(2) == null
                            ? LocalTime.MIDNIGHT
                            : LocalTime.parse(date.group(2).replace(',', '.').replaceFirst("^(?=[0-9]:)", "0")),
                    zone == null || zone.equals("UTC") ? ZoneOffset.UTC : ZoneOffset.of(zone));
        } catch (DateTimeException e) {
            throw noTime(date.group(), line);
        }
        bounded(time.toEpochSecond() * 1e9, date.group(), line);
        return time.toEpochSecond() * VirtualTime.SECOND + time.getNano();
    }

    private static DataError noTime(String cell, long line) {
        return new DataError(
                line,
                FileNotes.quote(cell) + " is not a time",
                "write a number, or a date with the year first, such as 2024-03-01T12:00:00Z");
    }
}
