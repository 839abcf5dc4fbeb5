package io.omerta.scenarios.run.verdict;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.sim.agents.decision.Mind.Evidence;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Metric;
import java.util.List;
import java.util.stream.Collectors;

/** Marks figures that rest on decisions of agents, so that nobody takes a script or a recording for a living model. */
public record EvidenceBadge(List<Evidence> evidence) {
    public static EvidenceBadge of(Scenario scenario) {
        return new EvidenceBadge(AgentServices.agentsOf(scenario).evidence());
    }

    private String words() {
        return " [" + evidence.stream().map(Evidence::label).collect(Collectors.joining("; ")) + "]";
    }

    public Metric on(Metric metric) {
        return evidence.isEmpty() ? metric : metric.called(metric.name(), metric.label() + words());
    }

    public Chart on(Chart chart) {
        if (evidence.isEmpty()) {
            return chart;
        }
        String caption = chart.caption() + words();
        if (chart instanceof Chart.Lines lines) {
            return new Chart.Lines(
                    lines.id(), lines.title(), caption, lines.x(), lines.y(), lines.series(), lines.steps());
        }
        if (chart instanceof Chart.StackedAreas areas) {
            return new Chart.StackedAreas(
                    areas.id(),
                    areas.title(),
                    caption,
                    areas.x(),
                    areas.y(),
                    areas.series(),
                    areas.at(),
                    areas.values(),
                    areas.partial());
        }
        if (chart instanceof Chart.Bars bars) {
            return new Chart.Bars(
                    bars.id(),
                    bars.title(),
                    caption,
                    bars.categoryLabel(),
                    bars.y(),
                    bars.categories(),
                    bars.series(),
                    bars.values(),
                    bars.low(),
                    bars.high(),
                    bars.partial());
        }
        return chart;
    }

    /** What to tell the reader of the report; nothing if no figure rests on agents. */
    public List<String> notes() {
        return evidence.stream().map(EvidenceBadge::note).toList();
    }

    private static String note(Evidence evidence) {
        return switch (evidence) {
            case SCRIPTED -> "Agents in this run follow rules from the scenario.";
            case REPLAYED -> "Agents in this run replay recorded decisions of a language model.";
            case SYNTHETIC -> "Agents in this run replay a cassette that no language model produced. Its figures show how"
                    + " the simulator works, and say nothing about any model.";
            case LIVE -> "Language models made decisions during this run. It can be reproduced only from its cassette.";
        };
    }
}
