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
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Referee;
import io.omerta.sim.kernel.SimulationFailure;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.run.PlanSpec;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrawnWorldsIT {
    private static final ChallengeLoader.Loaded STRANGERS = ChallengeLoader.loadText(
            "strangers.yaml", ChallengeLoader.load("strangers").yaml().replace("loss: 0 ucr", "loss: 1 cr"));

    @TempDir
    private Path out;

    private long clockNanos;

    private Reported series(List<Flaw> flaws, int worlds, long cpuNanos, boolean replays) throws IOException {
        return WorldSeries.ofChallenges(
                List.of(ChallengeLoader.load("bad-provider")),
                flaws,
                AttackerKind.SEARCH,
                worlds,
                settings(cpuNanos, replays),
                line -> {});
    }

    /** Each reading of the CPU clock advances it by a nanosecond, and there is one for each attempt. */
    private CampaignSettings settings(long cpuNanos, boolean replays) {
        RunContext context = CampaignSettings.context(
                new RunCommandLine(List.of("redteam"), "", "", List.of()), "unknown", false, new CancellationToken());
        return new CampaignSettings(
                4, 10, cpuNanos, null, replays, out, "build", context, () -> clockNanos++, status -> {});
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
        ChallengeLoader.Loaded world = new DrawnWorlds(ChallengeLoader.load("bad-provider"), 4).draw(2);
        Referee broken = new Referee(world.challenge(), (challenge, plan) -> {
            throw new SimulationFailure(0, "audit", new IllegalStateException("a broken invariant"));
        });
        String error = assertThrows(
                        IllegalStateException.class,
                        () -> Campaign.run(
                                new ChallengeTarget(world, broken, null),
                                AttackerKind.SEARCH,
                                settings(Long.MAX_VALUE, false)))
                .toString();

        assertTrue(error.contains("a broken invariant"), error);
        Path file = Path.of(error.replaceFirst("(?s).*the plan in (.*failure.yaml) .*", "$1"));
        PlanSpec saved = (PlanSpec) ScenarioLoader.load(file, List.of()).mesh().workload();
        assertEquals(world.challenge().briefing(), saved.challenge().briefing());
        assertNotEquals(List.of(), saved.plan().moves());
    }

    private static void assertSays(Reported reported, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(reported.text().contains(part), reported.text()));
    }

    @Test
    void anInterruptionBetweenTwoAttemptsIsTold() throws IOException {
        RunContext context = settings(0, false).context();
        CampaignSettings interrupted =
                new CampaignSettings(4, 10, Long.MAX_VALUE, null, false, out, "build", context, () -> 0, status -> {
                    if (status.get().contains("attempt 2")) {
                        context.cancellation().cancel();
                    }
                });

        Reported reported = WorldSeries.ofChallenges(
                List.of(ChallengeLoader.load("bad-provider")),
                List.of(),
                AttackerKind.SEARCH,
                2,
                interrupted,
                line -> {});

        assertEquals(Outcome.INCONCLUSIVE, reported.result().outcome());
        assertSays(reported, "2 within-bound", "stopped early: interrupted");
    }

    /** In 33 declared settings. Each attempt takes a nanosecond, as does a world's run without an attack. */
    private Reported declared(long cpuNanos) throws IOException {
        Scenario scenario = ScenarioLoader.loadText("declared.yaml", """
                schema_version: 3
                name: declared
                replications: 1
                duration: 1 min
                network: {preset: omerta, nodes: 4, loss: off}
                workload: {type: protocol, file: hasty.omt, roles: {Participant: 2}, calls: [Coordinator.begin(Participant)], sessions: 2}
                adversary:
                  faults: {duplicate: 1}
                  vary:
                    - {key: network.nodes, values: [5, 6, 7, 8, 9, 10, 11, 12]}
                    - {key: workload.sessions, values: [1, 2, 3, 4]}
                """, Path.of("commit"), List.of());
        CampaignSettings settings = new CampaignSettings(
                1,
                Long.MAX_VALUE,
                cpuNanos,
                null,
                false,
                out,
                "build",
                settings(cpuNanos, false).context(),
                () -> clockNanos,
                status -> clockNanos++);
        return WorldSeries.ofScenario(scenario, AttackerKind.SEARCH, null, settings, line -> {});
    }

    @Test
    void aShortBudgetAttacksFewerSettingsInsteadOfRunningEachWithoutAnAttack() throws IOException {
        assertSays(declared(33), "No win in 3 worlds.", "31 held", "30 of the 32 other settings", "raise --budget");

        Reported tooShort = declared(5);
        assertEquals(Outcome.INCONCLUSIVE, tooShort.result().outcome());
        assertSays(tooShort, "the whole budget was spent in this one world");
    }

    @Test
    void aSeriesStopsAtItsBudgetResumesAndReplays() throws IOException {
        assertEquals(
                Outcome.INCONCLUSIVE, series(List.of(), 2, 5, false).result().outcome());
        assertSays(
                series(List.of(), 2, 15, false),
                "No win in 2 worlds.",
                "13 within-bound",
                "after attempt 5 of world 1");
        Reported resumed = series(List.of(), 2, Long.MAX_VALUE, false);
        assertSays(resumed, "20 within-bound", "after attempt 3 of world 2");
        Reported replayed = series(List.of(), 9, Long.MAX_VALUE, true);
        assertSays(replayed, "No win in 2 worlds.", "identical up to attempt 10 of world 2");
        assertEquals(
                resumed.result().manifest().traceSha256(),
                replayed.result().manifest().traceSha256());

        Path log = resumed.folder().resolve("worlds/world-2.jsonl");
        Files.writeString(log, Files.readString(log).replace("\"digest\":\"", "\"digest\":\"0"));
        assertThrows(Campaign.Diverged.class, () -> series(List.of(), 2, Long.MAX_VALUE, true));
    }
}
