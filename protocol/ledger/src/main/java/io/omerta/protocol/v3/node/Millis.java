package io.omerta.protocol.v3.node;

import org.jspecify.annotations.Nullable;

/** Spans and times in milliseconds. */
final class Millis {
    static final long SECOND = 1_000;
    static final long MINUTE = 60 * SECOND;
    static final long DAY = 24 * 60 * MINUTE;
    static final long NEVER = Long.MAX_VALUE;

    private Millis() {}

    /** When a pause is over. If the clock was set back since the last time, nobody can tell, and the pause is over now. */
    static long pauseEnd(@Nullable Long lastMillis, long pauseMillis, long nowMillis) {
        return lastMillis == null || lastMillis > nowMillis ? nowMillis : lastMillis + pauseMillis;
    }
}
