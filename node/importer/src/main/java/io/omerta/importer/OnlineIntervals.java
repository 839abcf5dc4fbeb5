package io.omerta.importer;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** When a node was online. Only an hour that lies within one interval confirms a statement. */
final class OnlineIntervals {
    static final long NEVER = Long.MAX_VALUE / 4;

    /** A shorter interruption did not end an interval. */
    private static final long GAP_SECONDS = 300;

    private static final int INTERVALS_MAX = 4_096;

    private record Interval(long sinceSeconds, long untilSeconds) {}

    private final List<Interval> intervals = new ArrayList<>();
    private long lastTickSeconds;

    void begin(long seconds) {
        end(lastTickSeconds);
        if (intervals.size() == INTERVALS_MAX) {
            intervals.remove(0);
        }
        intervals.add(new Interval(seconds, NEVER));
        lastTickSeconds = seconds;
    }

    void tick(long seconds) {
        lastTickSeconds = seconds;
    }

    /** Ends the open interval, if any: at a time, but no earlier than its last tick and at most a gap later. */
    void end(long seconds) {
        int last = intervals.size() - 1;
        if (last >= 0 && intervals.get(last).untilSeconds() == NEVER) {
            long since = intervals.get(last).sinceSeconds();
            long until = Math.max(lastTickSeconds, Math.min(seconds, lastTickSeconds + GAP_SECONDS));
            intervals.set(last, new Interval(since, Math.max(since, until)));
        }
    }

    /** The end of the first stretch of some length from a time on that was online throughout; {@link #NEVER} if there is none. */
    long endOfStretch(long fromSeconds, long lengthSeconds) {
        long end = NEVER;
        for (int i = intervals.size() - 1;
                i >= 0 && intervals.get(i).untilSeconds() - lengthSeconds >= fromSeconds;
                i--) {
            Interval interval = intervals.get(i);
            if (interval.untilSeconds() - lengthSeconds >= interval.sinceSeconds()) {
                end = Math.max(fromSeconds, interval.sinceSeconds()) + lengthSeconds;
            }
        }
        return end;
    }

    boolean overlap(long fromSeconds, long untilSeconds) {
        return intervals.stream()
                .anyMatch(each -> each.sinceSeconds() < untilSeconds && each.untilSeconds() > fromSeconds);
    }

    OptionalLong lastSeconds() {
        return intervals.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(intervals.get(intervals.size() - 1).untilSeconds());
    }
}
