package io.omerta.node.availability;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A period of each day in local time, which may span midnight. */
public record DailyHours(LocalTime from, LocalTime until) {
    /** No rental starts with less time left. */
    static final long USABLE_SECONDS_MIN = 600;

    private static final String TIME = "((?:[01]?[0-9]|2[0-3]):[0-5][0-9]|24:00)";
    private static final Pattern FORM = Pattern.compile(TIME + " ?[-\u2013] ?" + TIME);

    /**
     * Empty for the whole day.
     *
     * @throws IllegalArgumentException with the allowed form
     */
    public static Optional<DailyHours> parse(String text) {
        if (text.equals("always") || text.equals("00:00-24:00")) {
            return Optional.empty();
        }
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            throw new IllegalArgumentException("it is always, or one period in local time, such as 22:00-07:00");
        }
        DailyHours hours = new DailyHours(time(form.group(1)), time(form.group(2)));
        if (Math.floorMod(hours.until.toSecondOfDay() - hours.from.toSecondOfDay(), 86_400) <= USABLE_SECONDS_MIN) {
            throw new IllegalArgumentException(
                    "the period must be longer than ten minutes; write always for the whole day");
        }
        return Optional.of(hours);
    }

    private static LocalTime time(String text) {
        String[] parts = text.split(":", 2);
        return LocalTime.of(Integer.parseInt(parts[0]) % 24, Integer.parseInt(parts[1]));
    }

    /** Real seconds until the period ends, also across a change of daylight saving time; 0 outside it. */
    long secondsLeft(ZonedDateTime now) {
        LocalDate day = now.toLocalDate()
                .minusDays(now.isBefore(now.toLocalDate().atTime(from).atZone(now.getZone())) ? 1 : 0);
        ZonedDateTime end =
                day.plusDays(until.isAfter(from) ? 0 : 1).atTime(until).atZone(now.getZone());
        return Math.max(0, Duration.between(now, end).toSeconds());
    }
}
