package io.omerta.sim.economics.nodes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The flows of each group at the start of every day, and its stocks on the days that charts show. */
final class History {
    private static final int POINTS_MAX = 365;

    /**
     * What some groups did between two moments, and their state at the second.
     *
     * @param from cumulative flows
     */
    record Period(double[] from, double[] to, Stocks stocks) {
        double of(Flow flow) {
            return to[flow.ordinal()] - from[flow.ordinal()];
        }

        /** NaN if there is nothing to divide by. */
        double per(Flow part, Flow whole) {
            return of(whole) == 0 ? Double.NaN : of(part) / of(whole);
        }
    }

    /** The history of some groups together. */
    static final class Track {
        final List<Group> groups;
        private final List<double[]> flowsByDay = new ArrayList<>();
        private final Map<Integer, Stocks> stocksByDay = new TreeMap<>();
        private double[] atWarmUp = new double[Flow.values().length];

        /** Day 0 of the charts, if they have one. */
        private @Nullable Period start;

        Track(List<Group> groups) {
            this.groups = groups;
        }

        private double[] flows() {
            double[] sum = new double[atWarmUp.length];
            for (Group group : groups) {
                for (int i = 0; i < sum.length; i++) {
                    sum[i] += group.flows[i];
                }
            }
            return sum;
        }

        /** From the end of the warm-up until now. */
        Period whole() {
            return new Period(atWarmUp, flows(), Stocks.of(groups));
        }

        Period last(int days) {
            return flowsByDay.isEmpty()
                    ? whole()
                    : new Period(flowsByDay.get(Math.max(0, flowsByDay.size() - 1 - days)), flows(), Stocks.of(groups));
        }

        double[] chartDays() {
            return Stream.concat(Stream.ofNullable(start).map(any -> 0), stocksByDay.keySet().stream())
                    .mapToDouble(Integer::doubleValue)
                    .toArray();
        }

        /** For each day of the charts, the period of some days before it. */
        Stream<Period> windows(int days) {
            return Stream.concat(
                    Stream.ofNullable(start),
                    stocksByDay.entrySet().stream()
                            .map(day -> new Period(
                                    flowsByDay.get(Math.max(0, day.getKey() - days)),
                                    flowsByDay.get(day.getKey()),
                                    day.getValue())));
        }
    }

    private final Map<List<Group>, Track> tracks = new LinkedHashMap<>();
    private final List<Group> groups;
    private final int stepDays;

    History(List<Group> groups, int days) {
        this.groups = groups;
        this.stepDays = (days + POINTS_MAX - 1) / POINTS_MAX;
        groups.forEach(this::of);
        side(false);
        side(true);
    }

    Track of(Group group) {
        return tracks.computeIfAbsent(List.of(group), Track::new);
    }

    /** All attackers, or all honest groups. */
    Track side(boolean attackers) {
        return tracks.computeIfAbsent(
                groups.stream().filter(group -> group.isAttacker == attackers).toList(), Track::new);
    }

    void day(int day) {
        if (day > 0 && day % stepDays == 0) {
            sample(day);
        } else {
            tracks.values().forEach(track -> track.flowsByDay.add(track.flows()));
        }
    }

    /** Adds day 0 to the charts: the present state, and what has been issued so far. */
    void sampleStart() {
        for (Track track : tracks.values()) {
            track.start = new Period(new double[Flow.values().length], track.flows(), Stocks.of(track.groups));
        }
    }

    void sample(int day) {
        for (Track track : tracks.values()) {
            track.flowsByDay.add(track.flows());
            track.stocksByDay.put(day, Stocks.of(track.groups));
        }
    }

    void warmUpEnded() {
        tracks.values().forEach(track -> track.atWarmUp = track.flows());
    }
}
