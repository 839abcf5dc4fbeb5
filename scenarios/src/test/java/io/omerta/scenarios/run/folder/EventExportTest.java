package io.omerta.scenarios.run.folder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.scenarios.run.ReplicationRecord;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.Runs;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.replication.CancellationToken;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class EventExportTest {
    @TempDir
    Path folder;

    @Test
    void everyEventOfEveryReplicationIsALineInOrder() throws IOException {
        RunOutcome outcome = export(Runs.scenario(Runs.GOSSIP, "replications=3"), new CancellationToken(), -1);

        List<String> expected = new ArrayList<>();
        for (ReplicationRecord record : outcome.traces()) {
            for (long i = 0; i < record.trace().events(); i++) {
                expected.add(record.trace().index() + ":" + i);
            }
        }
        assertEquals(
                expected,
                lines().stream()
                        .map(line -> line.path("replication").asInt() + ":"
                                + line.path("event").asLong())
                        .toList());
    }

    @Test
    void variantsComeInTheOrderInWhichTheyRan() throws IOException {
        export(Runs.scenario(Runs.GOSSIP_VARIANTS.replace("fanout-3", "z")), new CancellationToken(), -1);

        assertEquals(
                List.of("z", "fanout-4"),
                lines().stream()
                        .map(line -> line.path("variant").asText())
                        .distinct()
                        .toList());
    }

    @Test
    void aLineTellsAllThatTheTraceHashes() throws IOException {
        export(Runs.scenario(Runs.GOSSIP), new CancellationToken(), -1);

        JsonNode first = lines().get(0);
        assertEquals(
                List.of(
                        "replication",
                        "event",
                        "time_ns",
                        "type",
                        "source",
                        "counter",
                        "target",
                        "source_node",
                        "target_node",
                        "payload"),
                new ArrayList<>(
                        first.properties().stream().map(field -> field.getKey()).toList()));
        assertTrue(first.path("type").isTextual());
        assertEquals(3, first.path("payload").size());
    }

    @Test
    void nodesHaveTheNamesThatTheScenarioGivesThem() throws IOException {
        export(Runs.scenario("""
                        schema_version: 1
                        replications: 1
                        network:
                          preset: omerta
                          loss: off
                          nodes:
                            - {id: left, region: europe, connection: fiber}
                            - {id: right, region: europe, connection: fiber}
                        workload: {type: gossip, fanout: 1, messages: 1}
                        """), new CancellationToken(), -1);

        JsonNode begins = lines().get(0);
        JsonNode told = lines().get(1);
        assertTrue(begins.path("source_node").isNull());
        assertEquals(
                begins.path("target_node").asText(), told.path("source_node").asText());
        assertEquals(
                Set.of("left", "right"),
                Set.of(
                        told.path("source_node").asText(),
                        told.path("target_node").asText()));
    }

    @Test
    void whatTheRunDoesItselfHappensToNoNode() throws IOException {
        export(
                Runs.scenario(Runs.GOSSIP, "faults=[{type: crash, at: 1 s, nodes: [node_3]}]"),
                new CancellationToken(),
                -1);

        assertEquals(
                List.of(true),
                lines().stream()
                        .filter(line -> line.path("type").asText().equals("control"))
                        .map(line -> line.path("target_node").isNull())
                        .distinct()
                        .toList());
    }

    @Test
    void aReplicationThatDidNotFinishIsLeftOut() throws IOException {
        CancellationToken token = new CancellationToken();
        RunOutcome outcome = export(Runs.scenario(Runs.GOSSIP, "replications=3"), token, 1);

        assertEquals(1, outcome.traces().size());
        assertEquals(outcome.traces().get(0).trace().events(), lines().size());
    }

    /** Every write to this device ends as one to a full disk does. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aFullDiskIsNoFaultOfTheRun() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve(".events-000000-000000"), Path.of("/dev/full"));

        String message = String.valueOf(assertThrows(
                        InvalidInputException.class,
                        () -> export(Runs.scenario(Runs.GOSSIP), new CancellationToken(), -1))
                .getMessage());
        Files.deleteIfExists(link); // JUnit would warn of it

        assertTrue(
                message.contains("; free disk space, choose another folder with --out DIR, or omit --events"), message);
    }

    @Test
    void onlyTheJoinedFileRemains() throws IOException {
        export(Runs.scenario(Runs.GOSSIP), new CancellationToken(), -1);

        try (Stream<Path> left = Files.list(folder)) {
            assertEquals(List.of(folder.resolve(EventExport.NAME)), left.toList());
        }
        assertFalse(lines().isEmpty());
    }

    /** Cancels when the replication of an index starts; -1 for never. */
    private RunOutcome export(Scenario scenario, CancellationToken token, int cancelAt) throws IOException {
        EventExport export = new EventExport(folder, scenario);
        RunOutcome outcome = Runs.run(scenario, token, variant -> {
            ScenarioReplication.TraceWatch watch = export.of(variant);
            return (replication, kernel) -> {
                if (replication == cancelAt) {
                    token.cancel();
                }
                return watch.watch(replication, kernel);
            };
        });
        export.join(outcome.traces(), KnownReplications.NONE);
        return outcome;
    }

    private List<JsonNode> lines() throws IOException {
        JsonMapper mapper = JsonMapper.builder().build();
        List<JsonNode> lines = new ArrayList<>();
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(
                new GZIPInputStream(Files.newInputStream(folder.resolve(EventExport.NAME))), StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                lines.add(mapper.readTree(line));
            }
        }
        return lines;
    }
}
