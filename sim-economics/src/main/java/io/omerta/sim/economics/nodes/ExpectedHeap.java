package io.omerta.sim.economics.nodes;

import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.DoubleStream;

/** Estimates from its settings the most heap that a run holds on any day, and errs on the low side. Sybil identities are up to traders, and are left out. */
final class ExpectedHeap {
    /** Of any identity, also one that has left or never trades. */
    private static final double IDENTITY_BYTES = 600;

    /** Of a present member that has traded: its limits and its trader's records. */
    private static final double TRADER_BYTES = 3_000;

    /** What a consumer and a provider remember of each other. */
    private static final double PARTNER_BYTES = 100;

    /** Of the signed statements of a rental, which full nodes never forget. */
    private static final double RENTAL_BYTES = 4_000;

    private final double[] bytesByDay;
    private double identities;
    private double rentals;

    private ExpectedHeap(NodesStudy study) {
        this.bytesByDay = new double[study.days()];
        study.groups().forEach(group -> add(group, study));
    }

    static EconomicStudy.Heap of(NodesStudy study) {
        ExpectedHeap expected = new ExpectedHeap(study);
        double bytes = Arrays.stream(expected.bytesByDay).max().orElseThrow();
        return study.fullNodes() == null
                ? new EconomicStudy.Heap(
                        bytes,
                        String.format(
                                Locale.ROOT,
                                "it keeps about %,.0f present and former members, and whom they have dealt with",
                                expected.identities),
                        "fewer members, or fewer that are replaced")
                : new EconomicStudy.Heap(
                        bytes,
                        String.format(
                                Locale.ROOT,
                                "its full nodes keep the history of about %,.0f rentals",
                                expected.rentals),
                        "fewer members or days, or no full_nodes");
    }

    /** Only a group that has a size to reach takes newcomers: as many as it grows by, and as many as leave. */
    private void add(GroupSpec group, NodesStudy study) {
        double staying = StrictMath.exp(-group.leavesPerYear() / Population.YEAR_DAYS);
        double jobsPerDay = group.admitted() * paidJobsPerDay(group, study);
        double people = 0;
        double present = 0;
        double jobsOfPresent = 0;
        double jobs = 0;
        for (int day = 0; day < study.days(); day++) {
            double newcomers = Math.max(0, group.plannedSize(day, study.days()) - present * staying);
            present = present * staying + newcomers;
            people += newcomers;
            jobsOfPresent = jobsOfPresent * staying + present * jobsPerDay;
            jobs += present * jobsPerDay;
            bytesByDay[day] += IDENTITY_BYTES * people
                    + TRADER_BYTES * Math.min(present, jobsOfPresent / 2)
                    + PARTNER_BYTES * Math.min(jobsOfPresent, present * study.neighbours())
                    + (study.fullNodes() == null ? 0 : RENTAL_BYTES * jobs);
        }
        identities += people;
        rentals += jobs;
    }

    /** The jobs of a member, as far as the sellers have machines for one a day each. */
    private static double paidJobsPerDay(GroupSpec group, NodesStudy study) {
        GroupSpec.Buys buys = group.buys();
        if (buys == null) {
            return 0;
        }
        RandomStream draws = new RandomStreams(0).stream("estimate");
        double wanted = DoubleStream.generate(() -> buys.perDay().sample(draws))
                .limit(100)
                .average()
                .orElseThrow();
        double machines = study.groups().stream()
                .mapToDouble(each -> each.sells() == null || each.sells().priceMicros() == 0
                        ? 0
                        : (double) each.finalSize() * each.sells().machines())
                .sum();
        return Math.min(
                wanted,
                machines
                        / study.groups().stream().mapToInt(GroupSpec::finalSize).sum());
    }
}
