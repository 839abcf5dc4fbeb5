package io.omerta.scenarios.program;

import io.omerta.scenarios.model.Scenario;
import java.util.function.Consumer;

/**
 * How a replication's program is watched. It does not affect the trace.
 *
 * @param showsErrors whether its standard error is passed on to ours
 * @param comparedEvents how many events also go to a second, new process, which must answer alike
 * @param logShares how many replications share the table of printed lines
 * @param events receives each line that the program is sent
 */
public record Supervision(boolean showsErrors, long comparedEvents, int logShares, Consumer<byte[]> events) {
    public static final Supervision NONE = new Supervision(false, 0);
    public static final Supervision COMPARED = new Supervision(false, Long.MAX_VALUE);

    /** Comparing all of a single replication would double the cost of the run. */
    private static final long EVENTS_OF_ONLY_REPLICATION = 10_000;

    public Supervision(boolean showsErrors, long comparedEvents) {
        this(showsErrors, comparedEvents, 1, line -> {});
    }

    /** The last replication is compared: its process has served others, so state that survives a reset shows as well. */
    public static Supervision of(Scenario scenario, int replication) {
        int certain = scenario.precision() == null
                ? scenario.replications()
                : scenario.precision().rule().atLeast();
        long events = certain == 1 ? EVENTS_OF_ONLY_REPLICATION : Long.MAX_VALUE;
        int most = scenario.precision() == null
                ? certain
                : scenario.precision().rule().atMost();
        return new Supervision(replication == 0, replication == certain - 1 ? events : 0, most, line -> {});
    }
}
