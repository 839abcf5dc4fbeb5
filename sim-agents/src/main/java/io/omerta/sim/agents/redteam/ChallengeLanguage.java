package io.omerta.sim.agents.redteam;

import io.omerta.sim.agents.llm.ChatTool;
import io.omerta.sim.agents.llm.CommonDialect;
import io.omerta.sim.agents.redteam.legal.LegalMoves;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.Plan;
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
    public boolean isStepwise() {
        return challenge.version() >= CommonDialect.FIRST_BOUNDED_VERSION;
    }

    @Override
    public Proposal parse(String json, String notes) {
        return challenge.protocolVersion() == 2
                ? Proposal.parse(json, notes, challenge.version())
                : Proposal.parse(json, notes, MoveKind.of(3), data -> Plan.fromData(data, MoveKind.of(3), 3));
    }

    @Override
    public String feedback(Attempt attempt) {
        return CampaignPrompt.feedback(attempt);
    }
}
