package io.omerta.scenarios.run.view;

import io.omerta.reports.view.Conflict;
import io.omerta.scenarios.run.view.Flights.Flight;
import io.omerta.sim.network.NodeObserver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Knows how long messages usually take in a run, and so which are late although no fault has chosen them, as in a slow period. */
final class Delays {
    /** A message is late if it takes so many times the median of its path, and longer than the median of the run. */
    private static final int FACTOR = 3;

    private static final int SAMPLES_MAX = 101;

    private record Link(int from, int to) {}

    private final Map<Link, List<Long>> byLink = new HashMap<>();
    private final List<Long> ofAll = new ArrayList<>();

    void add(NodeObserver.Message message, long arrivedNanos) {
        long nanos = arrivedNanos - message.sentNanos();
        for (List<Long> samples : List.of(ofAll, byLink.computeIfAbsent(link(message), any -> new ArrayList<>()))) {
            if (samples.size() < SAMPLES_MAX) {
                samples.add(nanos);
            }
        }
    }

    /** Either direction. */
    private static Link link(NodeObserver.Message message) {
        return new Link(Math.min(message.from(), message.to()), Math.max(message.from(), message.to()));
    }

    void markIfLate(Flight flight) {
        if (flight.fate != Conflict.Fate.ARRIVED || flight.endNanos == Conflict.NONE) {
            return;
        }
        long nanos = flight.endNanos - flight.message.sentNanos();
        long usual = median(byLink.getOrDefault(link(flight.message), ofAll));
        if (nanos > FACTOR * usual && nanos > median(ofAll)) {
            flight.fate = Conflict.Fate.LATE;
            flight.why = "late: " + Strikes.span(nanos) + " instead of " + Strikes.span(usual);
        }
    }

    private static long median(List<Long> samples) {
        return samples.stream()
                .sorted()
                .skip((samples.size() - 1) / 2)
                .findFirst()
                .orElse(0L);
    }
}
