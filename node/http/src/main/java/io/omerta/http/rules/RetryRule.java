package io.omerta.http.rules;

import java.util.OptionalLong;

/**
 * Exponential backoff that honours {@code Retry-After} within a bound.
 *
 * @param attempts including the first
 * @param retryAfterMillisMax if a server asks for a longer wait, the user is told instead
 */
public record RetryRule(int attempts, long retryAfterMillisMax) {
    private static final long FIRST_WAIT_MILLIS = 1_000;
    private static final long BACKOFF_MILLIS_MAX = 60_000;
    private static final int DOUBLINGS_MAX = 16;

    /** Whether an HTTP status may pass: a timeout, a conflict, a rate limit or any error of the server. */
    public static boolean isTransient(int status) {
        return status == 408 || status == 409 || status == 429 || status >= 500;
    }

    /**
     * How long to wait before the next attempt, or empty to give up. A server can lengthen the backoff but not shorten it: some ask
     * for a few milliseconds, which would use up all attempts at once.
     *
     * @param failures so far, at least 1
     * @param retryAfterMillis what the server asks for, or 0
     */
    public OptionalLong waitMillis(int failures, long retryAfterMillis) {
        if (failures >= attempts || retryAfterMillis > retryAfterMillisMax) {
            return OptionalLong.empty();
        }
        long backoff = Math.min(BACKOFF_MILLIS_MAX, FIRST_WAIT_MILLIS << Math.min(failures - 1, DOUBLINGS_MAX));
        return OptionalLong.of(Math.max(backoff, retryAfterMillis));
    }
}
