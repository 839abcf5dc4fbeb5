package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.SetClock;
import io.omerta.node.ops.EventLog;
import io.omerta.node.page.OwnerPage;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Jobs through the local API of a node that has met no peer since its start. */
@Timeout(120)
class PeerlessJobsIT {
    private static final String JOB = """
            'line': 'true', 'count': 2, 'machines': 1, 'tries': 3, 'policy': {'queue': true},
            'machine': {'image': 'small', 'cpus': 1, 'memory_bytes': 268435456, 'seconds': 600, 'from': ['lab']}""";

    @TempDir
    private Path temporary;

    private NodeFolder folder;

    private static ObjectNode request(String command, String fields) throws IOException {
        return ((ObjectNode) new JsonMapper().readTree("{" + fields.replace('\'', '"') + "}")).put("command", command);
    }

    private JsonNode ask(String command, String fields) throws IOException {
        return DeskClient.ask(folder.machineSocket(), request(command, fields));
    }

    private String refusal(String command, String fields) {
        return assertThrows(RentException.class, () -> ask(command, fields)).getMessage();
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(20);
        }
    }

    private RunningNode served(RunningNode node) throws Exception {
        assertTrue(ask("job_list", "").has("jobs"), "a request waits for the node to open its jobs");
        return node;
    }

    private RunningNode resumeStoredConsumer() throws Exception {
        NodeConfig config = NodeConfig.read(folder.config())
                .with(ConfigKey.LISTEN_ADDRESS, InetAddress.getLoopbackAddress())
                .with(ConfigKey.LISTEN_PORT, 0)
                .with(ConfigKey.HTTP, Optional.empty());
        SetClock clock = new SetClock().move(Duration.between(Instant.now(), Instant.parse("2027-01-02T12:36:51Z")));
        EventLog log = new EventLog(System.err, ConfigKey.LogLevel.ERROR, ConfigKey.LogFormat.TEXT);
        return served(RunningNode.start(new RunningNode.Start(folder, config, null, clock, log)));
    }

    private RunningNode startNew() throws Exception {
        folder = TestNodes.made(temporary.resolve("node"));
        Files.writeString(folder.root().resolve("names"), "00112233aabbccdd lab\n");
        return served(TestNodes.start(folder));
    }

    @Test
    void aJobIsSubmittedListedAndToldWhoIsMissing() throws Exception {
        try (RunningNode node = startNew()) {
            String job = "'id': '" + ask("job_submit", JOB).path("id").asText() + "'";

            await(() ->
                    ask("job", job).path("waiting_for").asText().startsWith("00112233aabbccdd lab is not connected"));

            assertEquals(List.of("no peer is connected"), node.troubles());
            assertTrue(ask("job_list", "").at("/jobs/0").has("waiting_since"));
            assertTrue(refusal("job_submit", JOB.replace("'cpus'", "'network': 'lab', 'cpus'"))
                    .startsWith("\"machine.network\""));
            String single = refusal("job_submit", JOB.replace("'queue': true", "'queue': true, 'verify': 0.1"));
            assertTrue(single.contains("--from names only one"), single);
            String huge = refusal(
                    "job_submit",
                    JOB + ", 'each': '" + "x".repeat(13 << 20) + "', 'more': '" + "x".repeat(13 << 20) + "'");
            assertTrue(huge.contains("at most 24 MiB"), huge);
        }
    }

    @Test
    void anUnknownNameIsToldFromAMemberThatIsOffline() throws Exception {
        try (RunningNode unused = startNew()) {
            String unknown = refusal("job_submit", JOB.replace("lab", "nobody"));
            assertTrue(unknown.startsWith("this node knows no member called \"nobody\"; "), unknown);
            String likeAnId = refusal("job_submit", JOB.replace("lab", "ada"));
            assertTrue(likeAnId.contains("no member called \"ada\", and nobody with an id"), likeAnId);
            String offline = refusal("job_submit", JOB.replace("'queue': true", ""));
            assertTrue(offline.startsWith("the member \"lab\" cannot be reached"), offline);
        }
    }

    @Test
    void aHeldJobEndsWithItsConnectionButNotWithTheNode() throws Exception {
        String job;
        RunningNode first = startNew();
        try (DeskClient holder = DeskClient.open(folder.machineSocket());
                first) {
            JsonNode answer = holder.ask(request("job_submit", JOB + ", 'held': true"), line -> {});
            assertTrue(answer.path("held").asBoolean());
            job = "'id': '" + answer.path("id").asText() + "'";
        }
        try (RunningNode unused = served(TestNodes.start(folder))) {
            try (DeskClient holder = DeskClient.open(folder.machineSocket())) {
                assertEquals(
                        "running",
                        holder.ask(request("job_hold", job), line -> {})
                                .path("state")
                                .asText());
            }
            await(() -> ask("job", job).path("state").asText().equals("ended"));
        }
    }

    @Test
    void aStoredJobWithAPaidVmCanBeFetchedAndListsItsVm() throws Exception {
        StoredFolders.unpack("steward", temporary);
        folder = new NodeFolder(temporary.resolve("consumer"));
        try (RunningNode unused = resumeStoredConsumer()) {
            JsonNode job = ask("swarm_list", "").at("/jobs/0");
            assertEquals(
                    List.of("running", 1),
                    List.of(job.path("state").asText(), job.path("ends").size()));
            assertTrue(Files.exists(Path.of(job.path("results").asText(), "0.out")));
            JsonNode vm = ask("list", "").at("/machines/0");
            assertTrue(vm.path("provider_id").asText().matches("[0-9a-f]{16}"));
        }
    }

    @Test
    void thePageShowsAStoredJobAndDownloadsItsResultsWithSavedOutputs() throws Exception {
        StoredFolders.unpack("steward", temporary);
        folder = new NodeFolder(temporary.resolve("consumer"));
        try (RunningNode unused = resumeStoredConsumer();
                OwnerPage page = new OwnerPage(folder, (file, seal) -> List.of())) {
            JsonNode job = ask("job_list", "").at("/jobs/0");
            Path saved = Files.createDirectory(Path.of(job.path("results").asText(), "1.partial"));
            Files.writeString(saved.resolve("half"), "so far");

            JsonNode shown = new JsonMapper().readTree(call(page, "job", job));
            assertEquals("1 0", shown.path("done") + " " + shown.path("failed"), shown.toString());
            Path zip = Files.write(temporary.resolve("job.zip"), call(page, "job_results", job));
            try (ZipFile results = new ZipFile(zip.toFile())) {
                List<String> names = results.stream().map(ZipEntry::getName).toList();
                assertTrue(names.containsAll(List.of("0.out", "partial/1/half", "tasks.csv")), names.toString());
            }
        }
    }

    private static byte[] call(OwnerPage page, String name, JsonNode body) throws Exception {
        String[] address = page.address().split("#secret=", 2);
        HttpRequest request = HttpRequest.newBuilder(URI.create(address[0] + "api/" + name))
                .header("Authorization", "Bearer " + address[1])
                .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofByteArray())
                .body();
    }
}
