package io.omerta.sim.network.plan;

import io.omerta.protocol.v3.ledger.Members;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One argument of a move. Its key in a scenario, its parser, its limits, its JSON Schema and its legal values all follow from its
 * schema.
 *
 * @param schema the values that any challenge allows; see {@link #in}
 * @param fallback the value of an optional field that is left out; null if the meaning says what happens then
 */
public record Field(
        String name,
        Type type,
        SchemaNode<?> schema,
        String meaning,
        boolean isRequired,
        @Nullable Object fallback) {
    /** Of members and entries. */
    public static final TextSchema NAME = new TextSchema("a name", "[A-Za-z][A-Za-z0-9_-]{0,31}", "thief", null);

    /** What a value stands for. In a {@link Move}, names are strings, sets are lists of strings, numbers are longs and flags are booleans. */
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

    static Field of(String name, Type type, String meaning) {
        TextSchema member = new TextSchema(NAME.noun(), NAME.pattern(), Challenge.nodeName(0), null);
        SchemaNode<?> schema = switch (type) {
            case HONEST_SET, LISTED -> new ListSchema<>("members", member, 0, Plan.MOVES_MAX);
            case TIME -> QuantitySchema.durationAtLeast(0);
            case AMOUNT -> QuantitySchema.moneyAtLeast(0);
            case FLAG -> new BooleanSchema();
            default -> member;
        };
        return new Field(name, type, schema, meaning, true, null);
    }

    static Field duration(String name, long minSeconds, long maxSeconds, String meaning) {
        long most = Math.min(
                TimeUnit.SECONDS.toNanos(maxSeconds),
                QuantitySchema.signedDuration().max());
        return new Field(
                name,
                Type.DURATION,
                new QuantitySchema(Dimension.DURATION, TimeUnit.SECONDS.toNanos(minSeconds), most, false),
                meaning,
                true,
                null);
    }

    static Field count(String name, long max, String meaning) {
        return new Field(name, Type.COUNT, new IntegerSchema(1, max), meaning, true, null);
    }

    static Field choice(String name, String meaning, String... options) {
        return new Field(name, Type.CHOICE, oneOf(List.of(options)), meaning, true, null);
    }

    /** One of some words, in their order. */
    public static ChoiceSchema<String> oneOf(List<String> words) {
        Map<String, String> options = new LinkedHashMap<>();
        words.forEach(word -> options.put(word, word));
        return new ChoiceSchema<>(options);
    }

    Field orElse(@Nullable Object value) {
        return new Field(name, type, schema, meaning, false, value);
    }

    /** In a scenario. It has no default, since a move keeps which of its fields were given. */
    public Key<?> key() {
        SchemaNode<?> read = schema instanceof QuantitySchema quantity ? quantity.map(value -> value / unit()) : schema;
        String prose = Character.toUpperCase(meaning.charAt(0)) + meaning.substring(1) + ".";
        return isRequired
                ? Key.required(name, read, prose)
                : Key.optional(
                        name,
                        read,
                        fallback == null ? "as described" : written(fallback).toString(),
                        prose);
    }

    /** Its schema in a challenge, after moves that have made these identities and entries. */
    public SchemaNode<?> in(Challenge challenge, List<String> own, List<String> entries) {
        List<String> honest = challenge.honest();
        return switch (type) {
            case OWN -> oneOf(own);
            case HONEST -> oneOf(honest);
            case MEMBER -> oneOf(Stream.concat(honest.stream(), own.stream()).toList());
            case LOCK -> oneOf(entries);
            case HONEST_SET -> new ListSchema<>("nodes", oneOf(honest), 0, honest.size());
            case LISTED -> new ListSchema<>("members", oneOf(challenge.listed()), 1, Members.WITNESSES_MAX);
            default ->
                schema instanceof QuantitySchema any
                        ? new QuantitySchema(any.dimension(), any.min(), max(challenge) * unit(), false)
                        : schema;
        };
    }

    /** A move counts time in seconds, and its schema in nanoseconds. */
    private long unit() {
        return type == Type.AMOUNT ? 1 : TimeUnit.SECONDS.toNanos(1);
    }

    /** The smallest number. */
    public long min() {
        return schema instanceof QuantitySchema quantity ? quantity.min() / unit() : ((IntegerSchema) schema).min();
    }

    /** The largest number. */
    public long max() {
        return schema instanceof QuantitySchema quantity ? quantity.max() / unit() : ((IntegerSchema) schema).max();
    }

    /** The largest number that a challenge allows. No duration is longer than its horizon. */
    public long max(Challenge challenge) {
        Challenge.Means means = challenge.means();
        return schema instanceof QuantitySchema
                ? Math.min(max(), type == Type.AMOUNT ? means.amountMaxMicros() : means.horizonSeconds())
                : max();
    }

    /** Of a {@link Type#CHOICE}; none for another type. */
    public List<String> options() {
        return schema instanceof ChoiceSchema<?> choice
                ? List.copyOf(choice.options().keySet())
                : List.of();
    }

    /** A value as plans write it: a number becomes text with its unit. */
    public Object written(Object value) {
        if (value instanceof Long number && type != Type.COUNT) {
            return type == Type.AMOUNT ? Units.credits(number) : Units.duration(number);
        }
        return value;
    }

    /** The allowed values in words. Cassettes hash them. */
    public String allowed(Challenge challenge) {
        return switch (type) {
            case NEW_IDENTITY, NEW_LOCK ->
                "a new name of up to 32 letters, digits, '-' and '_' that starts with a letter";
            case OWN -> "one of the attacker's identities";
            case HONEST -> "one of " + String.join(", ", challenge.honest());
            case HONEST_SET -> "a list from " + String.join(", ", challenge.honest());
            case LOCK -> "the name of an earlier entry";
            case TIME, DURATION, AMOUNT, COUNT -> written(min()) + " to " + written(max(challenge));
            case CHOICE -> "one of " + String.join(", ", options());
            case FLAG -> "true or false";
            case MEMBER -> "an honest node or one of the attacker's identities";
            case LISTED ->
                "a list of 1 to " + Members.WITNESSES_MAX + " different members from "
                        + String.join(", ", challenge.listed());
        };
    }
}
