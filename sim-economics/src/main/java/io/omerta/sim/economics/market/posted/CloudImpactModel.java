package io.omerta.sim.economics.market.posted;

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
import java.util.List;

/** One replication of a {@link CloudImpactStudy}: both markets side by side, with common random numbers. */
final class CloudImpactModel implements ReplicationModel {
    private final MarketPair markets;
    private final StepLoop hours;

    CloudImpactModel(CloudImpactStudy study, EventKernel kernel, RandomStreams streams) {
        markets = MarketPair.of(study, streams);
        hours = new StepLoop(kernel, "hour", VirtualTime.HOUR, study.hours(), this::hour);
    }

    @Override
    public void start() {
        hours.start();
    }

    private long hour(int hour) {
        return markets.hour();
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
        Outcome.MAIN.forEach(outcome -> compare(seen, outcome));
        Outcome.FURTHER.forEach(outcome -> compare(seen, outcome));
        seen.add(new Observation(
                "home_profit",
                "profit of home providers per hour used",
                "$/h",
                markets.mixed().homeProfitPerUsedHour()));
        seen.add(new Observation(
                "home_completion",
                "jobs that home providers finished",
                "%",
                100 * markets.mixed().homeCompletion()));
        return seen;
    }

    private void compare(List<Observation> seen, Outcome outcome) {
        String name = outcome.metric();
        String title = outcome.title();
        seen.add(new Observation(
                name + ".alone",
                title + ", data centres alone",
                outcome.unit(),
                outcome.of().applyAsDouble(markets.alone())));
        seen.add(new Observation(
                name + ".mixed",
                title + ", with home providers",
                outcome.unit(),
                outcome.of().applyAsDouble(markets.mixed())));
        seen.add(new Observation(
                name + ".change", title + ", change with home providers", "%", markets.change(outcome)));
    }

    @Override
    public List<Panel> panels() {
        return List.of(new CountPanel(
                "change",
                "Effect of home providers",
                "Mean change against data centres alone. Idle capital is charged for data centres that nobody uses.",
                "outcome",
                Chart.Axis.linear("change", "%"),
                List.of("cost", "useful hours", "data centres' profit", "surplus", "surplus less idle capital"),
                "change",
                Outcome.MAIN.stream().mapToDouble(markets::change).toArray()));
    }
}
