package io.omerta.sim.economics.nodes;

/** Estimates from its settings how many people a run will have had at its end. Sybil identities are up to traders, and are left out. */
final class ExpectedIdentities {
    private ExpectedIdentities() {}

    static double of(NodesStudy study) {
        return study.groups().stream()
                .mapToDouble(group -> of(group, study.days()))
                .sum();
    }

    /** Only a group that has a size to reach takes newcomers: as many as it grows by, and as many as leave. */
    private static double of(GroupSpec group, int days) {
        double leavingPerDay = -StrictMath.expm1(-group.leavesPerYear() / Population.YEAR_DAYS);
        double people = group.count();
        double present = group.count();
        for (int day = 1; day < days; day++) {
            present *= 1 - leavingPerDay;
            double newcomers = Math.max(0, group.plannedSize(day, days) - present);
            present += newcomers;
            people += newcomers;
        }
        return people;
    }
}
