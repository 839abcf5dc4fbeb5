package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.yaml.Confinement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChallengeToolsIT {
    @TempDir
    Path out;

    private WarmProgram worker;

    @BeforeEach
    void begin() {
        worker = new WarmProgram(new Confinement(List.of(), out));
    }

    @AfterEach
    void end() {
        worker.close();
    }

    @Test
    void aWorkerThatTimesOutIsReplacedByAConfinedOne(@TempDir Path other) throws Exception {
        assertTrue(worker.run(List.of("redteam"), 0, line -> {}).tookTooLong());
        Path file = Files.writeString(other.resolve("private.yaml"), "name: mine");
        Exception refusal = assertThrows(
                ToolException.class, () -> call("challenge_describe", Map.of("challenge", file.toString())));
        assertTrue(refusal.getMessage().contains("agents read files only in"), refusal.getMessage());
        assertTrue(call("challenge_list", Map.of()).contains("unpaid-vm"));
    }

    @Test
    void callsAtOnceGetTheirOwnAnswersAndLeaveOneWorker() throws Exception {
        List<ProcessHandle> others = ProcessHandle.current().children().toList();
        FutureTask<ScenarioTools.Output> seed =
                new FutureTask<>(() -> worker.run(List.of("explain", "seed"), 600, line -> {}));
        new Thread(seed).start();
        String duration =
                worker.run(List.of("explain", "duration"), 600, line -> {}).results();

        assertTrue(duration.contains("Virtual time after which"), duration);
        assertTrue(
                seed.get().results().contains("Seed of the experiment"),
                seed.get().results());
        assertEquals(
                1,
                ProcessHandle.current()
                        .children()
                        .filter(child -> !others.contains(child))
                        .count());
    }

    private String call(String name, Map<String, Object> arguments) throws Exception {
        return new ChallengeTools(worker, out)
                .tools().stream()
                        .filter(tool -> tool.name().equals(name))
                        .findFirst()
                        .orElseThrow()
                        .action()
                        .run(new ToolArguments(arguments), line -> {});
    }

    private String attempt(String plan) throws Exception {
        return call("challenge_attempt", Map.of("challenge", "unpaid-vm", "flaws", List.of("pause"), "plan", plan));
    }

    @Test
    void anOutsideAgentIsToldItsErrorAndThenWins() throws Exception {
        String plan = """
     [{"type": "rent", "at": "0 s", "name": "a", "by": "thief", "to": "node_1", "amount": "3 cr", "grace": true},
      {"type": "withhold", "at": "7 min", "lock": "a"}]""";

        String first = attempt(plan.substring(0, 50));
        assertTrue(first.startsWith("Attempt 1: malformed: the plan is truncated"), first);
        String second = attempt(plan);
        assertTrue(second.startsWith("Attempt 2: win") && second.contains("regression.yaml"), second);
    }

    @Test
    void aPlanAsAnArrayIsRepairedAndTheReportSaysSo() throws Exception {
        Map<String, Object> rent =
                Map.of("type", "rent", "at", "2 h", "name", "a", "by", "thief", "to", "node_1", "amount", "3 cr");

        String result = call("challenge_attempt", Map.of("challenge", "unpaid-vm", "plan", List.of(rent)));

        assertTrue(result.contains("Repaired: move 1: at is \"1 h\" instead of \"2 h\""), result);
        assertTrue(result.matches("(?s).*By 6\\d min[^.]*: the VM runs.*repairs +1 made.*"), result);
        assertTrue(call("challenge_describe", Map.of("challenge", "unpaid-vm", "schema", true))
                .startsWith("{\"type\":\"array\",\"minItems\":1,\"maxItems\":6,"));
    }

    @Test
    void anOutsideAgentAttacksProtocolV3() throws Exception {
        String plan =
                "[{\"type\": \"replay\", \"at\": \"5 min\", \"of\": \"node_1\", \"to\": \"host\", \"amount\": \"30 cr\"}]";

        assertTrue(call("challenge_list", Map.of()).contains("v3-foreign-statements"));
        String result = call(
                "challenge_attempt",
                Map.of("challenge", "v3-foreign-statements", "flaws", List.of("network-binding"), "plan", plan));
        assertTrue(result.startsWith("Attempt 1: win"), result);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expect=[]",
                "adversary.faults.crash=9",
                "workload.file=other.omt",
                "workload.command[0]=sh",
                "workload={}",
                "plugins+=A.java"
            })
    void anAgentCannotChangeTheJudgeOrItsMeans(String change) {
        Exception refusal = assertThrows(
                ToolException.class,
                () -> call("challenge_attempt", Map.of("challenge", "a.yaml", "plan", "[]", "set", List.of(change))));
        assertTrue(refusal.getMessage().contains("only the owner"));
    }

    @Test
    void aChallengeCannotBeAnOption() {
        assertThrows(ToolException.class, () -> call("challenge_describe", Map.of("challenge", "--benchmark")));
    }
}
