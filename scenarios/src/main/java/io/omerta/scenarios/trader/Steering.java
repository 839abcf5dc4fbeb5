package io.omerta.scenarios.trader;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.economics.nodes.api.Member;
import io.omerta.sim.economics.nodes.api.Roster;
import io.omerta.sim.economics.nodes.api.Strategy;
import io.omerta.sim.economics.nodes.trader.Outsiders;
import io.omerta.sim.economics.nodes.trader.StrategyTeam;
import java.util.ArrayList;
import java.util.List;

/** Asks for a group's strategy at intervals. An answer that cannot be used changes nothing, and is counted. */
final class Steering implements StrategyTeam.Source {
    static final String NOTES = "notes";

    /** After so many late answers and no other, a run does not wait out the timeout of each further decision. */
    private static final int SILENCES_MAX = 3;

    /**
     * What holds from a day on.
     *
     * @param problem why the answer was not used, or ""
     */
    record Decision(int day, Strategy strategy, String notes, String problem) {}

    final String group;
    final Planner planner;
    final List<Decision> decisions = new ArrayList<>();
    private final int everyDays;
    private final int days;
    private Decision latest = new Decision(0, Strategy.HONEST, "", "");
    private Roster.Totals totals = Roster.Totals.NONE;

    /** In a row, from the first decision. */
    private int lateAnswers;

    Steering(String group, Planner planner, int everyDays, int days) {
        this.group = group;
        this.planner = planner;
        this.everyDays = everyDays;
        this.days = days;
    }

    @Override
    public Strategy today(Roster roster, Outsiders others) {
        if (roster.day() % everyDays == 0 && !roster.members().isEmpty()) {
            ObjectNode situation = Figures.of(roster, others, roster.totals().since(totals), days);
            situation.set("strategy", StrategyJson.write(latest.strategy()));
            situation.put(NOTES, latest.notes()).put("problem", latest.problem());
            totals = roster.totals();
            latest = decide(roster.day(), situation);
            decisions.add(latest);
            Member any = roster.members().get(0);
            any.report(SteeredTrader.DECISIONS.name(), 1);
            any.report(SteeredTrader.UNUSABLE.name(), latest.problem().isEmpty() ? 0 : 1);
        }
        return latest.strategy();
    }

    private Decision decide(int day, ObjectNode situation) {
        if (lateAnswers == SILENCES_MAX) {
            return new Decision(
                    day, latest.strategy(), "", "not asked, since its first " + SILENCES_MAX + " answers were late");
        }
        try {
            JsonNode answer = planner.answer(situation);
            Strategy strategy = StrategyJson.read(answer, latest.strategy(), NOTES);
            if (answer.size() == (answer.has(NOTES) ? 1 : 0)) {
                throw new StrategyJson.Illegal("the answer sets nothing; to keep the strategy, answer with it");
            }
            return new Decision(day, strategy, notes(answer.path(NOTES)), "");
        } catch (StrategyJson.Illegal unusable) {
            if (planner.wasLate() && lateAnswers == decisions.size()) {
                lateAnswers++;
            }
            planner.rejected();
            return new Decision(day, latest.strategy(), latest.notes(), String.valueOf(unusable.getMessage()));
        }
    }

    private String notes(JsonNode given) throws StrategyJson.Illegal {
        if (given.isMissingNode()) {
            return latest.notes();
        }
        String text = given.asText();
        if (!given.isTextual() || text.codePointCount(0, text.length()) > planner.notesMax()) {
            throw new StrategyJson.Illegal("notes must be a text of at most " + planner.notesMax() + " characters");
        }
        return text;
    }
}
