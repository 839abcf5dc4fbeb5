package io.omerta.sim.economics.market.posted;

import io.omerta.sim.economics.study.Settings;
import io.omerta.sim.economics.study.StepLoop;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Chart;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.CountPanel;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** One replication of a {@link ReliabilityStudy}. */
final class ReliabilityModel implements ReplicationModel {
    static final int HOURS_PER_ROUND = 200;

    private final ReliabilityStudy study;
    private final ReliabilityMarket market;
    private final StepLoop hours;
    private final double[] threshold;
    private final double[] round;

    ReliabilityModel(ReliabilityStudy study, EventKernel kernel, RandomStreams streams) {
        this.study = study;
        market = new ReliabilityMarket(study.providers(), study.tiers(), streams);
        hours = new StepLoop(kernel, "hour", VirtualTime.HOUR, study.rounds() * HOURS_PER_ROUND, this::hour);
        threshold = new double[study.rounds()];
        Arrays.fill(threshold, Double.NaN);
        round = new double[study.rounds()];
        Arrays.setAll(round, over -> over + 1);
    }

    @Override
    public void start() {
        hours.start();
    }

    private long hour(int hour) {
        if (hour % HOURS_PER_ROUND == 0) {
            market.beginRound();
        }
        market.hour();
        if (hour % HOURS_PER_ROUND == HOURS_PER_ROUND - 1) {
            market.imitate();
            threshold[hour / HOURS_PER_ROUND] = market.meanThreshold();
        }
        return Double.doubleToRawLongBits(market.usefulHours(0) + market.meanThreshold());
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
        List<Observation> seen = new ArrayList<>();

        double lowHours = 0;
        int lowTiers = 0;
        for (int t = 0; t < study.tiers().size(); t++) {
            ReliabilityStudy.Tier tier = study.tiers().get(t);
            double rate = market.ratePerUsefulHour(t);
            double useful = usefulHoursPerRound(t);
            seen.add(new Observation("rate." + tier.name(), "rate, " + tier.name(), "$/h", rate));
            seen.add(new Observation(
                    "hours." + tier.name(), "useful hours per round and consumer, " + tier.name(), "h", useful));
            seen.add(new Observation(
                    "profit." + tier.name(), "profit of a useful hour, " + tier.name(), "$/h", tier.value() - rate));
            if (tier.name().startsWith("low.")) {
                lowHours += useful;
                lowTiers++;
            }
        }
        seen.add(new Observation(
                "hours.low", "useful hours per round of those who value compute least", "h", lowHours / lowTiers));
        seen.add(new Observation("threshold.mean", "mean threshold, last round", "", market.meanThreshold()));
        seen.add(new Observation(
                "threshold.spread", "standard deviation of thresholds, last round", "", market.thresholdSpread()));
        return seen;
    }

    /** Of one consumer of a tier, over the rounds that were run. */
    private double usefulHoursPerRound(int tier) {
        double rounds = (double) hours.completed() / HOURS_PER_ROUND;
        return market.usefulHours(tier) / (ReliabilityStudy.CONSUMERS_PER_TIER * rounds);
    }

    @Override
    public List<Panel> panels() {
        List<ReliabilityStudy.Tier> tiers = study.tiers();
        double[] hoursOf = new double[tiers.size()];
        Arrays.setAll(hoursOf, this::usefulHoursPerRound);
        Panel served = new CountPanel(
                "served",
                "Hours served by consumer type",
                "Useful hours per consumer in a round of " + HOURS_PER_ROUND
                        + " hours, by its value of compute and checkpoint interval.",
                "consumers",
                Chart.Axis.linear("useful hours", "h"),
                tiers.stream()
                        .map(tier ->
                                Settings.text(tier.value()) + " $/h, " + Settings.text(tier.checkpointHours()) + " h")
                        .toList(),
                "useful hours",
                hoursOf);
        Panel thresholds = new CurvePanel(
                "threshold",
                "Cancellation threshold",
                "Ratio of a competing bid to the agreed rate at which a provider cancels; mean over"
                        + " providers after each round.",
                Chart.Axis.linear("round", ""),
                Chart.Axis.linear("threshold", ""),
                round,
                List.of(new CurvePanel.Curve("mean threshold", threshold, false)),
                0,
                Double.POSITIVE_INFINITY,
                false);
        return List.of(served, thresholds);
    }
}
