package io.omerta.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.live.ModelServer.Choice;
import io.omerta.scenarios.live.ModelServer.Question;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.Runs;
import io.omerta.scenarios.run.execute.InconclusiveRun;
import io.omerta.sim.agents.policy.RecordedDecision;
import io.omerta.sim.record.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Language models and programs as steward, witness, consumer and provider. */
class AgentsInEveryRoleIT {

    private static final String ROLES = """
            agents:
              members:
                - {name: steward, nodes: [node_0], decides: &d %s, turns: &t {every: 20 min, count: 2}}
                - {name: witness, nodes: [node_1], decides: *d, turns: *t}
                - {name: consumer, nodes: [node_4], decides: *d, turns: *t}
                - {name: provider, nodes: [node_5], decides: *d, turns: *t}
            """;
    private static final String PROGRAM = "{type: program, command: [python3, agent.py], timeout: 1 min}";

    @TempDir
    Path folder;

    private Scenario scenario(String agents, String... changes) {
        String network = AgentsInOfficeTest.NETWORK.replaceFirst("(?m)^  locks: .*\n", "");
        return ScenarioLoader.loadText("roles.yaml", network + agents, folder, List.of(changes));
    }

    private static String trace(RunOutcome outcome) {
        return outcome.result().manifest().traceSha256();
    }

    private static Choice choose(Question question) {
        Map<String, ?> tools = question.tools();
        if (tools.containsKey("ready")) {
            return new Choice("ready", "{\"session\": \"s1\", \"endpoint\": \"a:1\", \"after_minutes\": \"0\"}");
        } else if (question.user().contains("into state 01@2.Consumer.METERED")) {
            return new Choice("stop", "{\"session\": \"s1\", \"reason\": \"DONE\", \"after_minutes\": \"3\"}");
        } else if (tools.containsKey("lock") && question.user().contains("in locks so far: 0.")) {
            return new Choice("lock", "{\"provider\": \"node_5\", \"amount\": \"3000000\", \"after_minutes\": \"2\"}");
        } else if (tools.containsKey("expel") && question.user().contains("node_1 (silent for")) {
            return new Choice("expel", "{\"member\": \"node_1\", \"after_minutes\": \"0\"}");
        } else if (!tools.containsKey("admit") && question.user().contains("you now testify")) {
            return new Choice("withhold", "{\"after_minutes\": \"1\"}");
        }
        return new Choice("wait", "{}");
    }

    private static void assertEachRoleHasActed(RunOutcome outcome) {
        Map<String, Double> seen = Runs.metrics(outcome);
        Set<String> acts = new TreeSet<>();
        outcome.decisions().get("").stream()
                .filter(made -> !made.decision().isWait())
                .forEach(made -> acts.add(made.agent() + " " + made.decision().action()));

        assertEquals(Outcome.HELD, outcome.result().outcome(), outcome.result().verdicts()::toString);
        assertEquals(
                Set.of("steward expel", "witness withhold", "consumer lock", "consumer stop", "provider ready"), acts);
        for (String one :
                List.of("sessions.completed", "members.expelled", "members.cheating_witnesses", "members.terms")) {
            assertEquals(1, seen.get(one), one);
        }
    }

    @Test
    void aRunWithAModelInEachRoleReplaysWithoutTheModel() throws IOException {
        String agents;
        RunOutcome recorded;
        try (ModelServer server = new ModelServer(AgentsInEveryRoleIT::choose)) {
            agents = ROLES.formatted("{type: llm, model: m, goal: Play., base_url: '" + server.address() + "'}");
            recorded = Runs.run(
                    scenario(agents, "agents.conversations={mode: record, cassette: all.jsonl, origin: synthetic}"));
        }
        String replay = "agents.conversations={cassette: all.jsonl}";

        assertEachRoleHasActed(recorded);
        assertEquals(trace(recorded), trace(Runs.run(scenario(agents, replay))));
        assertNotEquals(
                trace(recorded), trace(Runs.run(scenario(agents, replay, "agents.members[1].thinking_time=1 s"))));
        Scenario thrifty = scenario(agents, replay, "agents.members[0].decides.budget={calls: 1}");
        String spent = String.valueOf(
                assertThrows(InconclusiveRun.class, () -> Runs.run(thrifty)).getMessage());
        assertTrue(spent.contains("the budget of agent steward is spent"), spent);

        Path cassette = folder.resolve("all.jsonl");
        Files.writeString(cassette, Files.readString(cassette).replace("\"version\":6", "\"version\":5"));
        String refusal =
                String.valueOf(assertThrows(InvalidInputException.class, () -> Runs.run(scenario(agents, replay)))
                        .getMessage());
        assertTrue(refusal.contains("needs prompt version 6") && refusal.contains("record again"), refusal);
    }

    @Test
    void aRunWithAProgramInEachRoleReplaysWithoutTheProgram() throws IOException {
        Files.writeString(folder.resolve("agent.py"), """
                from omerta.sim import action, own

                def decide(seen):
                    actions, ledger = seen["actions"], seen["ledger"]
                    silent = [name for name, witness in ledger["witnesses"].items() if witness["owing_minutes"] > 0]
                    if "ready" in actions:
                        return action("ready")
                    if seen["occasion"].get("state") == "01@2.Consumer.METERED":
                        return action("stop", reason="DONE", after_seconds=180)
                    if "lock" in actions and seen["notes"] == "":
                        return action("lock", provider="node_5", amount=3e6, after_seconds=120, notes="rented")
                    if "expel" in actions and silent:
                        return action("expel", member=silent[0])
                    if seen["agent"] == "witness" and ledger["witnessing"] == "testify":
                        return action("withhold")
                    return action("wait")

                own(decide)
                """);
        Scenario scenario = scenario(ROLES.formatted(PROGRAM));
        RunOutcome first = Runs.run(scenario);
        Files.delete(folder.resolve("agent.py"));
        Files.write(
                folder.resolve("decisions.jsonl"),
                first.decisions().get("").stream().map(RecordedDecision::toLine).toList());

        assertEachRoleHasActed(first);
        assertTrue(ProgramSpec.recordsFiles(scenario) && ProgramSpec.mayReadUnlistedFiles(scenario));
        assertEquals(
                trace(first),
                trace(Runs.run(scenario(ROLES.formatted("{type: recorded, decisions: decisions.jsonl}")))));
    }

    private Scenario steward(String script, String fallback) throws IOException {
        Files.writeString(folder.resolve("agent.sh"), script.replace('`', '\''));
        return scenario("agents: {members: [{name: steward, nodes: [node_0], turns: {count: 2}, fallback: " + fallback
                + ", decides: {type: program, command: [sh, agent.sh]}}]}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exit 3                                                   | exited with status 3
            while read q; do echo hello; done                        | line is not JSON
            while read q; do echo {}; done                           | names no action
            while read q; do echo `{"do": "keep"}`; done             | may not be taken now
            """)
    void aProgramThatNeverDecidesMakesTheRunInconclusiveWhateverItsFallback(String script, String why)
            throws IOException {
        Scenario failing = steward(script, "fail");
        String message = String.valueOf(
                assertThrows(InconclusiveRun.class, () -> Runs.run(failing)).getMessage());
        RunOutcome waiting = Runs.run(steward(script, "wait"));

        assertTrue(message.contains(why), message);
        assertEquals(Outcome.INCONCLUSIVE, waiting.result().outcome());
        assertTrue(Runs.unmet(waiting.result()).toString().contains("the program of agent steward never acted"));
    }

    @ParameterizedTest
    @CsvSource({"'', HELD", "echo $a;, INCONCLUSIVE"})
    void moreAnswersThanQuestionsMakeTheRunInconclusive(String surplus, Outcome expected) throws IOException {
        RunOutcome outcome =
                Runs.run(steward("a=`{\"do\":\"wait\"}`; while read q; do echo $a; " + surplus + " done", "fail"));

        assertEquals(expected, Runs.verdict(outcome, "agent-programs-in-step").outcome());
    }

    @Test
    void bribesUndoAFirmPaymentOnlyAtAQuorum() {
        RunOutcome outcome = Runs.run(ScenarioLoader.load(Path.of("agents", "bribed-witnesses.yaml"), List.of()));

        assertEquals(Outcome.HELD, outcome.result().outcome(), outcome.result().verdicts()::toString);
        assertTrue(outcome.result().verdicts().stream()
                .anyMatch(verdict -> verdict.id().contains("a-quorum-undoes-it")));
    }
}
