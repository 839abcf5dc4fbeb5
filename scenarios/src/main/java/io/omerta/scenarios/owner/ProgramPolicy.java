package io.omerta.scenarios.owner;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.scenarios.asking.Dialogue;
import io.omerta.scenarios.asking.Planner;
import io.omerta.scenarios.asking.ProgramPlanner;
import io.omerta.scenarios.asking.Unusable;
import io.omerta.scenarios.program.ProgramCommand;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.NoDecisionException;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.PeerText;

/** Asks a program for each decision of one agent. The process starts with the first. */
final class ProgramPolicy implements DecisionModel {

    private static final int PROBLEM_MAX = 2_000;

    private final Planner planner;
    private final Dialogue dialogue;
    private boolean showsErrors;

    /** @param seed for the program's own random draws */
    ProgramPolicy(ProgramCommand program, long seed) {
        this.planner = new ProgramPlanner(program, "act", Json.object(), seed, () -> showsErrors);
        this.dialogue = new Dialogue(planner, Dialogue.Patience.IN_A_ROW);
    }

    void showErrors(boolean shows) {
        showsErrors = shows;
    }

    @Override
    public Decision decide(DecisionRequest request) {
        try {
            Decision decision = dialogue.ask(DecisionJson.situation(request), this::read);
            String illegal = request.problem(decision);
            if (illegal == null) {
                return decision;
            }
            dialogue.decline(PeerText.plain(illegal, PROBLEM_MAX));
        } catch (Unusable unusable) {
            // The dialogue has the reason.
        }
        throw new NoDecisionException(dialogue.problem());
    }

    private Decision read(JsonNode answer) throws Unusable {
        if (!DecisionJson.namesAction(answer)) {
            planner.rejected();
        }
        return DecisionJson.decision(answer);
    }

    /** Ends the process. */
    void close() {
        planner.close();
    }

    /** Whether the program has written more answers than it had questions; known once it is closed. */
    boolean isOutOfStep() {
        return planner.isOutOfStep();
    }
}
