package io.omerta.reports.view;

import java.util.ArrayList;
import java.util.List;

/** Counts events that come in the order of time, and keeps the times of a few of them. */
final class Milestones {
    private static final int APART = 1 << 12;

    private final List<Long> times = new ArrayList<>();
    private long events;

    void count(long nanos) {
        if (events++ % APART == 0) {
            times.add(nanos);
        }
    }

    long events() {
        return events;
    }

    /** A time from which on about so many come before another time; 0 if there are no more than that. */
    long before(long nanos, int count) {
        int place = (int) times.stream().filter(time -> time <= nanos).count() - count / APART;
        return place <= 0 ? 0 : times.get(place);
    }
}
