package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.api.Binding;
import io.omerta.node.api.JobPolicy;
import io.omerta.node.api.OwnerServer;
import io.omerta.node.api.StandInServer;
import io.omerta.node.rent.Credits;
import io.omerta.node.rent.RentedMachines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobToolsTest {
    @TempDir
    private Path folder;

    private MachineTools tools;

    private JsonNode call(String name, Map<String, Object> arguments) throws Exception {
        return new JsonMapper()
                .readTree(Tools.action(tools.tools(folder.resolve("desk"), folder.resolve("out")), name)
                        .run(new ToolArguments(arguments), line -> {}));
    }

    private void assertRetryRefused(String job, String sum, String reason) {
        String message = assertThrows(IOException.class, () -> call("swarm_retry", Map.of("job", job, "sum", sum)))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void aJobTakesProvidersByName() throws Exception {
        try (StandInDesk node = StandInDesk.open(folder.resolve("desk"));
                RentedMachines machines = new RentedMachines(folder.resolve("desk"))) {
            tools = new MachineTools(machines, folder.resolve("spent.json"), 10 * Credits.MICROS, List.of("none"));
            call("swarm_run", Map.of("command", "true", "sum", "1", "queue", true, "providers", List.of("lab")));
            assertEquals(
                    "[\"lab\"]", node.last("job_submit").at("/machine/from").toString());
        }
    }

    @Test
    void theAnswerNamesThePrivateInputsThatWereLeftOut() throws Exception {
        Path project = Files.createDirectories(folder.resolve("out/project"));
        Files.writeString(project.resolve(".env"), "KEY=1");
        try (StandInDesk node = StandInDesk.open(folder.resolve("desk"));
                RentedMachines machines = new RentedMachines(folder.resolve("desk"))) {
            tools = new MachineTools(machines, folder.resolve("spent.json"), 10 * Credits.MICROS, List.of("none"));
            JsonNode answer = call(
                    "swarm_run", Map.of("command", "true", "sum", "1", "queue", true, "inputs", List.of("project")));
            assertEquals("[\"project/.env\"]", answer.path("left_out").toString());

            call("swarm_retry", Map.of("job", "job1", "sum", "1", "queue", true, "stored_inputs", true));
            assertTrue(node.last("job_retry").path("stored_inputs").asBoolean());
        }
    }

    @Test
    void aJobThatItsLimitHasStoppedAnswersWithAnError() throws Exception {
        JsonNode stopped = new JsonMapper()
                .readTree(
                        """
    {"done": {"id": "abc", "state": "ended", "tasks": 3, "ends": [{"task": 0}], "results": "%s", "credits": "1",
     "stopped_because": "the limit is spent"}}"""
                                .formatted(Files.createDirectory(folder.resolve("results"))));
        try (OwnerServer node = StandInServer.ofLines(folder.resolve("desk"), request -> stopped);
                RentedMachines machines = new RentedMachines(folder.resolve("desk"))) {
            tools = new MachineTools(machines, folder.resolve("spent.json"), 10 * Credits.MICROS, List.of("none"));
            JsonNode answer = call("swarm_run", Map.of("command", "true", "count", 3, "sum", "1"));

            assertEquals(2, answer.path("unfinished").asInt());
            assertEquals(
                    "the limit is spent; swarm_retry runs the unfinished tasks",
                    answer.path("error").asText());
        }
    }

    @Test
    void inputsAreCachedOnlyOnRequest() throws Exception {
        try (StandInDesk node = StandInDesk.open(folder.resolve("desk"));
                RentedMachines machines = new RentedMachines(folder.resolve("desk"))) {
            tools = new MachineTools(machines, folder.resolve("spent.json"), 10 * Credits.MICROS, List.of("none"));
            call("swarm_run", Map.of("command", "true", "sum", "1", "queue", true));
            call("swarm_retry", Map.of("job", "job1", "sum", "1", "queue", true, "cache_inputs", true));

            assertEquals(
                    "false", node.last("job_submit").at("/plan/cache_inputs").toString());
            assertEquals("true", node.last("job_retry").at("/plan/cache_inputs").toString());
        }
    }

    @Test
    void aQueuedJobReturnsAtOnceAndItsRetrySendsOnlyChangesWithinTheLimit() throws Exception {
        try (StandInDesk node = StandInDesk.open(folder.resolve("desk"));
                RentedMachines machines = new RentedMachines(folder.resolve("desk"))) {
            tools = new MachineTools(machines, folder.resolve("spent.json"), 10 * Credits.MICROS, List.of("none"));
            call(
                    "swarm_run",
                    Map.of("command", "true", "sum", "6", "queue", true, "verify", "0.5", "repeat", List.of("slow")));
            assertEquals(
                    new JobPolicy(true, true, 0.5, false, true),
                    Binding.read(node.last("job_submit").path("policy"), JobPolicy.class));
            call("swarm_end", Map.of("job", "job1"));

            assertRetryRefused("other", "1", "you have no job");
            assertRetryRefused("job1", "11", "9.5 are left");
            assertRetryRefused("job1", "0.1", "cost so far");
            JsonNode answer = call("swarm_retry", Map.of("job", "job1", "sum", "2", "cpus", 4));

            assertEquals("9.5", answer.path("credits_left").asText());
            assertEquals(
                    new JsonMapper()
                            .readTree(
                                    """
                    {"command": "job_retry", "id": "job1", "stored_inputs": false, "micros_max": 2000000, "machine": {"cpus": 4, "allow": ["none"]}}"""),
                    node.last("job_retry"));
        }
    }
}
