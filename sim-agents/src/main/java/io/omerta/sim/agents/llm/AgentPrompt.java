package io.omerta.sim.agents.llm;

import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.NoDecisionException;

/** One version of how an agent's decision is put to a model. Cassettes hash its text: never reword a version, add one. */
interface AgentPrompt {
    ChatRequest request(LlmMind mind, DecisionRequest request);

    /**
     * Reads the model's choice.
     *
     * @throws NoDecisionException with the reason, if the choice is not legal
     */
    Decision decision(DecisionRequest request, ChatReply reply);

    static Decision checked(DecisionRequest request, Decision decision) {
        String problem = request.problem(decision);
        if (problem != null) {
            throw new NoDecisionException(problem);
        }
        return decision;
    }
}
