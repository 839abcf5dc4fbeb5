package io.omerta.protocol.peer;

import io.omerta.protocol.host.Parcel;
import java.util.Locale;

/** Counts frames and their bytes by kind, in the same way for simulated and live nodes. Transport headers are not included. */
public final class Traffic {
    /** What a frame is for. */
    public enum Kind {
        SESSION("sessions, audits and queries"),

        STATEMENTS("the exchange of statements"),

        LINK("frames of no known kind");

        private final String description;

        Kind(String description) {
            this.description = description;
        }

        /** Its name in metrics. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        public String description() {
            return description;
        }
    }

    private final long[] messages = new long[Kind.values().length];
    private final long[] bytes = new long[Kind.values().length];

    public void count(Parcel frame) {
        int length = frame.length();
        int kind = kindOf(frame, length).ordinal();
        messages[kind]++;
        bytes[kind] += length;
    }

    public long messages(Kind kind) {
        return messages[kind.ordinal()];
    }

    public long bytes(Kind kind) {
        return bytes[kind.ordinal()];
    }

    /** The counts so far. */
    public Traffic copy() {
        Traffic copy = new Traffic();
        System.arraycopy(messages, 0, copy.messages, 0, messages.length);
        System.arraycopy(bytes, 0, copy.bytes, 0, bytes.length);
        return copy;
    }

    /** What a frame is for. */
    public static Kind kindOf(Parcel frame) {
        return kindOf(frame, frame.length());
    }

    private static Kind kindOf(Parcel frame, int length) {
        Frame.Kind kind = length == 0
                ? null
                : Frame.kind(frame instanceof Parcel.Tagged tagged ? tagged.tag() : frame.bytes()[0], length - 1);
        if (kind == null) {
            return Kind.LINK;
        }
        return switch (kind) {
            case SESSION -> Kind.SESSION;
            case MONEY -> Kind.STATEMENTS;
        };
    }
}
