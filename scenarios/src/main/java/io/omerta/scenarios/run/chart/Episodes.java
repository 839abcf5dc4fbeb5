package io.omerta.scenarios.run.chart;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.run.model.FaultTimes;
import io.omerta.scenarios.workload.Capabilities;
import io.omerta.scenarios.workload.Reportable;
import io.omerta.sim.agents.node.AgentSpec;
import io.omerta.sim.agents.policy.ScriptedMind;
import io.omerta.sim.economics.study.Episode;
import io.omerta.sim.record.Highlights.Stretch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;

/** Faults, attacks and policies, as far as a scenario says when they are: what readers of charts over time keep in mind. */
public final class Episodes {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double SECONDS_PER_DAY = 86_400;

    /** More that only some variants have would hide the curves. */
    private static final int FEW = 3;

    /** More names of variants are counted. */
    private static final int NAMED_MAX = 2;

    private Episodes() {}

    /** Those of all variants, and of those that only some of them have a few, with the variants' names. */
    public static List<Stretch> of(Map<String, Scenario> variants) {
        Map<Stretch, List<String>> concerned = new LinkedHashMap<>();
        variants.forEach((variant, scenario) -> of(scenario).stream().distinct().forEach(stretch -> concerned
                .computeIfAbsent(stretch, any -> new ArrayList<>())
                .add(variant)));
        boolean few = concerned.values().stream()
                        .filter(names -> names.size() < variants.size())
                        .count()
                <= FEW;
        List<Stretch> stretches = new ArrayList<>();
        concerned.forEach((stretch, names) -> {
            if (names.size() == variants.size()) {
                stretches.add(stretch);
            } else if (few) {
                String whose = names.size() <= NAMED_MAX
                        ? String.join(", ", names)
                        : names.size() + " of " + variants.size() + " variants";
                stretches.add(new Stretch(stretch.label() + " (" + whose + ")", stretch.from(), stretch.until()));
            }
        });
        stretches.sort(Comparator.comparingDouble(Stretch::from));
        return stretches;
    }

    private static List<Stretch> of(Scenario scenario) {
        List<Stretch> stretches = new ArrayList<>(FaultTimes.of(scenario));
        if (scenario.subject() instanceof Subject.Economy economy) {
            economy.study().episodes().forEach(episode -> stretches.add(inSeconds(episode)));
        } else if (scenario.subject() instanceof Subject.Mesh mesh) {
            mesh.agents().members().forEach(member -> stretches.addAll(acts(member)));
            Capabilities.of(scenario, Reportable.class).ifPresent(workload -> stretches.addAll(workload.stretches()));
        }
        return stretches;
    }

    private static Stretch inSeconds(Episode episode) {
        return new Stretch(
                episode.label(),
                episode.from() * SECONDS_PER_DAY,
                episode.until() == Episode.THE_END ? Double.POSITIVE_INFINITY : episode.until() * SECONDS_PER_DAY);
    }

    /** When agents act whose script says when. */
    private static List<Stretch> acts(AgentSpec agents) {
        if (!(agents.mind() instanceof ScriptedMind mind)) {
            return List.of();
        }
        LongSummaryStatistics times = new LongSummaryStatistics();
        for (ScriptedMind.Step step : mind.steps()) {
            if (step.atNanos() != null) {
                times.accept(step.atNanos());
                times.accept(step.atNanos() + step.delayNanos());
            }
        }
        return times.getCount() == 0
                ? List.of()
                : List.of(new Stretch(
                        agents.name() + " acts", times.getMin() / NANOS_PER_SECOND, times.getMax() / NANOS_PER_SECOND));
    }
}
