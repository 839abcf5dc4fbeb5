package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.admin.NodeAdmin;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.SetClock;
import io.omerta.node.monitoring.MarketStatus;
import io.omerta.node.monitoring.NodeHttp;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.swarm.JobFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs through the local API of a node that reaches no provider, and that has a running job of an earlier release. */
class QueuedJobIT {
    private static final String JOB = """
            'line': 'true', 'count': 2, 'machines': 1, 'tries': 3,
            'machine': {'image': 'small', 'cpus': 1, 'memory_bytes': 268435456, 'seconds': 600, 'from': ['00112233aabbccdd']}""";

    @TempDir
    private Path temporary;

    private NodeFolder folder;

    private JsonNode ask(String command, String fields) throws IOException {
        ObjectNode request = (ObjectNode) new JsonMapper().readTree("{" + fields.replace('\'', '"') + "}");
        return DeskClient.ask(folder.machineSocket(), request.put("command", command));
    }

    @Test
    void aQueuedJobForAnOfflineProviderSurvivesARestartAndARetryChangesOnlyWhatIsGiven() throws Exception {
        StoredFolders.unpack("steward", temporary);
        folder = new NodeFolder(temporary.resolve("consumer"));
        SetClock clock = new SetClock().move(Duration.between(Instant.now(), Instant.parse("2027-01-02T12:36:51Z")));
        for (String name : List.of("script", "keys", ".env")) {
            Files.writeString(Files.createDirectories(temporary.resolve("work")).resolve(name), "");
        }
        JobFolder.delete(folder.images()); // stored without their parts
        String id;
        try (RunningNode node = StoredFolders.resume(folder, clock)) {
            String refusal = assertThrows(
                            RentException.class, () -> ask("job_submit", JOB.replace("'00112233aabbccdd'", "")))
                    .getMessage();
            assertTrue(refusal.contains("--queue"), refusal);
            JsonNode submitted = ask(
                    "job_submit",
                    JOB
                            + ", 'policy': {'queue': true}, 'files': {'paths': ['work'], 'exclude': ['keys'], 'local': '"
                            + temporary + "'}");
            id = submitted.path("id").asText();
            assertEquals("[\"work/.env\"]", submitted.path("left_out").toString());
            assertTrue(NodeHttp.page(node, new NodeAdmin(node), new MarketStatus(node))
                    .contains(id));
        }
        try (RunningNode node = StoredFolders.resume(folder, clock)) {
            String job = "'id': '" + id + "'";
            assertEquals("running", ask("job", job).path("state").asText());
            assertEquals("ended", ask("job_end", job).path("state").asText());
            assertThrows(RentException.class, () -> ask("job_retry", job + ", 'count': 3"));
            assertEquals(
                    "running",
                    ask(
                                    "job_retry",
                                    job + ", 'machine': {'cpus': 2}, 'files': {'paths': ['work'], 'local': '"
                                            + temporary + "'}")
                            .path("state")
                            .asText());

            Path own = node.folder().root().resolve("swarms").resolve(id);
            JsonNode order = new JsonMapper().readTree(own.resolve("job.json").toFile());
            assertEquals(
                    List.of("2", "600", "00112233aabbccdd", "true"),
                    Stream.of("/machine/cpus", "/machine/seconds", "/machine/from/0", "/policy/queue")
                            .map(field -> order.at(field).asText())
                            .toList());
            String inputs = Files.readString(own.resolve("inputs.tar"), StandardCharsets.ISO_8859_1);
            assertEquals(
                    List.of("script"),
                    Stream.of("script", "keys", ".env").filter(inputs::contains).toList());
        }
    }
}
