package io.omerta.http.rules;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Reads how long a server asks to wait (RFC 9110, section 10.2.3). A value that is missing, malformed or in the past gives 0. */
public final class RetryAfter {
    /** Beyond any bound of a {@link RetryRule}, and far from overflow. */
    private static final long MILLIS_MAX = Duration.ofDays(365).toMillis();

    private static final String NUMBER = "[0-9]+(\\.[0-9]+)?";

    /** The three forms of a date in HTTP, without the day of the week. */
    private static final List<DateTimeFormatter> DATES = List.of(
            DateTimeFormatter.RFC_1123_DATE_TIME, inGmt("dd-MMM-yy HH:mm:ss 'GMT'"), inGmt("MMM ppd HH:mm:ss yyyy"));

    private RetryAfter() {}

    private static DateTimeFormatter inGmt(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.US).withZone(ZoneOffset.UTC);
    }

    /**
     * @param header gives a response's header by name, or ""
     * @param now used only if the response has no {@code Date}, since the two clocks may differ
     */
    public static long millis(UnaryOperator<String> header, Instant now) {
        String millis = header.apply("Retry-After-Ms"); // from servers of language models
        if (millis.matches(NUMBER)) {
            return bounded(Double.parseDouble(millis));
        }
        String value = header.apply("Retry-After");
        Instant sent = date(header.apply("Date")).orElse(now);
        return date(value)
                .map(until -> bounded((double) (until.toEpochMilli() - sent.toEpochMilli())))
                .orElseGet(() -> millisOfSeconds(value));
    }

    /** For a value that is a number of seconds, which may have a fraction. */
    public static long millisOfSeconds(String value) {
        return value.matches(NUMBER) ? bounded(Double.parseDouble(value) * 1_000) : 0;
    }

    private static long bounded(double millis) {
        return Math.max(0, Math.min(MILLIS_MAX, Math.round(millis)));
    }

    private static Optional<Instant> date(String value) {
        for (DateTimeFormatter form : DATES) {
            try {
                return Optional.of(form.parse(value.replaceFirst("^[A-Za-z]+,? ", ""), Instant::from));
            } catch (DateTimeParseException otherForm) {
                // The next form may fit.
            }
        }
        return Optional.empty();
    }
}
