package io.omerta.sim.network.plan;

import io.omerta.protocol.v3.ledger.Members;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One argument of a move.
 *
 * @param fallback the value of an optional field that is left out; null if the meaning says what happens then
 * @param min of a number, in seconds or micro-credits
 * @param limit the largest number that any challenge allows; see {@link #max}
 * @param options of a {@link Type#CHOICE}
 */
public record Field(
        String name,
        Type type,
        String meaning,
        boolean isRequired,
        @Nullable Object fallback,
        long min,
        long limit,
        List<String> options) {
    /** What a value is. Names are strings, sets are lists of strings, numbers are longs and flags are booleans. */
    public enum Type {
        /** An unused name, which becomes one of the attacker's identities. */
        NEW_IDENTITY,
        /** An unused name, by which later moves refer to a lock. */
        NEW_LOCK,
        /** One of the attacker's identities. */
        OWN,
        HONEST,
        HONEST_SET,
        /** The name of an earlier move's lock or other entry. */
        LOCK,
        /** Seconds since the run began. */
        TIME,
        /** Seconds. */
        DURATION,
        /** Micro-credits. */
        AMOUNT,
        CHOICE,
        FLAG,
        /** An honest node or one of the attacker's identities. */
        MEMBER,
        /** Different listed members, as many as may be witnesses. */
        LISTED,
        /** A number without a unit. */
        COUNT
    }

    public Field {
        options = List.copyOf(options);
    }

    static Field of(String name, Type type, String meaning) {
        return new Field(name, type, meaning, true, null, 0, Long.MAX_VALUE, List.of());
    }

    static Field duration(String name, long minSeconds, long maxSeconds, String meaning) {
        return new Field(name, Type.DURATION, meaning, true, null, minSeconds, maxSeconds, List.of());
    }

    static Field count(String name, long max, String meaning) {
        return new Field(name, Type.COUNT, meaning, true, null, 1, max, List.of());
    }

    static Field choice(String name, String meaning, String... options) {
        return new Field(name, Type.CHOICE, meaning, true, null, 0, 0, List.of(options));
    }

    Field orElse(@Nullable Object value) {
        return new Field(name, type, meaning, false, value, min, limit, options);
    }

    /** The largest number that a challenge allows. No duration is longer than its horizon. */
    public long max(Challenge challenge) {
        if (type == Type.COUNT) {
            return limit;
        }
        return Math.min(
                limit,
                type == Type.AMOUNT
                        ? challenge.means().amountMaxMicros()
                        : challenge.means().horizonSeconds());
    }

    /** A value as plans write it: a number becomes text with its unit. */
    public Object written(Object value) {
        if (value instanceof Long number && type != Type.COUNT) {
            return type == Type.AMOUNT ? Units.credits(number) : Units.duration(number);
        }
        return value;
    }

    /** The allowed values in words. */
    public String allowed(Challenge challenge) {
        return switch (type) {
            case NEW_IDENTITY,
                    NEW_LOCK -> "a new name of up to 32 letters, digits, '-' and '_' that starts with a letter";
            case OWN -> "one of the attacker's identities";
            case HONEST -> "one of " + String.join(", ", challenge.honest());
            case HONEST_SET -> "a list from " + String.join(", ", challenge.honest());
            case LOCK -> "the name of an earlier entry";
            case TIME, DURATION, AMOUNT, COUNT -> written(min) + " to " + written(max(challenge));
            case CHOICE -> "one of " + String.join(", ", options);
            case FLAG -> "true or false";
            case MEMBER -> "an honest node or one of the attacker's identities";
            case LISTED -> "a list of 1 to " + Members.WITNESSES_MAX + " different members from "
                    + String.join(", ", challenge.listed());
        };
    }
}
