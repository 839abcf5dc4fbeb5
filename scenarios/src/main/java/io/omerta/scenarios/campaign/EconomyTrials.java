package io.omerta.scenarios.campaign;

import io.omerta.scenarios.hunt.Trial;
import io.omerta.scenarios.load.Adversary;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.trader.SteeredPolicy;
import io.omerta.scenarios.trader.SteeredTrader;
import io.omerta.scenarios.trader.StrategyJson;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.economics.nodes.api.TradingStudy;
import io.omerta.sim.economics.nodes.trader.Schedule;
import io.omerta.sim.replication.CancellationToken;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;

/** Runs one replication of an economy with a schedule in place of its attackers' trader. */
final class EconomyTrials {
    static final String SERVED = "trade.served_last_year";
    static final Schedule NO_ATTACK = new Schedule(List.of());

    /** They judge or vary the scenario with its own attackers. */
    private static final List<String> LEFT_OUT =
            List.of("expect", "attack", "figures", "compare", "sweep", "report", "agents", Adversary.KEY);

    private final String name;
    private final ScenarioDraft world;
    private final CancellationToken cancellation;

    /** Of the attacking group. */
    final String place;

    /** @throws InvalidInputException unless exactly one group attacks, and no other asks a model */
    EconomyTrials(Scenario scenario, TradingStudy study, CancellationToken cancellation) {
        String file = scenario.inputs().get(0).path();
        List<String> attackers = study.traders().entrySet().stream()
                .filter(group -> group.getValue().attackDay() >= 0)
                .map(Map.Entry::getKey)
                .toList();
        if (attackers.size() != 1) {
            throw new InvalidInputException(file + ": a campaign steers one group of attackers, and this economy has "
                    + (attackers.isEmpty()
                            ? "none; add a group such as {name: insiders, count: 10, sells: {machines: 4}, decides: {type: schedule, attacker: true}}"
                            : String.join(" and ", attackers) + "; remove all but one"));
        }
        for (Map.Entry<String, TraderSpec> group : study.traders().entrySet()) {
            if (group.getValue() instanceof SteeredTrader.ByModel && !attackers.contains(group.getKey())) {
                throw new InvalidInputException(file + ": the group " + group.getKey()
                        + " asks a language model, which each plan would ask again; give it another trader with --set");
            }
        }
        if (study.policyMaker() instanceof SteeredPolicy.ByModel) {
            throw new InvalidInputException(
                    file
                            + ": the monetary policy asks a language model, which each plan would ask again; set economy.policy.decides to {type: node}");
        }
        this.name = scenario.name();
        this.cancellation = cancellation;
        this.place = "economy.groups[" + List.copyOf(study.traders().keySet()).indexOf(attackers.get(0)) + "]";
        ScenarioDraft draft = ScenarioDraft.of(scenario);
        for (String key : LEFT_OUT) {
            draft = draft.has(key) ? draft.without(key) : draft;
        }
        this.world = draft.with("replications", "1");
    }

    ScenarioDraft draft(Schedule schedule) {
        String strategies = schedule.phases().stream()
                .map(phase -> Json.object()
                        .put("from", phase.fromDay() + " d")
                        .setAll(StrategyJson.deviations(phase.strategy()))
                        .toString())
                .collect(Collectors.joining(", ", "[", "]"));
        return world.with(place + ".decides", "{type: schedule, attacker: true, strategies: " + strategies + "}");
    }

    /** @throws CancellationException if the campaign is interrupted */
    Trial run(Schedule schedule, long seed) {
        Trial trial = Trial.of(
                draft(schedule).with("seed", Long.toString(seed)).loadAs(name),
                Long.MAX_VALUE,
                cancellation::isCancelled);
        if (trial == null || cancellation.isCancelled()) {
            throw new CancellationException("interrupted");
        }
        return trial;
    }

    /** The percentage of the honest members' jobs; NaN if they had none, or the run failed. */
    static double served(Trial trial) {
        return trial.metrics().getOrDefault(SERVED, Double.NaN);
    }
}
