package io.omerta.scenarios.program;

import io.omerta.sim.network.Network;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import java.util.stream.Stream;

/** The times in a node's events. A program that has not asked for clocks may read {@code now} as unsigned, so it never sees less than 0. */
final class ProgramClocks {
    private final Network network;
    private final boolean isAsked;
    private String stopped = "";

    ProgramClocks(Network network, boolean isAsked) {
        this.network = network;
        this.isAsked = isAsked;
    }

    /** @param timeNanos now, or later for a node that keeps true time until then */
    void append(StringBuilder event, int node, long timeNanos) {
        long aheadNanos = timeNanos - network.kernel().now();
        long wall = aheadNanos == 0 ? network.clockNanos(node) : timeNanos;
        event.append(",\"now\":").append(isAsked ? wall : Math.max(0, wall));
        if (isAsked) {
            appendUnlike(wall, event, ",\"monotonic\":", network.monotonicNanos(node) + aheadNanos);
            appendUnlike(wall, event, ",\"true_time\":", timeNanos);
        } else if (wall < 0 && stopped.isEmpty()) {
            stopped = network.population().id(node);
        }
    }

    private static void appendUnlike(long wall, StringBuilder event, String field, long nanos) {
        if (nanos != wall) {
            event.append(field).append(nanos);
        }
    }

    Stream<Notice> notice() {
        return stopped.isEmpty()
                ? Stream.empty()
                : Stream.of(Notice.warning(
                        WarningId.FAULT_NOT_INJECTED,
                        "clock",
                        "the clock of " + stopped + " was set back to before the start, and stood still at 0; declare"
                                + " \"uses\":[\"clocks\"] to let \"now\" be negative"));
    }
}
