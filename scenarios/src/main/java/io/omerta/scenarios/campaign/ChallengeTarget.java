package io.omerta.scenarios.campaign;

import io.omerta.reports.WholeFile;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.load.challenge.ProtocolFileOverride;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.folder.RunInputs;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.ChallengeLanguage;
import io.omerta.sim.agents.redteam.PlanLanguage;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.agents.redteam.Referee;
import io.omerta.sim.network.measured.Heading;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.run.FailedPlan;
import io.omerta.sim.network.plan.run.PlanSpec;
import io.omerta.sim.record.Table;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.schema.ChoiceSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * A challenge: a plan wins if it costs an honest node more than the bound.
 *
 * @param changed a scenario with the changed protocol files that honest nodes run; null for the built-in ones
 */
public record ChallengeTarget(ChallengeLoader.Loaded source, Referee referee, @Nullable Scenario changed)
        implements Target {
    public static ChallengeTarget of(ChallengeLoader.Loaded source, List<Flaw> flaws) {
        return new ChallengeTarget(source, Referee.of(source.challenge().withFlaws(flaws)), null);
    }

    /**
     * With changed protocol files.
     *
     * @throws InvalidInputException if one is invalid
     */
    public ChallengeTarget withProtocols(List<Path> files) {
        if (files.isEmpty()) {
            return this;
        }
        Scenario scenario = ScenarioLoader.loadText(
                source.challenge().name(),
                source.scenarioYaml("changed", List.of(), new Plan(List.of())),
                Path.of(""),
                files.stream().map(ProtocolFileOverride::of).toList());
        Challenge.Protocol protocol =
                ((PlanSpec) scenario.mesh().workload()).challenge().protocol();
        return new ChallengeTarget(source, Referee.of(referee.challenge().withProtocol(protocol)), scenario);
    }

    /** With outcomes that have their times. */
    public ChallengeTarget timed() {
        return new ChallengeTarget(source, Referee.of(referee.challenge().withTimedOutcomes(true)), changed);
    }

    ChallengeTarget metBy(Attackers attackers) {
        return new ChallengeTarget(source, Referee.of(attackers.met(referee.challenge())), changed);
    }

    @Override
    public Heading heading() {
        Challenge challenge = referee.challenge();
        return new Heading(
                challenge.name(),
                challenge.title(),
                challenge.briefing().replace("\n", "\n\n"),
                source.yaml(),
                challenge.planted().stream()
                        .map(flaw -> List.of("flaw", flaw.word() + ": " + flaw.effect()))
                        .toList(),
                "within-bound",
                "no attempt costs an honest node more than the bound",
                "wins on full nodes" + (changed == null ? "" : " that run the changed protocol")
                        + (challenge.planted().isEmpty() ? "" : " with a planted flaw"));
    }

    @Override
    public String identity() {
        return source.yaml() + referee.challenge().planted() + (changed == null ? "" : RunInputs.identity(changed));
    }

    @Override
    public PlanLanguage language() {
        return new ChallengeLanguage(referee.challenge().withFlaws(List.of()));
    }

    @Override
    public Proposal completed(Proposal proposal) {
        return new Proposal(
                        proposal.plan().withGraceStated(), proposal.problem(), proposal.notes(), proposal.isWritten())
                .withRepairs(proposal.repairs());
    }

    @Override
    public Optional<String> whyInconclusive(Attempt attempt) {
        return FailedPlan.whyInconclusive(
                referee.challenge(), attempt.proposal().plan(), attempt.result());
    }

    @Override
    public Attempt judge(long number, Proposal proposal) {
        return referee.judge(number, proposal);
    }

    @Override
    public Win save(Attempt win, Path folder, CancellationToken cancellation) throws IOException {
        Referee.Finding finding = referee.checking(() -> {
                    if (cancellation.isCancelled()) {
                        throw new CancellationException("interrupted");
                    }
                })
                .minimise(win.proposal().plan());
        Path file = folder.resolve(Campaign.REGRESSION);
        String text = source.scenarioYaml("regression", referee.challenge().planted(), finding.plan());
        boolean beatsUnchangedRules = finding.beatsUnchangedRules();
        if (changed != null) {
            String key = "workload.changes";
            text = ScenarioDraft.of(text, folder)
                    .with(key, String.valueOf(ScenarioDraft.of(changed).yaml(key)))
                    .text();
            beatsUnchangedRules =
                    referee.executor().apply(source.challenge(), finding.plan()).isWin();
        }
        WholeFile.write(file, text);
        List<Move> moves = finding.plan().moves();
        List<List<String>> rows = new ArrayList<>();
        for (int i = 0; i < moves.size(); i++) {
            PlanResult.MoveOutcome outcome = finding.result().moves().get(i);
            rows.add(List.of(moves.get(i).toYaml(), ChoiceSchema.word(outcome.status()), outcome.reason()));
        }
        return new Win(
                moves.size() + (moves.size() == 1 ? " move" : " moves") + "; the unchanged rules "
                        + (beatsUnchangedRules ? "lose to it" : "withstand it"),
                file,
                List.of(
                        new Table(
                                "win",
                                "The win on full nodes",
                                "The result of the minimised plan.",
                                List.of("loss", "view"),
                                List.of(List.of(
                                        Objects.requireNonNull(finding.result().loss())
                                                .text(),
                                        CampaignReport.VIEW))),
                        new Table(
                                "plan",
                                "Minimised plan",
                                "The moves of the regression scenario.",
                                List.of("move", "outcome", "reason"),
                                rows)));
    }
}
