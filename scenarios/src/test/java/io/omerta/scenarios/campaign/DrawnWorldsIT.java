package io.omerta.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.load.challenge.DrawnWorlds;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.Runs;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.kernel.SimulationFailure;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.run.PlanSpec;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrawnWorldsIT {
    private static final ChallengeLoader.Loaded STRANGERS = ChallengeLoader.loadText(
            "strangers.yaml", ChallengeLoader.load("strangers").yaml().replace("loss: 0 ucr", "loss: 1 cr"));

    @TempDir
    private Path out;

    private long clockNanos;
    private Consumer<String> progress = status -> {};

    /** Each reading of the CPU clock advances it by a nanosecond. */
    private Reported series(List<Flaw> flaws, int worlds, long cpuNanos, boolean replays) throws IOException {
        RunContext context = new RunContext(
                1,
                new RunCommandLine(List.of("redteam"), "", "", List.of()),
                "unknown",
                false,
                Clock.systemUTC(),
                (variant, completed, total, events) -> {},
                new CancellationToken(),
                variant -> ScenarioReplication.UNWATCHED);
        return WorldSeries.run(
                List.of(ChallengeLoader.load("bad-provider")),
                flaws,
                AttackerKind.SEARCH,
                worlds,
                new CampaignSettings(
                        4,
                        10,
                        cpuNanos,
                        null,
                        replays,
                        out,
                        "build",
                        context,
                        () -> clockNanos++,
                        status -> progress.accept(status.get())),
                line -> {});
    }

    @Test
    void worldsHaveNightsAndDeparturesAndTheBoundFollowsTheAllowance() {
        DrawnWorlds worlds = new DrawnWorlds(STRANGERS, 7);
        List<Challenge> drawn = IntStream.range(0, 40)
                .mapToObj(number -> worlds.draw(number).challenge())
                .toList();
        List<Challenge.Offline> periods = drawn.stream()
                .flatMap(world -> world.world().offline().stream())
                .toList();

        assertTrue(periods.stream().anyMatch(Challenge.Offline::isDeparture));
        assertTrue(periods.stream()
                .anyMatch(period -> !period.isDeparture()
                        && period.fromSeconds() > 1
                        && period.untilSeconds() - period.fromSeconds() > 8 * 3600));
        assertTrue(drawn.stream().map(world -> world.world().nodes()).distinct().count() > 4);
        assertEquals(
                4,
                drawn.stream()
                        .map(world -> world.world().allowanceMicros())
                        .distinct()
                        .count());
        drawn.forEach(world ->
                assertEquals(world.world().allowanceMicros(), world.bound().fixedMicros()));
        assertEquals(
                worlds.draw(9).yaml(), new DrawnWorlds(STRANGERS, 7).draw(9).yaml());
        assertNotEquals(
                worlds.draw(9).yaml(), new DrawnWorlds(STRANGERS, 8).draw(9).yaml());
    }

    @Test
    void aWinIsSavedWithItsWorld() throws IOException {
        Reported reported = series(List.of(Flaw.PROBING), 50, Long.MAX_VALUE, false);
        Scenario regression = ScenarioLoader.load(reported.folder().resolve("regression.yaml"), List.of());
        Challenge world = ChallengeLoader.loadText(
                        "world.yaml", Files.readString(reported.folder().resolve("world.yaml")))
                .challenge();

        assertEquals(Outcome.VIOLATED, reported.result().outcome());
        assertNotEquals(ChallengeLoader.load("bad-provider").challenge().briefing(), world.briefing());
        assertEquals(
                world.briefing(),
                ((PlanSpec) regression.mesh().workload()).challenge().briefing());
        assertEquals(Outcome.HELD, Runs.run(regression).result().outcome(), "it wins with the flaw, and only then");
    }

    @Test
    void anErrorSavesTheLatestPlanWithItsWorld() {
        progress = status -> {
            if (status.equals("world 2, attempt 3")) {
                throw new SimulationFailure(0, "audit", new IllegalStateException("a broken invariant"));
            }
        };

        String error = assertThrows(IllegalStateException.class, () -> series(List.of(), 2, Long.MAX_VALUE, false))
                .toString();

        assertTrue(error.contains("a broken invariant"), error);
        Path file = Path.of(error.replaceFirst("(?s).*the plan in (.*failure.yaml) .*", "$1"));
        PlanSpec saved = (PlanSpec) ScenarioLoader.load(file, List.of()).mesh().workload();
        assertEquals(
                new DrawnWorlds(ChallengeLoader.load("bad-provider"), 4)
                        .draw(2)
                        .challenge()
                        .briefing(),
                saved.challenge().briefing());
        assertNotEquals(List.of(), saved.plan().moves());
    }

    @Test
    void aSeriesStopsAtItsBudgetResumesAndReplays() throws IOException {
        assertEquals(
                Outcome.INCONCLUSIVE, series(List.of(), 2, 5, false).result().outcome());
        assertTrue(series(List.of(), 2, 15, false).text().startsWith("No win in 1 world."));
        Reported resumed = series(List.of(), 2, Long.MAX_VALUE, false);
        assertTrue(resumed.text().contains("after world 1"), resumed.text());
        assertTrue(series(List.of(), 9, Long.MAX_VALUE, true).text().contains("identical up to world 2"));

        Path log = resumed.folder().resolve("worlds-" + Json.sha256("build").substring(0, 8) + ".jsonl");
        Files.writeString(log, Files.readString(log).replace("\"trace\":\"", "\"trace\":\"0"));
        assertThrows(Campaign.Diverged.class, () -> series(List.of(), 2, Long.MAX_VALUE, true));
    }
}
