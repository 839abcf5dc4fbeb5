package io.omerta.sim.economics.market.posted;

import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.StepLoop;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Chart;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.CountPanel;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The first version of the published reliability market: whether reliable providers are paid more once consumers offer less to
 * those who break promises. Both kinds of consumer meet the same price elsewhere and the same rivals.
 *
 * @param rounds of 500 hours, at least 1
 */
public record ReliabilityPremiumStudy(int rounds) implements EconomicStudy {
    static final int HOURS_PER_ROUND = 500;
    private static final int OF_A_KIND = 5;
    private static final double VOLATILITY = 0.4;
    private static final double RIVAL_BIDS_PER_HOUR = 0.1;

    /** Kinds of provider by the ratio at which they break a promise. */
    private static final List<String> PROVIDERS = List.of("reliable", "average", "fickle");

    private static final double[] THRESHOLDS = {3.0, 1.8, 1.3};

    /** Kinds of consumer by what a restart costs them. */
    private static final List<String> CONSUMERS = List.of("low", "medium", "high");

    private static final List<PromiseMarket.Consumer> LOSSES = List.of(
            new PromiseMarket.Consumer(0.5, 0.5), new PromiseMarket.Consumer(2, 1), new PromiseMarket.Consumer(5, 2));

    @Override
    public String type() {
        return "reliability-premium";
    }

    @Override
    public ReplicationModel model(EventKernel kernel, RandomStreams streams) {
        return new Model(kernel, streams);
    }

    private final class Model implements ReplicationModel {
        private final PromiseMarket naive;
        private final PromiseMarket informed;
        private final StepLoop hours;

        Model(EventKernel kernel, RandomStreams streams) {
            naive = market(false, streams);
            informed = market(true, streams);
            hours = new StepLoop(kernel, "hour", VirtualTime.HOUR, rounds * HOURS_PER_ROUND, this::hour);
        }

        private static PromiseMarket market(boolean informed, RandomStreams streams) {
            double[] thresholds = new double[OF_A_KIND * THRESHOLDS.length];
            Arrays.setAll(thresholds, p -> THRESHOLDS[p / OF_A_KIND]);
            List<PromiseMarket.Consumer> consumers = new ArrayList<>();
            for (int c = 0; c < OF_A_KIND * LOSSES.size(); c++) {
                consumers.add(LOSSES.get(c / OF_A_KIND));
            }
            return new PromiseMarket(thresholds, consumers, informed, VOLATILITY, RIVAL_BIDS_PER_HOUR, streams);
        }

        @Override
        public void start() {
            hours.start();
        }

        private long hour(int hour) {
            if (hour % HOURS_PER_ROUND == 0) {
                naive.beginRound();
                informed.beginRound();
            }
            naive.hour();
            informed.hour();
            return Double.doubleToRawLongBits(naive.earned(0) + informed.earned(0));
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
            for (int kind = 0; kind < PROVIDERS.size(); kind++) {
                int from = kind * OF_A_KIND;
                int to = from + OF_A_KIND;
                String name = PROVIDERS.get(kind);
                String whom = name + " providers";
                seen.add(new Observation(
                        "rate.naive." + name, "rate of " + whom + ", all paid alike", "$/h", naive.rate(from, to)));
                seen.add(new Observation(
                        "rate.informed." + name,
                        "rate of " + whom + ", paid by reliability",
                        "$/h",
                        informed.rate(from, to)));
                seen.add(new Observation(
                        "completion.naive." + name,
                        "sessions completed by " + whom + ", all paid alike",
                        "%",
                        100 * naive.completion(from, to)));
                seen.add(new Observation(
                        "completion.informed." + name,
                        "sessions completed by " + whom + ", paid by reliability",
                        "%",
                        100 * informed.completion(from, to)));
            }
            seen.add(new Observation(
                    "premium",
                    "price premium of reliable over unreliable providers",
                    "%",
                    100 * (rateOf(0) / rateOf(PROVIDERS.size() - 1) - 1)));
            for (int kind = 0; kind < CONSUMERS.size(); kind++) {
                int from = kind * OF_A_KIND;
                int to = from + OF_A_KIND;
                seen.add(new Observation(
                        "gain." + CONSUMERS.get(kind),
                        "savings of consumers with a " + CONSUMERS.get(kind)
                                + " restart cost from paying by reliability",
                        "%",
                        100 * (1 - informed.costPerUsefulHour(from, to) / naive.costPerUsefulHour(from, to))));
            }
            return seen;
        }

        private double rateOf(int kind) {
            return informed.rate(kind * OF_A_KIND, (kind + 1) * OF_A_KIND);
        }

        @Override
        public List<Panel> panels() {
            double[] rates = new double[PROVIDERS.size()];
            Arrays.setAll(rates, this::rateOf);
            return List.of(new CountPanel(
                    "rates",
                    "Provider's rate by reliability",
                    "Mean rate when consumers offer less to providers that cancel more often.",
                    "providers",
                    Chart.Axis.linear("rate", "$/h"),
                    PROVIDERS,
                    "paid by reliability",
                    rates));
        }
    }
}
