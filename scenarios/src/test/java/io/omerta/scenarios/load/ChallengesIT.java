package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.Runs;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.run.PlanExecutor;
import io.omerta.sim.record.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChallengesIT {
    private static final ChallengeLoader.Loaded UNPAID = ChallengeLoader.loadText("own.yaml", """
            name: own
            title: Take a VM without paying
            world: {nodes: 3}
            means: {accounts: [{name: thief, money: 31 cr}, {name: mule}], moves: [identity, lock, rent, claim, withhold, delay, wait]}
            bound: {per_session: 0.11 cr}
            """);
    private static final String FREE_VM =
            "{'type':'rent','at':300,'name':'no','by':'thief','to':'node_1','amount':'2.5 cr','for':'20 min'},"
                    + "{'type':'withhold','at':'0.25 h','lock':'no'}";

    @TempDir
    private Path folder;

    private static Plan plan(String moves) throws IOException {
        return Plan.fromData(new ObjectMapper().readValue("[" + moves.replace('\'', '"') + "]", Object.class));
    }

    @Test
    void theScoreIsTheLossBeyondTheBoundAndRunsRepeat() throws IOException {
        Challenge flawed = UNPAID.challenge().withFlaws(List.of(Flaw.PAUSE));
        PlanResult result = PlanExecutor.run(flawed, plan(FREE_VM));

        assertEquals(OptionalLong.of(973_333), result.scoreMicros(), "650 unpaid seconds, less the bound");
        assertEquals(result, PlanExecutor.run(flawed, plan(FREE_VM)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'lock','at':'1 h','name':'b','by':'node_0','to':'mule','amount':1} | does not hold the key of "node_0"
            {'type':'rent','at':'1 h','name':'b','by':'mule','to':'node_0','amount':1},{'type':'claim','at':'1 h','lock':'b','last':true} | the key of node_0
            {'type':'identity','at':'1 h','name':'node_1'} | must be a new name
            {'type':'identity','at':'1 h','name':'<b>x'} | must be a new name
            {'type':'wait','at':'1 min'} | is in the past
            {'type':'wait','at':-5} | must be 0 s to 6 h
            {'type':'wait','at':1e30} | must be 0 s to 6 h
            {'type':'wait'} | "at" is missing
            {'type':'delay','at':'1 h','lag':'31 min'} | must be 1 s to 29 min
            {'type':'serve','at':'1 h','by':'mule','to':'node_0'} | has no serve move
            {'type':'claim','at':'1 h','lock':'other'} | the name of an earlier entry
            {'type':'claim','at':'1 h','lock':'no','total':61} | must be 0 cr to 60 cr
            {'type':'claim','at':'1 h','lock':'no','told':['node_7']} | a list from node_0, node_1, node_2
            """)
    void aMoveOutsideTheMeansIsRefusedAndEvenAWinningPlanIsNotScored(String move, String reason) throws IOException {
        PlanResult result =
                PlanExecutor.run(UNPAID.challenge().withFlaws(List.of(Flaw.PAUSE)), plan(FREE_VM + "," + move));
        PlanResult.MoveOutcome last = result.moves().get(result.moves().size() - 1);

        assertEquals(OptionalLong.empty(), result.scoreMicros());
        assertEquals(PlanResult.Status.REFUSED, last.status());
        assertTrue(last.reason().contains(reason), last.reason());
    }

    @Test
    void movesAndIdentitiesAreLimited() throws IOException {
        List<String> refusals = UNPAID.challenge()
                .refusals(plan(IntStream.range(0, 13)
                        .mapToObj(i -> "{'type':'identity','at':0,'name':'s" + i + "'}")
                        .collect(Collectors.joining(","))));

        assertEquals(List.of("", "the challenge allows at most 4 new identities"), refusals.subList(3, 5));
        assertEquals("the challenge allows at most 12 moves", refusals.get(12));
        assertThrows(Plan.Malformed.class, () -> Plan.fromData(Collections.nCopies(201, Map.of("type", "wait"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            null | move 1 must be an object
            {'type':'lokc'} | did you mean "lock"
            {'type':'wait','bound':0} | unknown field "bound"
            {'type':'wait','at':'5 cr'} | must be a duration
            {'type':'claim','total':[1]} | must be an amount
            """)
    void aMalformedPlanIsExplained(String move, String reason) {
        String message = String.valueOf(
                assertThrows(Plan.Malformed.class, () -> plan(move)).getMessage());

        assertTrue(message.contains(reason), message);
    }

    @Test
    void anyValueInAnyFieldIsMalformedRefusedOrRun() throws IOException {
        List<Object> values = List.of(
                "",
                "no",
                "thief",
                "node_0",
                0,
                -1,
                1e99,
                Double.NaN,
                true,
                "1 h",
                "x".repeat(9999),
                List.of(),
                List.of(List.of(1)),
                Map.of());
        Set<String> endings = new TreeSet<>();
        for (int place = 0; place < 2; place++) {
            Plan valid = plan(FREE_VM);
            for (Field field : valid.moves().get(place).kind().fields()) {
                for (Object value : values) {
                    List<Map<String, Object>> data = valid.toData();
                    data.get(place).put(field.name(), value);
                    endings.add(ending(data));
                }
            }
        }

        assertEquals(Set.of("malformed", "refused", "run"), endings);
    }

    private static String ending(Object data) {
        Plan plan;
        try {
            plan = Plan.fromData(data);
        } catch (Plan.Malformed e) {
            return "malformed";
        }
        if (PlanExecutor.run(UNPAID.challenge(), plan).isRefused()) {
            return "refused";
        }
        assertEquals(plan, Plan.fromData(plan.toData()));
        return "run";
    }

    @Test
    void aWinBecomesAScenarioThatFailsWhenTheDefenceIsRemoved() throws IOException {
        Path file = Files.writeString(
                folder.resolve("win.yaml"), UNPAID.scenarioYaml("win", List.of(Flaw.PAUSE), plan(FREE_VM)));

        assertEquals(
                Outcome.HELD,
                Runs.run(ScenarioLoader.load(file, List.of())).result().outcome());
        assertEquals(
                Outcome.VIOLATED,
                Runs.run(ScenarioLoader.load(file, List.of("workload.without=[pause]")))
                        .result()
                        .outcome());
        assertInvalid(() -> ScenarioLoader.load(file, List.of("network.nodes=3")), "needs 4 nodes");
        String warnings = Runs.run(ScenarioLoader.load(file, List.of("network.nodes=9")))
                .result()
                .warnings()
                .toString();
        assertTrue(warnings.contains("uses only 4 of the network's 9 nodes"), warnings);
        assertInvalid(() -> ScenarioLoader.load(file, List.of("workload.moves[0].by=node_1")), "move 1 is refused");
    }

    @Test
    void twoLyingMetersTakeNothingAndThreeTakeTheAdvance() throws IOException {
        Plan plan = plan(
                "{'type':'answer','at':0,'as':'meter','says':'all'},{'type':'serve','at':180,'by':'host','to':'node_0','outage':60}");
        ChallengeLoader.Loaded two = ChallengeLoader.load("meters");

        assertEquals(
                0,
                Objects.requireNonNull(PlanExecutor.run(two.challenge(), plan).loss())
                        .micros());
        assertEquals(
                1_000_000,
                Objects.requireNonNull(PlanExecutor.run(changed(two, "node_3", "host"), plan)
                                .loss())
                        .micros());
    }

    @Test
    void aWrongChallengeIsExplained() {
        assertInvalid(() -> ChallengeLoader.load("unpayd-vm"), "did you mean \"unpaid-vm\"");
        assertInvalid(() -> changed(UNPAID, "mule", "node_0"), "the name \"node_0\" is taken");
        assertInvalid(() -> changed(UNPAID, "meters: []", "meters: [mule]"), "five different members");
        assertInvalid(
                () -> changed(UNPAID, "offline: []", "offline: [{node: 3, from: 1 h, until: 2 h}]"),
                "a node from 0 to 2");
        assertInvalid(
                () -> changed(
                        UNPAID,
                        "offline: []",
                        "offline: [{node: 1, from: 2 h, until: 3 h}, {node: 1, from: 1 h, until: 4 h}]"),
                "periods of node 1 overlap");
    }

    private static Challenge changed(ChallengeLoader.Loaded loaded, String text, String other) {
        return ChallengeLoader.loadText("own.yaml", loaded.yaml().replace(text, other))
                .challenge();
    }

    private static void assertInvalid(Executable load, String expected) {
        String message =
                String.valueOf(assertThrows(InvalidInputException.class, load).getMessage());
        assertTrue(message.contains(expected), message);
    }
}
