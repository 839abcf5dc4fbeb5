package io.omerta.scenarios.trader;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.scenarios.asking.Planner;
import io.omerta.sim.economics.nodes.api.Member;
import io.omerta.sim.economics.nodes.api.Roster;
import io.omerta.sim.economics.nodes.api.Strategy;
import io.omerta.sim.economics.nodes.trader.Outsiders;
import io.omerta.sim.economics.nodes.trader.StrategyTeam;

/** Asks for a group's strategy at intervals. */
final class Steering implements StrategyTeam.Source {
    final String group;
    final Answers<Strategy> answers;

    private final int everyDays;
    private final int days;
    private Roster.Totals totals = Roster.Totals.NONE;

    Steering(String group, Planner planner, int everyDays, int days) {
        this.group = group;
        this.answers = new Answers<>(
                planner, Strategy.HONEST, (answer, base) -> StrategyJson.read(answer, base, Answers.NOTES));
        this.everyDays = everyDays;
        this.days = days;
    }

    @Override
    public Strategy today(Roster roster, Outsiders others) {
        if (roster.day() % everyDays == 0 && !roster.members().isEmpty()) {
            ObjectNode situation = Figures.of(roster, others, roster.totals().since(totals), days);
            situation.set("strategy", StrategyJson.write(answers.latest().settings()));
            totals = roster.totals();
            answers.ask(roster.day(), situation);
            Member any = roster.members().get(0);
            any.report(SteeredTrader.DECISIONS.name(), 1);
            any.report(SteeredTrader.UNUSABLE.name(), answers.latest().problem().isEmpty() ? 0 : 1);
        }
        return answers.latest().settings();
    }
}
