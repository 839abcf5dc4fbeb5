package io.omerta.sim.economics.market.book;

import io.omerta.sim.economics.study.StepLoop;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationFindings.Check;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.List;

/** One replication of a {@link ComputeMarketStudy}. */
final class ComputeMarketModel implements ReplicationModel {
    static final double MICROS = 1e6;

    private static final int HOURS_PER_DAY = 24;

    private final ComputeMarket market;
    private final MarketHistory history;
    private final StepLoop hours;

    ComputeMarketModel(ComputeMarketStudy study, EventKernel kernel, RandomStreams streams) {
        market = new ComputeMarket(study, streams);
        history = new MarketHistory(market, study.days());

        hours = new StepLoop(kernel, "hour", VirtualTime.HOUR, study.days() * HOURS_PER_DAY, this::hour);
    }

    @Override
    public void start() {
        hours.start();
    }

    private long hour(int hour) {
        market.hour();
        if (hour % HOURS_PER_DAY == HOURS_PER_DAY - 1) {
            history.closeDay(hour / HOURS_PER_DAY);
        }
        return market.sum(ClassMarket::valueLessCostMicros);
    }

    @Override
    public boolean finished() {
        return hours.finished();
    }

    @Override
    public String undone() {
        return hours.undone();
    }

    @Override
    public List<Observation> observations() {
        ClassMarket.Volume volume = market.volume();
        double useful = market.sum(ClassMarket::usefulHours);
        double used = volume.soldHours() - volume.reservedIdleHours();
        List<Observation> seen = new ArrayList<>();
        seen.add(new Observation("hours.useful", "useful hours", "h", useful));
        seen.add(new Observation(
                "hours.lost",
                "share of used hours that were lost",
                "",
                (used - useful - market.sum(ClassMarket::unsavedHours)) / used));
        seen.add(new Observation(
                "hours.home",
                "share of hours sold by volunteers",
                "",
                volume.homeHours() / (double) volume.soldHours()));
        seen.add(new Observation(
                "hours.reserved",
                "share of sold hours that were reserved",
                "",
                volume.reservedHours() / (double) volume.soldHours()));
        seen.add(new Observation(
                "hours.reserved_idle",
                "share of reserved hours left unused",
                "",
                volume.reservedIdleHours() / (double) volume.reservedHours()));
        seen.add(new Observation(
                "datacentres", "data centres, last day", "", market.count(ClassMarket::datacentresOffering)));
        seen.add(new Observation("homes", "volunteers, last day", "", market.count(ClassMarket::homesOffering)));
        surplus(seen, "", "", market.surplus());
        for (ClassMarket one : market.classes()) {
            String suffix = "." + one.type().key();
            String of = ", " + one.type().name();
            seen.add(new Observation(
                    "cost" + suffix,
                    "cost of a useful hour" + of,
                    "$/h",
                    one.usefulHours() == 0 ? Double.NaN : one.volume().paidMicros() / MICROS / one.usefulHours()));
            surplus(seen, suffix, of, one.surplus());
        }
        return seen;
    }

    private static void surplus(List<Observation> seen, String suffix, String of, Surplus surplus) {
        seen.add(new Observation(
                "surplus.consumer" + suffix, "consumer surplus" + of, "$", surplus.consumerMicros() / MICROS));
        seen.add(new Observation(
                "surplus.datacentre" + suffix,
                "profit of data centres, idle hours included" + of,
                "$",
                surplus.datacentreMicros() / MICROS));
        seen.add(new Observation(
                "surplus.home" + suffix, "profit of volunteers" + of, "$", surplus.homeMicros() / MICROS));
        seen.add(new Observation("surplus.total" + suffix, "total surplus" + of, "$", surplus.totalMicros() / MICROS));
    }

    @Override
    public List<Panel> panels() {
        return history.panels();
    }

    @Override
    public List<Check> checks() {
        int unbalanced = market.count(ClassMarket::unbalancedHours);
        int overcommitted = market.count(ClassMarket::overcommittedHours);
        long total = market.surplus().totalMicros();
        long expected = market.sum(ClassMarket::valueLessCostMicros);
        return List.of(
                new Check(
                        "payments-balance",
                        "every hour, consumers' payments equal providers' earnings",
                        unbalanced == 0,
                        unbalanced + " of " + hours.completed() + " hours did not balance"),
                new Check(
                        "capacity-suffices",
                        "every hour, sales and reservations stay within capacity",
                        overcommitted == 0,
                        overcommitted + " of " + hours.completed() + " hours were oversold"),
                new Check(
                        "surplus-adds-up",
                        "total surplus equals the value of useful hours minus all costs",
                        total == expected,
                        "surplus " + total + ", value less cost " + expected + " micro-credits"));
    }
}
