package io.omerta.sim.economics.nodes;

import io.omerta.sim.economics.nodes.api.Team;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** The state of one group in a replication. */
final class Group {
    private static final int OUTLOOK_DAYS = 90;

    final GroupSpec spec;
    final Team team;
    final boolean isAttacker;
    final boolean isNode;
    final Habits habits;

    /** The sums that its traders report, by name. */
    final Map<String, Double> reported = new TreeMap<>();

    /** Members, and people who declined or quit and use only the cloud; each until its lifetime is over. */
    final List<Identity> people = new ArrayList<>();

    /** Every identity that it has ever had. */
    final List<Identity> identities = new ArrayList<>();

    final double[] flows = new double[Flow.values().length];

    // Today's conditions.
    double demandFactor = 1;
    double hourCostDollars;
    boolean spendsAll;

    // Maxima over the run.
    long lostSecondsMax;
    long waitSecondsMax;
    long issuedDailyMaxMicros;
    long issuedMaxMicros;

    /** Candidates so far; each has random streams by its number, so that variants meet the same people. */
    int candidates;

    private record Past(double savedDollars, double memberDays) {}

    private final ArrayDeque<Past> past = new ArrayDeque<>();

    Group(GroupSpec spec, BiFunction<String, TraderSpec, Team> teams) {
        this.spec = spec;
        this.team = spec.trader()
                .call(
                        0,
                        () -> Objects.requireNonNull(
                                teams.apply(spec.name(), spec.trader().spec()), "team() returned null"));
        this.isAttacker = spec.isAttacker();
        this.isNode = spec.isNode();
        this.habits = spec.habits();
        spec.trader().spec().metrics().forEach(metric -> reported.put(metric.name(), 0.0));
    }

    void warmUpEnded() {
        reported.replaceAll((name, sum) -> 0.0);
        for (Identity identity : identities) {
            identity.wanted = 0;
            identity.served = 0;
        }
    }

    void add(Flow flow, double amount) {
        flows[flow.ordinal()] += amount;
    }

    void beginDay() {
        past.addLast(new Past(flows[Flow.SAVED.ordinal()], flows[Flow.MEMBER_DAYS.ordinal()]));
        if (past.size() > OUTLOOK_DAYS + 1) {
            past.removeFirst();
        }
    }

    /** What an average member saved in the last 90 days; NaN without members. */
    double outlookDollars() {
        double memberDays = past.getLast().memberDays() - past.getFirst().memberDays();
        return memberDays == 0
                ? Double.NaN
                : OUTLOOK_DAYS
                        * (past.getLast().savedDollars() - past.getFirst().savedDollars())
                        / memberDays;
    }
}
