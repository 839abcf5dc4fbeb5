package io.omerta.node.wallet;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** The one message about a clock that differs from the neighbours', for {@code status}, {@code wallet} and refused commands. */
public final class WrongClock {
    private static final long TOLERATED_SECONDS = 60;

    /** Less than a wrong year, and more than most members pause. */
    private static final Duration PAUSE_MAX = Duration.ofDays(180);

    private WrongClock() {}

    /** Whether the neighbours' answers show an offset. A message that was delayed, as by a suspend, only looks like a wrong clock. */
    public static boolean isMeasured(OptionalLong offsetNanos) {
        return Math.abs(offsetNanos.orElse(0) / 1e9) >= TOLERATED_SECONDS;
    }

    /** @param offsetNanos by how much the neighbours' clocks are ahead, if they have told */
    public static String text(OptionalLong offsetNanos) {
        long seconds = Math.round(offsetNanos.orElse(0) / 1e9);
        return "this node's clock differs from that of most neighbours"
                + (!isMeasured(offsetNanos)
                        ? " by over a minute"
                        : ": it is " + span(Math.abs(seconds)) + (seconds > 0 ? " behind" : " ahead"))
                + ". Set the computer's time and time zone (on Linux, \"timedatectl set-ntp true\"); payments then resume by themselves. If it is right, the neighbours must set theirs";
    }

    /** For a node that no neighbour has answered: why its clock does not fit the date that it signed last. */
    public static Optional<String> unconfirmed(long nowMillis, long signedMillis) {
        long seconds = (nowMillis - signedMillis) / 1_000;
        if (seconds > -TOLERATED_SECONDS && seconds < PAUSE_MAX.toSeconds()) {
            return Optional.empty();
        }
        return Optional.of(
                "this node's clock says " + Instant.ofEpochSecond(nowMillis / 1_000) + ", which is "
                        + span(Math.abs(seconds)) + (seconds < 0 ? " before" : " after")
                        + " its last signature. Set the computer's time. If it is right, payments resume once a neighbour is connected");
    }

    private static String span(long seconds) {
        Duration time = Duration.ofSeconds(seconds + 30);
        if (time.toDays() >= 2) {
            return time.toDays() + " days";
        }
        return time.toHours() > 0 ? time.toHours() + " h " + time.toMinutesPart() + " min" : seconds + " s";
    }
}
