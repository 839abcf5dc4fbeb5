package io.omerta.scenarios.campaign;

import io.omerta.scenarios.hunt.FoundScenario;
import io.omerta.scenarios.load.Adversary;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.folder.RunManifest;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/** Runs a campaign in each world that {@code adversary.vary} yields, until one is won. All share the limits for CPU time and the model. */
public final class ScenarioWorlds {
    private final Scenario scenario;
    private final CampaignSettings settings;
    private final Path folder;
    private final long startedMillis;
    private final List<List<String>> rows = new ArrayList<>();
    private final List<List<String>> facts = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private String trace = "";
    private String win = "";
    private int inconclusive;

    private ScenarioWorlds(Scenario scenario, AttackerKind kind, CampaignSettings settings) {
        this.scenario = scenario;
        this.settings = settings;
        this.folder = Campaign.folder(ScenarioTarget.of(scenario), kind.word() + "-worlds", settings);
        this.startedMillis = settings.context().clock().millis();
    }

    /** @param lines receives the result of each world */
    public static Reported run(
            Scenario scenario, AttackerKind kind, long count, CampaignSettings settings, Consumer<String> lines)
            throws Exception {
        Adversary adversary = Adversary.of(scenario);
        if (adversary.vary().isEmpty()) {
            throw new InvalidInputException("--worlds draws from adversary.vary, which " + scenario.name()
                    + " lacks; add, for example: adversary: {vary: [{key: network.nodes, values: [3, 5, 7]}]}");
        }
        return new ScenarioWorlds(scenario, kind, settings)
                .run(adversary.worlds(scenario, settings.seed(), count).iterator(), kind, lines);
    }

    private Reported run(Iterator<Adversary.World> worlds, AttackerKind kind, Consumer<String> lines) throws Exception {
        Attackers attackers = new Attackers(settings, folder);
        long before = settings.cpuClock().getAsLong();
        long leftNanos = settings.cpuNanos();
        while (win.isEmpty() && warnings.isEmpty() && leftNanos > 0 && !settings.isCancelled() && worlds.hasNext()) {
            Adversary.World world = worlds.next();
            CampaignSettings own = new CampaignSettings(
                    settings.seed(),
                    settings.attempts(),
                    leftNanos,
                    settings.model(),
                    settings.replays(),
                    folder,
                    settings.program(),
                    settings.context(),
                    settings.cpuClock(),
                    settings.progress());
            Reported campaign = Campaign.run(
                    ScenarioTarget.of(world.scenario(), settings.context().cancellation()), kind, own, attackers);
            add(world.label(), campaign);
            lines.accept(world.label() + ": " + campaign.result().highlights().answer());
            leftNanos = settings.cpuNanos() - (settings.cpuClock().getAsLong() - before);
        }
        if (win.isEmpty()) {
            facts.add(List.of("attacker", kind.word()));
            attackers.usage().ifPresent(usage -> facts.add(List.of("model", usage)));
        }
        return Reported.write(result(), Files.createDirectories(folder));
    }

    private void add(String label, Reported campaign) throws IOException {
        RunResult result = campaign.result();
        rows.add(List.of(
                label,
                result.highlights().answer(),
                folder.relativize(campaign.folder().resolve("index.html")).toString()));
        trace = Json.sha256(trace + label + result.manifest().traceSha256());
        warnings.addAll(result.warnings());
        inconclusive += result.outcome() == Outcome.INCONCLUSIVE ? 1 : 0;
        if (result.outcome() == Outcome.VIOLATED) {
            win = "World " + rows.size() + " (" + label + "): "
                    + result.highlights().answer();
            facts.addAll(result.tables().get(0).rows());
            if (!settings.isCancelled()) {
                FoundScenario.copy(campaign.folder().resolve(Campaign.REGRESSION), folder.resolve(Campaign.REGRESSION));
            }
        }
    }

    private RunResult result() {
        Outcome outcome = !win.isEmpty()
                ? Outcome.VIOLATED
                : inconclusive > 0 || rows.isEmpty() ? Outcome.INCONCLUSIVE : Outcome.HELD;
        String answer = !win.isEmpty()
                ? win
                : "No win in " + rows.size() + (rows.size() == 1 ? " world" : " worlds")
                        + (inconclusive > 0 ? ", " + inconclusive + " of them inconclusive." : ".");
        return new RunResult(
                scenario.name(),
                scenario.title(),
                scenario.description(),
                settings.completion(),
                RunManifest.of(
                        settings.context(),
                        startedMillis,
                        settings.replays() ? List.of() : List.of("--replay"),
                        new RunResult.ReplicationTrace(0, settings.seed(), rows.size(), Json.sha256(trace))),
                scenario.resolvedYaml(),
                List.of(new Verdict(
                        "withstands-attack", "always", "no plan wins in any drawn world", outcome, answer, "", "")),
                List.of(),
                List.of(
                        new Table(Table.SETUP, "Campaign", "", List.of("item", "value"), facts),
                        new Table(
                                "worlds",
                                "Worlds",
                                "In the order in which they were drawn.",
                                List.of("world", "result", "report"),
                                rows)),
                List.of(),
                warnings,
                new Highlights(answer, List.of(), List.of()));
    }
}
