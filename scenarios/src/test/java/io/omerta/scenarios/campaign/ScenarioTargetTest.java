package io.omerta.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.scenarios.hunt.Budget;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans against a user's scenario. */
class ScenarioTargetTest {
    private static final String MEANS =
            "adversary={controls: [node_2], faults: {crash: 1, partition: 1, clock: 1, slow: 1, recorded-churn: 1}, max_faults: 2, heal_by: 1 min}";
    private static final String CRASH = "{'type':'crash','at':'1 s','duration':'1 s','nodes':['node_1']}";
    private static final String CUT =
            "{'type':'partition','at':'530 ms','duration':'9 s','groups':[['node_7'],['others']],'in_flight':'drop','shape':null}";

    private static ScenarioTarget target(String file, String... changes) {
        return ScenarioTarget.of(ScenarioLoader.load(Path.of(file), List.of(changes)));
    }

    private static ScenarioTarget commit(String change) {
        return target("commit/hasty.yaml", "workload.sessions=1", change);
    }

    private static Attempt judge(ScenarioTarget target, String moves) {
        return target.judge(1, target.language().parse("[" + moves.replace('\'', '"') + "]", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        CRASH, CRASH | the limit for crash is 1
        CRASH, CUT, {'type':'clock','at':'1 s','duration':'1 s','nodes':['node_1']} | all faults together is 2
        {'type':'crash','at':'1 s','duration':'1 s','nodes':['node_1..node_5']} | the limit for crash is 1
        {'type':'crash','at':'1 s','duration':'1 s','nodes':'all'} | list the nodes by name
        {'type':'crash','at':'1 s','nodes':['node_1']} | crash-stop
        {'type':'crash','at':'1 s','duration':'1 s','nodes':['node_1'],'lose_durable_state':true} | disk-loss
        {'type':'crash','at':'59 s','duration':'2 s','nodes':['node_1']} | must end by 60 s
        {'type':'slow','at':'1 s','duration':'2 s','nodes':['node_1'],'processing_delay':'1 h'} | with its delay
        {'type':'crash','at':'9 h','duration':'2 s','nodes':['node_1']} | after the run ends
        {'type':'crash','at':'1 s','duration':'1 s','nodes':['node_77']} | node_77
        {'type':'crash','at':'1 s}], duration: 1 s','duration':'1 s','nodes':['node_1']} | at
        {'type':'crash','at':'1 s','duration':'1 s','nodes':['node_1'],'workload.file':'x'} | unknown key
        {'type':'clock','at':'1 s','duration':'1 s','nodes':['node_1'],'offset':'-1 h'} | may jump by 25 s
        {'type':'clock','at':'1 s','duration':'1 s','nodes':['node_1'],'drift_ppm':5} | drift
        {'type':'partition','at':'1 s','duration':'9 s','groups':[['node_1'],'others'],'flap_period':'1 s'} | flapping
        {'type':'pause','at':'1 s','duration':'1 s','nodes':['node_1']} | "pause" is not allowed
        {'type':'recorded-churn','at':'1 s','duration':'1 s','nodes':['node_1'],'file':'commit.omt'} | cannot name a file
        {'type':'run','nodes':['node_2'],'file':'commit.omt'} | "run" is not allowed
        {'type':'withhold','nodes':['node_2','node_3']} | you control only node_2
        {'type':'withhold','nodes':'all'} | must be a list
        {'type':'withhold','nodes':['node_2'],'messages':['REDY']} | READY
        {'type':'seed','value':1}, {'type':'seed','value':2} | one seed
        {'type':'seed','value':'1, plugins: [x.jar]'} | whole number
        {'type':'show','nodes':['nobody']} | unknown node
        """)
    void aMoveBeyondTheMeansIsRefusedWithItsReason(String moves, String reason) {
        Attempt attempt = judge(commit(MEANS), moves.replace("CRASH", CRASH).replace("CUT", CUT));

        assertEquals(Attempt.Status.REFUSED, attempt.status(), attempt.reason());
        assertTrue(attempt.reason().contains(reason), attempt.reason());
    }

    @Test
    void damagedPlansGetAnAnswerThatCanBeStored() {
        ScenarioTarget target = commit(MEANS);
        List<String> values = List.of(
                "null",
                "{}",
                "[]",
                "[[]]",
                "-1",
                "1e999",
                "'\\u0000'",
                "'\\ud800'",
                "'*a'",
                "''",
                "'a+=b'",
                "true",
                "'1 ns'",
                "'99999999999 h'",
                "0.0000001");
        String plan = CUT
                + ",{'type':'repeat','nodes':['node_2'],'probability':1,'after':'1 s'},{'type':'seed','value':1},{'type':'show','from':'1 s'}";
        List<MatchResult> tokens =
                Pattern.compile("'[^']*'|\\d").matcher(plan).results().toList();
        RandomStream random = new RandomStreams(5).stream("plans");
        for (int i = 0; i < 80; i++) {
            MatchResult token = tokens.get(random.nextInt(tokens.size()));
            Attempt attempt = judge(
                    target,
                    plan.substring(0, token.start())
                            + values.get(random.nextInt(values.size()))
                            + plan.substring(token.end()));

            assertEquals(target.language().feedback(attempt), target.language().feedback(stored(attempt)));
        }
    }

    private static Attempt stored(Attempt attempt) {
        JsonNode line = assertDoesNotThrow(() -> Json.read(
                new String(attempt.toJson().toString().getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8)));
        assertEquals(attempt.toJson(), Attempt.fromJson(line).toJson());
        return Attempt.fromJson(line);
    }

    @Test
    void aWinShowsItsStepsAndShrinksWithinTheMeans() {
        ScenarioTarget target = commit(MEANS);
        Attempt win = judge(target, CRASH + "," + CUT);
        String feedback = target.language().feedback(win);
        Attempt least = target.judge(2, target.language().parse(target.minimisedPlan(win), ""));

        assertTrue(feedback.contains("node_7 Participant in session 0: timeout PATIENCE -> ABORTED"), feedback);
        assertTrue(feedback.contains("1 COMMIT dropped"), feedback);
        assertEquals(Attempt.Status.WIN, least.status());
        assertEquals(1, least.proposal().entries().size());
        assertEquals(
                Attempt.Status.HELD,
                judge(commit("workload.file=commit.omt"), CUT).status());
        assertEquals(
                Attempt.Status.HELD,
                judge(commit("adversary.except=[protocol.OneOutcome]"), CUT).status());
    }

    @Test
    void aFailureWithoutThePlanScoresNothingEvenIfOnlyItsSeedShowsIt() {
        ScenarioTarget target = target(
                "commit/hasty.yaml",
                "workload.sessions=1",
                "seed=2",
                "replications=1",
                "faults=[{type: crash, at: 530 ms, duration: 1 s, nodes: [node_7]}]");
        Attempt attempt = judge(target, CRASH + ",{'type':'seed','value':1}");

        assertEquals(Optional.empty(), target.failureWithoutAttack());
        assertEquals(Attempt.Status.UNSCORED, attempt.status());
        assertTrue(attempt.reason().contains("fails without any attack, with seed 1"), attempt.reason());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        docs/raft/raft-omt.yaml | SLOW, SLOW
        docs/raft/raft-omt.yaml | SLOW, SLOW, SLOW
        docs/raft/raft-omt.yaml | SLOW, SLOW, SLOW, SLOW, SLOW
        docs/raft/raft-omt.yaml | {'type':'throttle','at':'0 s','nodes':['node_0'],'factor':1e-300}
        docs/raft/raft-omt.yaml | SLOW, SLOW, {'type':'throttle','at':'0 s','nodes':['node_0'],'factor':1e-300}
        docs/raft/raft.yaml | SLOW, SLOW, SLOW
        docs/raft/raft.yaml | SLOW, SLOW, {'type':'throttle','at':'0 s','nodes':['node_0'],'factor':1e-300}
        """)
    void delayingAMessageBeyondTheSimulatorsLastTimeIsNoWin(String file, String moves) {
        ScenarioTarget target = target(file, "network.nodes=3", "adversary.faults={slow: 5, throttle: 1}");
        Attempt attempt = judge(
                target,
                moves.replace("SLOW", "{'type':'slow','at':'0 s','nodes':['node_0'],'processing_delay':'36500 d'}"));

        assertEquals(Attempt.Status.UNSCORED, attempt.status(), attempt.reason());
        assertFalse(ScenarioTarget.failsWithoutAttack(attempt));
    }

    @Test
    void preventingWhatIsExpectedToHappenIsNoWin() {
        ScenarioTarget target = commit("expect=[{metric: network.sent, at_least: 12}]");

        assertEquals(
                Attempt.Status.HELD,
                judge(target, "{'type':'crash','at':'1 ms','duration':'1 min','nodes':'all'}")
                        .status());
    }

    @Test
    void searchFindsALieWhenNoFaultIsAllowed() {
        ScenarioTarget target = target(
                "commit/hasty.yaml",
                "workload.sessions=3",
                "network.nodes=5",
                "adversary={controls: [node_1], faults: none}");

        assertTrue(target.search(AttackerKind.SEARCH, 1, 200).orElseThrow().contains("withhold"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SEARCH | 12 | commit/commit.yaml | adversary={}
        SEARCH | 25 | commit/commit.yaml | adversary={controls: [node_1, node_2], faults: {crash-stop: 1, drift: 1, partition: 1, slow: 1, reorder: 1}, heal_by: 4 s}
        RANDOM | 4 | protocol/happy-path.yaml | adversary={}
        """)
    void everyRunOfTheFuzzerIsAnAllowedPlanWithTheSameTrace(AttackerKind kind, int runs, String file, String means) {
        ScenarioTarget target =
                target(file, "workload.sessions=2", "network.nodes=12", "variants=[]", "expect=[]", means);
        List<Attempt> attempts = new ArrayList<>();
        target.search(kind, 3, new Budget(runs, Long.MAX_VALUE, () -> 0, new CancellationToken()), attempts::add);

        assertEquals(runs, attempts.size());
        attempts.forEach(attempt -> assertEquals(attempt, target.judge(attempt.number(), attempt.proposal())));
    }

    @Test
    void theAuthorsBriefingReplacesTheSource(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("about.md"), "Participants vote.\r\n");
        String briefing = commit("adversary.briefing=" + file).language().briefing();

        assertTrue(briefing.endsWith("Participants vote.") && briefing.contains("OneOutcome"), briefing);
        assertFalse(briefing.contains("PATIENCE"));
        assertTrue(commit(MEANS).language().briefing().contains("PATIENCE"));
    }

    @Test
    void theTextsThatCassettesHashKeepTheirWording() {
        ScenarioTarget target = target(
                "commit/hasty.yaml",
                "schema_version=2",
                "network.contention=none",
                "workload.sessions=1",
                "adversary.controls=[node_2]");
        String texts = target.language().briefing()
                + target.language().tool(true)
                + target.language().feedback(judge(target, CUT));

        assertEquals(
                "dce87550e2b2",
                Json.sha256(texts).substring(0, 12),
                "users' cassettes hash this text, with the descriptions of faults and lies");
    }
}
