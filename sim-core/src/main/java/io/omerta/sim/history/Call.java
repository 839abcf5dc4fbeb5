package io.omerta.sim.history;

import org.jspecify.annotations.Nullable;

/**
 * What a client asks for. Its parts are {@link Values}.
 *
 * @param op the operation's name, such as {@link #WRITE}
 * @param key the object that it concerns; null if there is only one
 * @param value what is written, added or broadcast
 * @param expected the value that a compare-and-set replaces
 */
public record Call(String op, @Nullable Object key, @Nullable Object value, @Nullable Object expected) {
    public static final String READ = "read";
    public static final String WRITE = "write";

    /** Compare-and-set. Its result is whether it found the expected value. */
    public static final String CAS = "cas";

    public static final String ADD = "add";
    public static final String BROADCAST = "broadcast";
    public static final String GENERATE = "generate";

    public Call {
        key = Values.copyOf(key);
        value = Values.copyOf(value);
        expected = Values.copyOf(expected);
    }

    /** One without a key and an argument. */
    public static Call of(String op) {
        return new Call(op, null, null, null);
    }

    /** One with an argument. */
    public static Call of(String op, @Nullable Object value) {
        return new Call(op, null, value, null);
    }

    /** The same for one of several objects. */
    public Call at(@Nullable Object otherKey) {
        return new Call(op, otherKey, value, expected);
    }

    public boolean is(String name) {
        return op.equals(name);
    }
}
