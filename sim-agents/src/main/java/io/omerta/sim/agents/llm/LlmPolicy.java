package io.omerta.sim.agents.llm;

import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.NoDecisionException;
import io.omerta.sim.agents.decision.Usage;
import io.omerta.sim.agents.llm.ChatReply.Ending;

/** Lets a language model choose among the legal actions; asks once more if its answer cannot be carried out. */
final class LlmPolicy implements DecisionModel {
    private static final int ATTEMPTS = 2;

    private final LlmMind mind;
    private final Budget budget;
    private final ChatPort model;
    private final ExplainedPrompt prompt;

    /** @param model with the budget before it */
    LlmPolicy(LlmMind mind, Budget budget, ChatPort model, ExplainedPrompt prompt) {
        this.prompt = prompt;
        this.mind = mind;
        this.budget = budget;
        this.model = model;
    }

    @Override
    public Usage usage() {
        return budget.spent();
    }

    @Override
    public Decision decide(DecisionRequest request) {
        ChatRequest first = prompt.request(mind, request);
        String problem = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            String user = attempt == 0 ? first.user() : Prompt.again(first.user(), problem);
            ChatReply reply = model.ask(
                    new ChatPort.Caller(request.agent(), request.ordinal(), attempt),
                    new ChatRequest(first.settings(), first.system(), user, first.tools()));
            if (reply.ending() != Ending.CHOSE) {
                problem = "the model " + reply.ending().words();
                continue;
            }
            try {
                return prompt.decision(request, reply);
            } catch (NoDecisionException illegal) {
                problem = String.valueOf(illegal.getMessage());
            }
        }
        throw new NoDecisionException(problem);
    }
}
