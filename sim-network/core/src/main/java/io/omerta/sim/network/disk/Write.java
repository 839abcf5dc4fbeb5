package io.omerta.sim.network.disk;

import org.apiguardian.api.API;

/**
 * One change of a disk.
 *
 * @param index the place of an appended record, or the length that truncating leaves
 */
@API(status = API.Status.INTERNAL)
public record Write(Type type, String key, int index, Object value, int bytes) {
    /** What stands for a value or record that a crash has damaged. */
    public static final Object TORN = Damage.TORN;

    private static final int OVERHEAD_BYTES = 160;

    private enum Damage {
        TORN
    }

    public enum Type {
        REPLACE,
        OVERWRITE,
        APPEND,
        TRUNCATE,
        DELETE
    }

    public Write {
        if (index < 0 || bytes < 0) {
            throw new IllegalArgumentException("a write to " + key + " cannot have a negative length");
        }
    }

    /** About what it takes to keep. Of a small record, most is overhead. */
    long heapBytes() {
        return OVERHEAD_BYTES + key.length() + (long) bytes;
    }

    boolean mayTear() {
        return type == Type.OVERWRITE || type == Type.APPEND;
    }

    Write torn() {
        return new Write(type, key, index, TORN, 0);
    }

    /** How events name it. */
    public String label() {
        return switch (type) {
            case REPLACE, OVERWRITE -> key;
            case APPEND -> key + "[" + index + "]";
            case TRUNCATE -> key + " (truncated to " + index + ")";
            case DELETE -> key + " (deleted)";
        };
    }
}
