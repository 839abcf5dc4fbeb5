package io.omerta.scenarios.trader;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.protocol.money.PolicyNote.Cause;
import io.omerta.protocol.v3.node.MonetaryPolicy;
import io.omerta.protocol.v3.node.MonetaryPolicy.Reading;
import io.omerta.protocol.v3.node.MonetaryPolicy.Stance;
import io.omerta.scenarios.asking.Planner;
import io.omerta.sim.agents.llm.ChatTool;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.economics.nodes.api.PolicyMaker;
import io.omerta.sim.study.Records;
import java.util.List;
import java.util.Locale;

/** Asks a model or program at intervals for the stance of the monetary policy. It sees what the rule sees. Cassettes hash these texts. */
final class PolicySteering implements PolicyMaker {
    private static final String RAISE = "raise_percent";
    private static final String GROWTH = "growth_percent";
    private static final double MICROS = 1e6;

    private static final String RULES = """
            You set the monetary policy of a simulated peer-to-peer market. Members rent VMs from each other for credits (cr). \
            Each admitted member gets the grant once, and nothing else creates money. A raise of the grant pays the difference \
            to every member, also to false ones, and cannot be taken back. Providers ask more the more they hold.
            Every %d days you get the figures and set the policy until the next time. median_cr is the median member's balance, \
            waiting counts approved newcomers, and released and has_raised cover the last period_days.
            Call the tool policy, or answer {"choice": {"action": "policy", KEY: VALUE, ...}} with all these keys:
            raise_percent (0 to %d): by how much the grant rises in each period, up to grant_max_cr.
            growth_percent (0 to %d): newcomers admitted in a period, in percent of the members; at least %d are.
            notes: your only memory, up to %d characters; you see them next time.
            Your goal: %s""";

    final Answers<Stance> answers;

    private final int everyDays;
    private long dueDay;

    /** Until its first usable answer, it raises nothing and admits as fast as it may. */
    PolicySteering(Planner planner, MonetaryPolicy bounds, int everyDays) {
        this.everyDays = everyDays;
        this.answers = new Answers<>(
                planner,
                new Stance(0, bounds.growthPercent(), Cause.AGENT),
                (answer, base) -> read(answer, base, bounds));
    }

    static String rules(SteeredPolicy.ByModel maker, MonetaryPolicy bounds) {
        return String.format(
                Locale.ROOT,
                RULES,
                maker.everyDays(),
                bounds.raisePercent(),
                bounds.growthPercent(),
                bounds.admissionsMin(),
                ModelPlanner.NOTES_MAX,
                maker.mind().goal());
    }

    static ChatTool tool(MonetaryPolicy bounds) {
        ObjectNode schema = StrategyJson.objectSchema();
        StrategyJson.require(schema, RAISE, "integer").put("minimum", 0).put("maximum", bounds.raisePercent());
        StrategyJson.require(schema, GROWTH, "integer").put("minimum", 0).put("maximum", bounds.growthPercent());
        StrategyJson.require(schema, Answers.NOTES, "string").put("maxLength", ModelPlanner.NOTES_MAX);
        return new ChatTool("policy", "Set the monetary policy until the next decision", schema);
    }

    @Override
    public Stance stance(MonetaryPolicy bounds, Reading now) {
        if (now.day() >= dueDay) {
            dueDay = now.day() + everyDays;
            answers.ask((int) now.day(), situation(bounds, now));
        }
        return answers.latest().settings();
    }

    private ObjectNode situation(MonetaryPolicy bounds, Reading now) {
        ObjectNode figures = Json.object()
                .put("day", now.day())
                .put("members", now.members())
                .put("grant_cr", now.grantMicros() / MICROS)
                .put("median_cr", now.medianMicros() / MICROS)
                .put("waiting", now.waiting())
                .put("released", now.released())
                .put("has_raised", now.hasRaised());
        figures.putObject("bounds")
                .put("grant_max_cr", bounds.grantMaxMicros() / MICROS)
                .put("period_days", bounds.periodDays())
                .put("admissions", bounds.admissionsMin())
                .put(RAISE, bounds.raisePercent())
                .put(GROWTH, bounds.growthPercent());
        Stance present = answers.latest().settings();
        figures.putObject("strategy").put(RAISE, present.raisePercent()).put(GROWTH, present.growthPercent());
        return figures;
    }

    /** The table {@code stances}. */
    Records records() {
        List<Answers.Decision<Stance>> all = answers.decisions;
        double[][] rows = all.stream()
                .map(one -> new double[] {
                    one.day(), one.settings().raisePercent(), one.settings().growthPercent()
                })
                .toArray(double[][]::new);
        return new Records("stances", List.of("day", RAISE, GROWTH), rows)
                .withText("problem", all.stream().map(Answers.Decision::problem).toList())
                .withText(
                        Answers.NOTES, all.stream().map(Answers.Decision::notes).toList());
    }

    private static Stance read(JsonNode answer, Stance base, MonetaryPolicy bounds) throws StrategyJson.Illegal {
        StrategyJson.requireKeys(answer, "{\"" + RAISE + "\": 0}", List.of(RAISE, GROWTH, Answers.NOTES));
        return new Stance(
                answer.has(RAISE)
                        ? StrategyJson.whole(RAISE, answer.get(RAISE), 0, bounds.raisePercent())
                        : base.raisePercent(),
                answer.has(GROWTH)
                        ? StrategyJson.whole(GROWTH, answer.get(GROWTH), 0, bounds.growthPercent())
                        : base.growthPercent(),
                Cause.AGENT);
    }
}
