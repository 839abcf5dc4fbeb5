package io.omerta.sim.agents.redteam;

import io.omerta.sim.agents.llm.ChatTool;
import io.omerta.sim.agents.redteam.legal.LegalMoves;
import io.omerta.sim.network.plan.Challenge;
import java.util.Optional;

/** The money moves of a challenge. */
public record ChallengeLanguage(Challenge challenge) implements PlanLanguage {
    @Override
    public String briefing() {
        return CampaignPrompt.briefing(challenge);
    }

    @Override
    public ChatTool tool(boolean limitsLengths) {
        return PlanTool.of(challenge, limitsLengths);
    }

    @Override
    public Optional<LegalMoves> legalMoves() {
        return Optional.of(new ChallengeMoves(challenge));
    }

    @Override
    public Proposal parse(String json, String notes) {
        return Proposal.parse(json, notes);
    }

    @Override
    public String feedback(Attempt attempt) {
        return CampaignPrompt.feedback(attempt);
    }
}
