package io.omerta.sim.agents.redteam;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.sim.agents.llm.ChatTool;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.legal.LegalMoves;
import io.omerta.sim.agents.redteam.legal.WholePlan;
import java.util.List;
import java.util.Optional;

/** What an attacker reads and writes. It gives no access to the referee. */
public interface PlanLanguage {
    /** The protocol, the goal and the moves. */
    String briefing();

    /**
     * The JSON Schema of a plan.
     *
     * @param limitsLengths whether the server accepts limits on lists; Anthropic's does not
     */
    ChatTool tool(boolean limitsLengths);

    /** Reads a list of moves. Any other value gives a proposal with a problem. */
    Proposal read(JsonNode plan, String notes);

    /** The same for any text. */
    default Proposal parse(String json, String notes) {
        if (json.length() > Proposal.TEXT_MAX) {
            return Proposal.malformed(
                    "the plan is longer than the limit of " + Proposal.TEXT_MAX + " characters", notes);
        }
        try {
            return read(Json.read(json), notes);
        } catch (JsonProcessingException e) {
            return Proposal.malformed("the plan is truncated or not JSON: " + e.getOriginalMessage(), notes);
        }
    }

    /** The moves that can follow a plan; empty if every instance of {@link #tool} is legal as it is. */
    default Optional<LegalMoves> legalMoves() {
        return Optional.empty();
    }

    /** The JSON Schema of a whole plan, as {@link #repair} takes it. */
    default JsonNode planSchema() {
        return legalMoves()
                .<JsonNode>map(WholePlan::schema)
                .orElseGet(() -> tool(true).schema().path("properties").path(PlanTool.MOVES));
    }

    /** Like {@link #parse}, but a plan that is well-formed and illegal becomes the most similar legal one, if any move remains. */
    default Proposal repair(String json, String notes) {
        Proposal given = parse(json, notes);
        return legalMoves()
                .filter(legal -> given.problem().isEmpty())
                .map(legal -> WholePlan.repaired(legal, given.moves()))
                .filter(plan -> !plan.repairs().isEmpty() && !plan.moves().isEmpty())
                .map(plan -> ofLegal(plan.moves(), notes).withRepairs(plan.repairs()))
                .orElse(given);
    }

    /** A proposal of legal moves, of which there may be none left. */
    default Proposal ofLegal(List<JsonNode> moves, String notes) {
        return moves.isEmpty()
                ? Proposal.ofEntries(moves, notes)
                : parse(Json.tree(moves).toString(), notes);
    }

    /** The result on the first line, then details in order of importance, so that the text can be cut at any line. */
    String feedback(Attempt attempt);
}
