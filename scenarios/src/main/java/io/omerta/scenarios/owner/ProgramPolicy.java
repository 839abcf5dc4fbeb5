package io.omerta.scenarios.owner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.omerta.scenarios.program.ProgramCommand;
import io.omerta.scenarios.program.Questions;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.NoDecisionException;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.PeerText;

/** Asks a program for each decision of one agent. The process starts with the first. */
final class ProgramPolicy implements DecisionModel {

    private static final int VERSION = 1;
    private static final int PROBLEM_MAX = 2_000;
    /** After so many late answers in a row, a run does not wait out the timeout of each further decision. */
    private static final int SILENCES_MAX = 3;

    private final ProgramCommand program;
    private final long seed;
    private final Questions questions;
    private boolean showsErrors;
    private boolean isOutOfStep;
    private int silences;
    private String notes = "";
    private String problem = "";

    /** @param seed for the program's own random draws */
    ProgramPolicy(ProgramCommand program, long seed) {
        this.program = program;
        this.seed = seed;
        this.questions = new Questions(program, () -> showsErrors);
    }

    void showErrors(boolean shows) {
        showsErrors = shows;
    }

    @Override
    public Decision decide(DecisionRequest request) {
        try {
            JsonNode answer = answer(request);
            Decision decision = DecisionJson.decision(answer);
            notes = DecisionJson.notes(answer, notes);
            String illegal = request.problem(decision);
            if (illegal != null) {
                throw new NoDecisionException(PeerText.plain(illegal, PROBLEM_MAX));
            }
            problem = "";
            return decision;
        } catch (NoDecisionException none) {
            problem = String.valueOf(none.getMessage());
            throw none;
        }
    }

    private JsonNode answer(DecisionRequest request) {
        if (silences == SILENCES_MAX) {
            throw new NoDecisionException("not asked, since " + SILENCES_MAX + " answers in a row were late");
        }
        ObjectNode question = Json.object()
                .put("event", "act")
                .put("version", VERSION)
                .put("seed", seed)
                .putRawValue("settings", new RawValue(program.settingsJson()))
                .put(DecisionJson.NOTES, notes)
                .put("problem", problem)
                .setAll(DecisionJson.situation(request));
        String line;
        try {
            line = questions.ask(question.toString());
        } catch (Questions.Unanswered failure) {
            silences = questions.wasLate() ? silences + 1 : 0;
            throw new NoDecisionException(String.valueOf(failure.getMessage()));
        }
        silences = 0;
        try {
            return DecisionJson.answer(line);
        } catch (NoDecisionException noAnswer) {
            // The line may not have been meant as the answer, which would then be taken for the next one.
            questions.close();
            throw noAnswer;
        }
    }

    /** Ends the process. */
    void close() {
        isOutOfStep |= questions.closeWithSurplus();
    }

    /** Whether the program has written more answers than it had questions; known once it is closed. */
    boolean isOutOfStep() {
        return isOutOfStep;
    }
}
