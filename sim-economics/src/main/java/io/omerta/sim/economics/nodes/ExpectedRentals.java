package io.omerta.sim.economics.nodes;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.random.law.Sampler;

/** Estimates the paid rentals of a run from its settings: the demand, as far as sellers have room for it. */
final class ExpectedRentals {
    private static final int DRAWS = 1_000;

    private ExpectedRentals() {}

    static double of(NodesStudy study) {
        RandomStream random = new RandomStreams(0).stream("estimate");
        double rentals = 0;
        double wantedHours = 0;
        double offeredHours = 0;
        for (GroupSpec group : study.groups()) {
            double memberDays = meanSize(group, study.days()) * study.days();
            GroupSpec.Buys buys = group.buys();
            GroupSpec.Sells sells = group.sells();
            if (buys != null) {
                double wanted = memberDays * mean(buys.perDay(), random) * mean(buys.machines(), random);
                rentals += wanted * group.admitted();
                wantedHours += wanted * mean(buys.hours(), random) * mean(buys.size(), random);
            }
            if (sells != null && sells.priceMicros() > 0) {
                offeredHours += memberDays * 24 * sells.machines() * mean(sells.available(), random);
            }
        }
        return offeredHours >= wantedHours ? rentals : rentals * offeredHours / wantedHours;
    }

    /** A group grows exponentially. Leavers are replaced only in one that has a size to reach. */
    private static double meanSize(GroupSpec group, int days) {
        double first = Math.max(1, group.count());
        double growth = group.growsTo() != null
                ? StrictMath.log(group.finalSize() / first)
                : -group.leavesPerYear() * days / Population.YEAR_DAYS;
        return growth == 0 ? group.count() : first * StrictMath.expm1(growth) / growth;
    }

    private static double mean(Sampler law, RandomStream random) {
        double sum = 0;
        for (int i = 0; i < DRAWS; i++) {
            sum += law.sample(random);
        }
        return sum / DRAWS;
    }
}
