package io.omerta.scenarios.run;

import io.omerta.protocol.rules.Grace;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A random history of 2 to 12 honest full nodes, as a scenario. Members trade through nights, weekends, churn and partitions; some
 * join late, and a founder may leave for good. It ends with a working day on which nothing happens. One history in four has a
 * partition of up to the grace period.
 */
final class HonestHistory {
    private static final int HOUR = 60;
    private static final int DAY = 24 * HOUR;
    private static final int WORK_DAYS = 5;

    private final RandomStream random;
    private final int nodes;
    private final int founders;
    private final int tradingDays;
    private final boolean hasOffices;
    private final int[] joinMinutes;

    /** Times count from this day of the week on; until then all nodes are off. */
    private final int firstDay;

    private final List<String> faults = new ArrayList<>();
    private final List<String> locks = new ArrayList<>();

    private HonestHistory(long seed) {
        random = new RandomStreams(seed).stream("history");
        nodes = 2 + Math.min(random.nextInt(11), random.nextInt(11));
        founders = random.nextBernoulli(0.3) ? 1 : 1 + random.nextInt(nodes);
        hasOffices = random.nextBernoulli(0.75);
        tradingDays = hasOffices ? 1 + random.nextInt(3) : 1;
        joinMinutes = new int[nodes];
        firstDay = hasOffices && random.nextBernoulli(0.5) ? WORK_DAYS - tradingDays : 0;
    }

    static String of(long seed) {
        return new HonestHistory(seed).text(seed);
    }

    private String text(long seed) {
        if (firstDay > 0) {
            faults.add("{type: crash, at: 0 s, duration: " + firstDay + " d, nodes: all}");
        }
        boolean founderLeaves = nodes > 2 && random.nextBernoulli(0.25);
        List<String> joins = joins(founderLeaves);
        int firstMinute = 10 * HOUR;
        int lastMinute = (tradingDays - 1) * DAY + 19 * HOUR;
        if (founderLeaves) {

            lock(10 * HOUR + 5, 0, 1, 6);
            lock(13 * HOUR, 1, 2, 1);
            firstMinute = 16 * HOUR;
            faults.add("{type: crash, at: " + at(between(firstMinute, lastMinute)) + " min, nodes: [node_0]}");
        }
        trade(founderLeaves);
        disturb(firstMinute, lastMinute);
        int lastDay = firstDay + tradingDays - 1;
        int quietDays = !founderLeaves ? 1 : hasOffices ? 6 : 2;
        while (quietDays > 0) {
            quietDays -= ++lastDay % 7 < WORK_DAYS ? 1 : 0;
        }
        lastDay = Math.max(
                lastDay, splitForDays(new RandomStreams(seed).stream("long partition"), firstMinute, lastMinute));
        return String.join(
                "\n",
                "schema_version: 3",
                "name: history-" + seed,
                "seed: " + seed,
                "replications: 1",
                "duration: " + (lastDay * DAY + (hasOffices ? 16 : 6) * HOUR - 1) + " min",
                "network: {preset: omerta, nodes: " + nodes + ", overlay: {type: complete}}",
                "faults: " + faults,
                "workload:",
                "  type: sessions",
                "  trace: values",
                "  balance: 20 cr",
                "  hourly_rate: 6 cr",
                "  session_duration: " + between(15, 40) + " min",
                "  locks: " + locks,
                "  metered:",
                "    lock_duration: 1 h",
                "    required_properties: [books-converge]",
                "    founders: " + ids(0, founders),
                "    joins: " + joins,
                "    office_hours: " + offices(),
                "");
    }

    private List<String> joins(boolean founderLeaves) {
        List<String> joins = new ArrayList<>();
        for (int node = founders; node < nodes; node++) {
            int inviter = founderLeaves && node > 1 ? between(1, node) : random.nextInt(node);
            boolean isLate = node > (founderLeaves ? 2 : 1) && random.nextBernoulli(0.5);
            joinMinutes[node] = Math.max(joinMinutes[inviter], isLate ? workingMinute() : 0);
            joins.add("{nodes: [node_" + node + "], at: " + at(joinMinutes[node]) + " min, inviter: node_" + inviter
                    + "}");
        }
        return joins;
    }

    /** All offices are open from 10 to 16. */
    private List<String> offices() {
        return IntStream.range(0, nodes)
                .filter(node -> hasOffices && random.nextBernoulli(0.9))
                .mapToObj(node -> "{nodes: [node_" + node + "], from: " + between(9 * HOUR, 10 * HOUR) + " min, until: "
                        + between(16 * HOUR, 17 * HOUR) + " min, days: " + WORK_DAYS + "}")
                .toList();
    }

    private void trade(boolean founderLeaves) {
        if (!founderLeaves) {
            lock(10 * HOUR + 5, 0, 1, 4);
        }
        for (int i = between(4, 6 + 2 * nodes); i > 0; i--) {
            int minute = workingMinute();
            int consumer = random.nextInt(random.nextBernoulli(0.5) ? founders : nodes);
            int provider = (consumer + between(1, nodes)) % nodes;
            if (minute > Math.max(joinMinutes[consumer], joinMinutes[provider])
                    && (!founderLeaves || minute > 14 * HOUR)) {
                lock(minute, consumer, provider, consumer < founders ? between(2, 7) : 1);
            }
        }
    }

    private void disturb(int firstMinute, int lastMinute) {
        int from = firstMinute + 10;
        if (random.nextBernoulli(0.5)) {
            faults.add("{type: churn, at: " + at(from) + " min, duration: " + (lastMinute - from)
                    + " min, nodes: {fraction: 0.7}, session: " + between(1, 7) + " h, absence: " + between(5, 180)
                    + " min}");
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            faults.add("{type: partition, at: " + at(Math.max(from, workingMinute())) + " min, duration: "
                    + between(2, 8 * HOUR) + " min, groups: [{count: " + between(1, nodes) + "}, others]}");
        }
    }

    /** Returns the working day after the partition, or 0 if there is none. */
    private int splitForDays(RandomStream draws, int firstMinute, int lastMinute) {
        if (!draws.nextBernoulli(0.25)) {
            return 0;
        }
        // The longest partition heals three hours before the first deadline.
        int latest = Grace.DAYS * DAY + 10 * HOUR;
        int from = firstMinute + 10 + draws.nextInt(lastMinute - firstMinute - 10);
        int until = draws.nextBernoulli(0.3) ? latest : latest - draws.nextInt(latest - from);
        faults.add("{type: partition, at: " + at(from) + " min, duration: " + (until - from) + " min, groups: [{count: "
                + (1 + draws.nextInt(nodes - 1)) + "}, others]}");
        int day = at(until) / DAY + 1;
        return !hasOffices || day % 7 < WORK_DAYS ? day : day + 7 - day % 7;
    }

    private void lock(int minute, int consumer, int provider, int credits) {
        locks.add("{at: " + at(minute) + " min, consumer: node_" + consumer + ", provider: node_" + provider
                + ", amount: " + credits + " cr}");
    }

    private int at(int minute) {
        return firstDay * DAY + minute;
    }

    private int workingMinute() {
        return random.nextInt(tradingDays) * DAY + between(10 * HOUR + 10, 16 * HOUR + 30);
    }

    private int between(int least, int bound) {
        return least + random.nextInt(bound - least);
    }

    private static List<String> ids(int first, int bound) {
        return IntStream.range(first, bound).mapToObj(node -> "node_" + node).toList();
    }
}
