package io.omerta.cli.comparison;

import io.omerta.node.wallet.Amount;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.inference.KolmogorovSmirnovTest;

/**
 * What the sessions of a scenario have come to in the simulator and on live nodes. The simulator has run it many times with
 * other luck for the messages, which race each other: so some counts differ from run to run. Each of these runs is compared
 * with the others, too, and live nodes may differ from all of them as much as one of them does from the rest.
 *
 * @param sessions in the order in which they began
 * @param unusualCounts how many counts of live nodes were in none of the simulator's runs
 * @param unusualCountsMax the same of the simulated run that differs most from the others
 * @param otherBalances balances on live nodes that no simulated run had, apart from what sessions have paid, in words
 * @param delays of all their messages
 */
public record SessionComparison(
        List<Session> sessions, int unusualCounts, int unusualCountsMax, List<String> otherBalances, Delays delays) {
    /**
     * One session.
     *
     * @param id in hexadecimal digits
     * @param consumer name of the node
     * @param machines that took part on live nodes
     * @param simulatedMessages that the machines of the session took in the simulator
     * @param liveMessages that they took on live nodes
     * @param simulatedCredits what it has paid in the simulator, from the least to the most
     * @param liveCredits what it has paid on live nodes
     * @param otherOutcomes machines, ledgers and payments that ended as in none of the simulator's runs, in words
     * @param otherCounts messages of which there were more or fewer than in all of these runs, in words
     */
    public record Session(
            String id,
            String consumer,
            int machines,
            Range simulatedMessages,
            int liveMessages,
            String simulatedCredits,
            String liveCredits,
            List<String> otherOutcomes,
            List<String> otherCounts) {
        public Session {
            otherOutcomes = List.copyOf(otherOutcomes);
            otherCounts = List.copyOf(otherCounts);
        }
    }

    /** From the fewest to the most over all runs. */
    public record Range(int from, int to) {
        static Range of(IntStream values) {
            IntSummaryStatistics all = values.summaryStatistics();
            return new Range(all.getMin(), all.getMax());
        }

        boolean contains(int value) {
            return from <= value && value <= to;
        }

        @Override
        public String toString() {
            return from == to ? "" + from : from + " to " + to;
        }
    }

    /**
     * Times that messages took from the step that sent them to the step that took them, in milliseconds.
     *
     * @param transit the network's part of the times of live nodes; this computer needed the rest
     * @param distance of the network's part from the simulated times, by Kolmogorov and Smirnov: the largest difference of
     *     their shares below a time
     * @param distanceMax the same of the simulated run that differs most from the others
     */
    public record Delays(Quantiles simulated, Quantiles live, Quantiles transit, double distance, double distanceMax) {
        /** Whether the network took as long as in the simulator. */
        public boolean areSame() {
            return areMeasured(simulated.count(), transit.count()) && distance <= distanceMax;
        }

        /** Whether two sets of so many delays are enough to be compared. */
        public static boolean areMeasured(int one, int other) {
            return Math.min(one, other) >= 2;
        }

        static Delays of(List<SessionTally> runs, SessionTally live) {
            double distanceMax = 0;
            for (SessionTally run : runs) {
                distanceMax = Math.max(distanceMax, distance(run.delaysMillis(), delays(others(runs, run))));
            }
            return new Delays(
                    Quantiles.of(delays(runs)),
                    Quantiles.of(live.delaysMillis()),
                    Quantiles.of(live.transitMillis()),
                    distance(live.transitMillis(), delays(runs)),
                    distanceMax);
        }

        private static double[] delays(List<SessionTally> runs) {
            return runs.stream()
                    .flatMapToDouble(run -> Arrays.stream(run.delaysMillis()))
                    .toArray();
        }

        private static double distance(double[] one, double[] other) {
            return areMeasured(one.length, other.length)
                    ? new KolmogorovSmirnovTest().kolmogorovSmirnovStatistic(one, other)
                    : 1;
        }
    }

    /** One distribution. */
    public record Quantiles(int count, double p10, double median, double p90, double p99) {
        static Quantiles of(double[] values) {
            double[] sorted = values.clone();
            Arrays.sort(sorted);
            return new Quantiles(sorted.length, at(sorted, 0.1), at(sorted, 0.5), at(sorted, 0.9), at(sorted, 0.99));
        }

        private static double at(double[] sorted, double share) {
            return sorted.length == 0 ? 0 : sorted[(int) Math.min(sorted.length - 1L, (long) (share * sorted.length))];
        }
    }

    public SessionComparison {
        sessions = List.copyOf(sessions);
        otherBalances = List.copyOf(otherBalances);
    }

    /** Whether every session and every balance has come to the same, with about as many messages as in the simulator. */
    public boolean isSame() {
        return unusualCounts <= unusualCountsMax
                && otherBalances.isEmpty()
                && sessions.stream().allMatch(session -> session.otherOutcomes().isEmpty());
    }

    /** @param microsPerHour the price of a VM */
    static SessionComparison of(
            List<SimulatedSessions> simulated, SessionTally live, Ledgers ledgers, long microsPerHour) {
        MoneyComparison money = new MoneyComparison(
                simulated.stream().map(SimulatedSessions::ledgers).toList(),
                ledgers,
                MoneyComparison.slackMicros(microsPerHour, live.latenessMillis()));
        List<SessionTally> runs =
                simulated.stream().map(SimulatedSessions::tally).toList();
        List<Hash> ids = simulated.get(0).locks().stream()
                .map(lock -> lock.command().session().session())
                .toList();
        List<Session> sessions = new ArrayList<>();
        for (SimulatedSessions.Lock lock : simulated.get(0).locks()) {
            Hash id = lock.command().session().session();
            LongSummaryStatistics paid = money.simulatedMicros(id);
            sessions.add(new Session(
                    id.toHex(),
                    "node_" + lock.consumer(),
                    live.states(id).size(),
                    Range.of(runs.stream().mapToInt(run -> sum(run.messages(id)))),
                    sum(live.messages(id)),
                    MoneyComparison.range(paid.getMin(), paid.getMax()),
                    Amount.text(ledgers.paidMicros(id)),
                    Stream.concat(otherOutcomes(id, runs, live).stream(), money.differences(id).stream())
                            .toList(),
                    otherCounts(id, runs, live)));
        }
        int unusualMax = 0;
        for (SessionTally run : runs) {
            unusualMax = Math.max(unusualMax, unusualCounts(ids, others(runs, run), run));
        }
        return new SessionComparison(
                sessions, unusualCounts(ids, runs, live), unusualMax, money.otherBalances(), Delays.of(runs, live));
    }

    private static List<SessionTally> others(List<SessionTally> runs, SessionTally one) {
        return runs.stream().filter(run -> run != one).toList();
    }

    private static int unusualCounts(List<Hash> sessions, List<SessionTally> runs, SessionTally one) {
        return sessions.stream()
                .mapToInt(session -> otherCounts(session, runs, one).size())
                .sum();
    }

    private static int sum(Map<String, Integer> counts) {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    private static List<String> otherOutcomes(Hash session, List<SessionTally> runs, SessionTally live) {
        List<Map<SessionTally.Place, String>> simulated =
                runs.stream().map(run -> run.states(session)).toList();
        Map<SessionTally.Place, String> states = live.states(session);
        TreeSet<SessionTally.Place> places = new TreeSet<>(states.keySet());
        simulated.forEach(run -> places.addAll(run.keySet()));
        List<String> differences = new ArrayList<>();
        for (SessionTally.Place place : places) {
            Set<String> expected = new TreeSet<>();
            simulated.forEach(run -> expected.add(run.getOrDefault(place, "nothing")));
            String seen = states.getOrDefault(place, "nothing");
            if (!expected.contains(seen)) {
                differences.add(
                        place + ": " + String.join(" or ", expected) + " in the simulator, " + seen + " on live nodes");
            }
        }
        return differences;
    }

    private static List<String> otherCounts(Hash session, List<SessionTally> runs, SessionTally live) {
        List<Map<String, Integer>> simulated =
                runs.stream().map(run -> run.messages(session)).toList();
        Map<String, Integer> counts = live.messages(session);
        TreeSet<String> names = new TreeSet<>(counts.keySet());
        simulated.forEach(run -> names.addAll(run.keySet()));
        List<String> differences = new ArrayList<>();
        for (String name : names) {
            Range expected = Range.of(simulated.stream().mapToInt(run -> run.getOrDefault(name, 0)));
            int seen = counts.getOrDefault(name, 0);
            if (!expected.contains(seen)) {
                differences.add(name + ": " + expected + " messages in the simulator, " + seen + " on live nodes");
            }
        }
        return differences;
    }
}
