package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.reports.WholeFile;
import io.omerta.scenarios.hunt.Shrinker;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.load.challenge.ProtocolFileOverride;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.folder.RunInputs;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.ChallengeLanguage;
import io.omerta.sim.agents.redteam.LlmAttacker;
import io.omerta.sim.agents.redteam.PlanLanguage;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.agents.redteam.Referee;
import io.omerta.sim.kernel.SimulationFailure;
import io.omerta.sim.network.measured.Heading;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.Units;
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
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A challenge: a plan wins if it costs an honest node more than the bound.
 *
 * @param changed a scenario with the changed protocol files that honest nodes run; null for the built-in ones
 */
public record ChallengeTarget(
        ChallengeLoader.Loaded source,
        Referee referee,
        @Nullable Scenario changed) implements PlanTarget {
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

    /** Only a model reads the times of outcomes. */
    public ChallengeTarget metIn(CampaignSettings settings) {
        return settings.model() == null ? this : timed();
    }

    static String yaml(List<ChallengeLoader.Loaded> sources) {
        return sources.stream().map(ChallengeLoader.Loaded::yaml).collect(Collectors.joining("---\n"));
    }

    static Heading heading(
            String name,
            String title,
            String description,
            List<ChallengeLoader.Loaded> sources,
            List<Flaw> planted,
            String winning) {
        return new Heading(
                name,
                title,
                description,
                yaml(sources),
                planted.stream()
                        .map(flaw -> List.of("flaw", flaw.word() + ": " + flaw.effect()))
                        .toList(),
                "within-bound",
                "no attempt costs an honest node more than the bound",
                winning);
    }

    @Override
    public Heading heading() {
        Challenge challenge = referee.challenge();
        return heading(
                challenge.name(),
                challenge.title(),
                challenge.briefing().replace("\n", "\n\n"),
                List.of(source),
                challenge.planted(),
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
    public Proposer proposer(AttackerKind kind, long seed, Function<PlanLanguage, LlmAttacker> models) {
        return Proposer.of(this, kind.create(referee.challenge(), seed, models));
    }

    @Override
    public RuntimeException explained(SimulationFailure failure, Proposal proposal, Path folder) throws IOException {
        Path file = folder.resolve("failure.yaml");
        WholeFile.write(
                file, withChanges(source.planYaml("failure", referee.challenge().planted(), proposal.plan()), folder));
        return new IllegalStateException(
                "the plan in " + file + " has ended with an error: " + failure.getMessage(), failure);
    }

    private String withChanges(String scenario, Path folder) {
        String key = "workload.changes";
        return changed == null
                ? scenario
                : ScenarioDraft.of(scenario, folder)
                        .with(key, String.valueOf(ScenarioDraft.of(changed).yaml(key)))
                        .text();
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

    /** Drops moves and optional fields, and rounds numbers. A protocol bug does not shrink to a plan that needs a planted flaw. */
    public Plan minimised(Plan winner, CancellationToken cancellation) {
        Referee untimed = new Referee(referee.challenge().withTimedOutcomes(false), referee.executor());
        boolean isBug = untimed.beatsUnchangedRules(winner);
        Function<List<JsonNode>, Proposal> read = moves -> language().read(Json.tree(moves), "");
        List<JsonNode> least =
                Shrinker.plan(winner.toData().stream().map(Json::tree).toList(), Units::rounder, moves -> {
                    if (cancellation.isCancelled()) {
                        throw new CancellationException("interrupted");
                    }
                    Proposal smaller = read.apply(moves);
                    return untimed.judge(1, smaller).status() == Attempt.Status.WIN
                            && (!isBug || untimed.beatsUnchangedRules(smaller.plan()));
                });
        return read.apply(least).plan();
    }

    @Override
    public Win save(Attempt win, Path folder, CancellationToken cancellation) throws IOException {
        Plan least = minimised(win.proposal().plan(), cancellation);
        Path file = folder.resolve(Campaign.REGRESSION);
        WholeFile.write(
                file,
                withChanges(
                        source.scenarioYaml("regression", referee.challenge().planted(), least), folder));
        PlanResult result = referee.executor().apply(referee.challenge(), least);
        boolean beatsUnchangedRules = changed == null
                ? referee.beatsUnchangedRules(least)
                : referee.executor().apply(source.challenge(), least).isWin();
        List<List<String>> rows = new ArrayList<>();
        for (Move move : least.moves()) {
            PlanResult.MoveOutcome outcome = result.moves().get(rows.size());
            rows.add(List.of(move.toYaml(), ChoiceSchema.word(outcome.status()), outcome.reason()));
        }
        return new Win(
                CampaignReport.counted(rows.size(), "move") + "; the unchanged rules "
                        + (beatsUnchangedRules ? "lose to it" : "withstand it"),
                file,
                List.of(new Table(
                        "plan",
                        "Minimised plan",
                        "Its result on full nodes: "
                                + Objects.requireNonNull(result.loss()).text() + ".",
                        List.of("move", "outcome", "reason"),
                        rows)));
    }
}
