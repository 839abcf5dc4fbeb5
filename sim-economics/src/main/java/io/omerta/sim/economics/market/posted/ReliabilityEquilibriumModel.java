package io.omerta.sim.economics.market.posted;

import io.omerta.sim.economics.study.StepLoop;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Chart;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** One replication of a {@link ReliabilityEquilibriumStudy}. */
final class ReliabilityEquilibriumModel implements ReplicationModel {
    private static final int PROVIDERS = 20;
    private static final int GROUPS = 3;
    private static final int OF_A_GROUP = 5;
    static final int HOURS_PER_ROUND = 300;
    private static final double VOLATILITY = 0.6;
    private static final double RIVAL_BIDS_PER_HOUR = 0.15;
    private static final double IMITATION = 0.1;
    private static final double NOISE = 0.05;
    private static final double EXPLORATION = 0.1;
    private static final double LEAST_THRESHOLD = 1.1;
    private static final double MOST_THRESHOLD = 5;

    private final PromiseMarket market;
    private final RandomStream moves;
    private final StepLoop hours;

    private final double firstSpread;
    private final double[] round;
    private final double[] mean;
    private final double[] spread;
    private double correlation = Double.NaN;

    ReliabilityEquilibriumModel(ReliabilityEquilibriumStudy study, EventKernel kernel, RandomStreams streams) {
        moves = streams.stream("market.imitation");
        int rounds = study.rounds();
        double[] thresholds = new double[PROVIDERS];
        for (int p = 0; p < PROVIDERS; p++) {
            thresholds[p] = 1.1 + 2.9 * moves.nextDouble();
        }
        firstSpread = spread(thresholds);
        List<PromiseMarket.Consumer> consumers = new ArrayList<>();
        for (int c = 0; c < GROUPS * OF_A_GROUP; c++) {
            consumers.add(study.restarts().of(c / OF_A_GROUP));
        }
        market = new PromiseMarket(thresholds, consumers, true, VOLATILITY, RIVAL_BIDS_PER_HOUR, streams);
        hours = new StepLoop(kernel, "hour", VirtualTime.HOUR, rounds * HOURS_PER_ROUND, this::hour);
        round = new double[rounds];
        mean = new double[rounds];
        spread = new double[rounds];
        Arrays.setAll(round, over -> over + 1);
        Arrays.fill(mean, Double.NaN);
        Arrays.fill(spread, Double.NaN);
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
            int over = hour / HOURS_PER_ROUND;
            correlation = correlation(thresholds(), earnings());
            imitate();
            double[] now = thresholds();
            mean[over] = mean(now);
            spread[over] = spread(now);
        }
        return Double.doubleToRawLongBits(market.earned(0) + market.threshold(0));
    }

    /** All move a tenth of the way to who earned most, and a little at random; that one only tries something near. */
    private void imitate() {
        int best = 0;
        for (int p = 1; p < PROVIDERS; p++) {
            best = market.earned(p) > market.earned(best) ? p : best;
        }
        double target = market.threshold(best);
        for (int p = 0; p < PROVIDERS; p++) {
            double own = market.threshold(p);
            double next = p == best
                    ? own + EXPLORATION * moves.nextGaussian()
                    : own + IMITATION * (target - own) + NOISE * moves.nextGaussian();
            market.setThreshold(p, Math.min(MOST_THRESHOLD, Math.max(LEAST_THRESHOLD, next)));
        }
    }

    private double[] thresholds() {
        double[] all = new double[PROVIDERS];
        Arrays.setAll(all, market::threshold);
        return all;
    }

    private double[] earnings() {
        double[] all = new double[PROVIDERS];
        Arrays.setAll(all, market::earned);
        return all;
    }

    private static double mean(double[] values) {
        return Arrays.stream(values).sum() / values.length;
    }

    private static double spread(double[] values) {
        return Math.sqrt(covariance(values, values));
    }

    private static double covariance(double[] one, double[] other) {
        double meanOfOne = mean(one);
        double meanOfOther = mean(other);
        double sum = 0;
        for (int i = 0; i < one.length; i++) {
            sum += (one[i] - meanOfOne) * (other[i] - meanOfOther);
        }
        return sum / one.length;
    }

    private static double correlation(double[] one, double[] other) {
        return covariance(one, other) / (spread(one) * spread(other));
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
        double[] last = thresholds();
        int dear = (GROUPS - 1) * OF_A_GROUP;
        int all = GROUPS * OF_A_GROUP;
        double metByCheap = market.thresholdMet(0, OF_A_GROUP);
        double metByDear = market.thresholdMet(dear, all);
        return List.of(
                new Observation(
                        "spread.first", "standard deviation of thresholds, before the first round", "", firstSpread),
                new Observation(
                        "spread.last", "standard deviation of thresholds, after the last round", "", spread(last)),
                new Observation(
                        "spread.change",
                        "change in the standard deviation of thresholds",
                        "%",
                        100 * (spread(last) / firstSpread - 1)),
                new Observation("threshold.mean", "mean threshold, last round", "", mean(last)),
                new Observation(
                        "threshold.least",
                        "lowest threshold, last round",
                        "",
                        Arrays.stream(last).min().orElse(Double.NaN)),
                new Observation(
                        "threshold.most",
                        "highest threshold, last round",
                        "",
                        Arrays.stream(last).max().orElse(Double.NaN)),
                new Observation(
                        "threshold.earnings", "correlation of threshold and earnings, last round", "", correlation),
                new Observation(
                        "threshold.cheap",
                        "mean threshold of providers whose consumers have cheap restarts",
                        "",
                        metByCheap),
                new Observation(
                        "threshold.dear",
                        "mean threshold of providers whose consumers have costly restarts",
                        "",
                        metByDear),
                new Observation(
                        "threshold.sorting", "mean threshold, costly minus cheap restarts", "", metByDear - metByCheap),
                new Observation(
                        "cost.cheap",
                        "cost of a useful hour of consumers with cheap restarts",
                        "$/h",
                        market.costPerUsefulHour(0, OF_A_GROUP)),
                new Observation(
                        "cost.dear",
                        "cost of a useful hour of consumers with costly restarts",
                        "$/h",
                        market.costPerUsefulHour(dear, all)));
    }

    @Override
    public List<Panel> panels() {
        return List.of(
                panel(
                        "threshold",
                        "Cancellation threshold",
                        "Ratio of a competing bid to the agreed rate at which a provider cancels; mean over"
                                + " providers after each round.",
                        "threshold",
                        mean),
                panel(
                        "spread",
                        "Spread of thresholds",
                        "Standard deviation of thresholds over providers, after each round.",
                        "standard deviation",
                        spread));
    }

    private Panel panel(String id, String title, String caption, String label, double[] values) {
        return new CurvePanel(
                id,
                title,
                caption,
                Chart.Axis.linear("round", ""),
                Chart.Axis.linear(label, ""),
                round,
                List.of(new CurvePanel.Curve(label, values, false)),
                0,
                Double.POSITIVE_INFINITY,
                false);
    }
}
