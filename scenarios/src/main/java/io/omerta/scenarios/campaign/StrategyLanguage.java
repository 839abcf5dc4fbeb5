package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.scenarios.trader.StrategyJson;
import io.omerta.sim.agents.llm.ChatTool;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.ProtocolRules;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.PlanLanguage;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.economics.nodes.api.Strategy;
import io.omerta.sim.economics.nodes.trader.Schedule;
import java.util.ArrayList;
import java.util.List;

/**
 * Plans against an economy: schedules of strategies. Cassettes hash these texts.
 *
 * @param world who trades, and what wins
 */
record StrategyLanguage(RuleSet rules, String world, int days) implements PlanLanguage {
    static final int STRATEGIES_MAX = 12;
    static final String FROM_DAY = "from_day";

    @Override
    public String briefing() {
        return """
                You attack a simulated peer-to-peer market, in which members rent VMs from each other for credits (cr). \
                A job that no member serves to its end goes to a cloud. Consumers prefer cheap providers, but avoid those \
                that broke a session off or that others complain about.
                """
                + ProtocolRules.under(rules)
                + world
                + "\nA plan is a JSON list of up to " + STRATEGIES_MAX
                + " strategies for your group; further ones are ignored."
                + " Each holds from its day until the next begins, and a key that it leaves out has its honest value."
                + " Before the first, your group is honest. The keys:\n"
                + FROM_DAY + " (0 to " + (days - 1) + "): When the strategy begins.\n"
                + StrategyJson.explanation()
                + "\nThe form, not a good plan: [{\"from_day\": 0, \"price_percent\": 120}]";
    }

    /** Every instance is legal, since strategies may come in any order. */
    @Override
    public ChatTool tool(boolean limitsLengths) {
        ObjectNode strategy = StrategyJson.objectSchema();
        StrategyJson.require(strategy, FROM_DAY, "integer").put("minimum", 0).put("maximum", days - 1);
        StrategyJson.requireSettings(strategy);
        ObjectNode plan = StrategyJson.objectSchema();
        ObjectNode moves = StrategyJson.require(plan, "moves", "array").put("minItems", 1);
        if (limitsLengths) {
            moves.put("maxItems", STRATEGIES_MAX);
        }
        moves.set("items", strategy);
        StrategyJson.require(plan, "notes", "string").put("maxLength", Proposal.NOTES_MAX);
        return new ChatTool("plan", "Run the economy with these strategies", plan);
    }

    @Override
    public Proposal read(JsonNode list, String notes) {
        if (!list.isArray()) {
            return Proposal.malformed("a plan is a JSON list of strategies", notes);
        }
        try {
            return Proposal.ofEntries(entries(schedule(list.valueStream().toList())), notes);
        } catch (StrategyJson.Illegal illegal) {
            return Proposal.malformed(String.valueOf(illegal.getMessage()), notes);
        }
    }

    Schedule schedule(List<JsonNode> entries) throws StrategyJson.Illegal {
        List<Schedule.Phase> phases = new ArrayList<>();
        for (JsonNode entry : entries.subList(0, Math.min(entries.size(), STRATEGIES_MAX))) {
            try {
                Strategy strategy = StrategyJson.read(entry, Strategy.HONEST, FROM_DAY);
                int day = entry.has(FROM_DAY) ? StrategyJson.whole(FROM_DAY, entry.get(FROM_DAY), 0, days - 1) : 0;
                phases.add(new Schedule.Phase(day, strategy));
            } catch (StrategyJson.Illegal illegal) {
                throw new StrategyJson.Illegal("strategy " + (phases.size() + 1) + ": " + illegal.getMessage());
            }
        }
        return new Schedule(phases);
    }

    /** Without the settings that have their honest values. */
    static List<JsonNode> entries(Schedule schedule) {
        return schedule.phases().stream()
                .<JsonNode>map(phase ->
                        Json.object().put(FROM_DAY, phase.fromDay()).setAll(StrategyJson.deviations(phase.strategy())))
                .toList();
    }

    @Override
    public String feedback(Attempt attempt) {
        StringBuilder text = new StringBuilder(
                "Attempt " + attempt.number() + ": " + attempt.status().word() + ": " + attempt.reason());
        attempt.proposal().entries().forEach(entry -> text.append("\n  ").append(entry));
        return text.toString();
    }
}
