package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Binding;
import io.omerta.node.api.Commands;
import io.omerta.node.api.JobRequests;
import io.omerta.node.api.Mistakes;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.api.RawRequest;
import io.omerta.node.api.Request;
import io.omerta.node.api.VmRequests;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a real node makes of requests that are wrong. */
@Timeout(300)
class WrongRequestsIT {
    /** The files that a node writes unasked. */
    private static final String OWN_WRITES = "(origin|peers|journal|synced).*";

    @TempDir
    private Path temporary;

    private static Map<String, Integer> stored(NodeFolder folder) throws IOException {
        Map<String, Integer> contents = new TreeMap<>();
        try (Stream<Path> top = Files.list(folder.root())) {
            for (Path each : top.filter(path -> !path.getFileName().toString().matches(OWN_WRITES))
                    .toList()) {
                try (Stream<Path> files = Files.walk(each)) {
                    for (Path file : files.toList()) {
                        contents.put(
                                folder.root().relativize(file).toString(),
                                Files.isRegularFile(file) ? Arrays.hashCode(Files.readAllBytes(file)) : 0);
                    }
                }
            }
        }
        return contents;
    }

    private static ObjectNode queuedJob() {
        ObjectNode job = DeskClient.command("job_submit")
                .put("line", "true")
                .put("count", 1)
                .put("machines", 1)
                .put("tries", 1);
        job.set("machine", Binding.write(Wish.of("small").request()));
        job.putObject("policy").put("queue", true);
        return job;
    }

    @Test
    void pastTheLimitOfLongRequestsVmsAreStillReachedAndTakenBackAndTheNodeStops() throws Exception {
        NodeFolder folder = TestNodes.made(temporary.resolve("node"));
        Path socket = folder.machineSocket();
        List<RawRequest> holders = new ArrayList<>();
        try (RunningNode unused = TestNodes.start(folder)) {
            String id = RawRequest.ask(socket, queuedJob()).at("/done/id").asText();
            JsonNode answer;
            do {
                RawRequest holder = new RawRequest(socket);
                holders.add(holder);
                answer = holder.send(Commands.write(new JobRequests.HoldJob(id)) + "\n")
                        .answer();
            } while (answer.has("done"));
            assertTrue(answer.path("error").asText().contains("busy with 256"), answer::toString);

            JsonNode login = RawRequest.ask(socket, Commands.write(new VmRequests.ConnectPort("ab", 22, false, false)));
            assertTrue(login.path("error").asText().startsWith("no VM has an id"), login::toString);
            assertTrue(DeskClient.ask(socket, VmRequests.Reclaim.ALL)
                    .path("paused")
                    .asBoolean());
            assertTrue(DeskClient.ask(socket, new NodeRequests.Stop())
                    .path("stopped")
                    .asBoolean());
        } finally {
            for (RawRequest holder : holders) {
                holder.close();
            }
        }
    }

    @Test
    void anInviteForEverIsRefusedWithTheLimit() throws Exception {
        NodeFolder folder = TestNodes.made(temporary.resolve("node"));
        try (RunningNode unused = TestNodes.start(folder)) {
            JsonNode answer = RawRequest.ask(
                    folder.machineSocket(), DeskClient.command("invite").put("hours", Long.MAX_VALUE));

            assertTrue(answer.path("error").asText().matches("\"hours\" .* at most 876000.*"), answer::toString);
        }
    }

    @Test
    void eachFieldMisspeltOrOfAWrongTypeIsRefusedByNameAndNothingIsStored() throws Exception {
        NodeFolder folder = TestNodes.made(temporary.resolve("node"));
        try (RunningNode node = TestNodes.start(folder)) {
            Path socket = folder.machineSocket();
            assertTrue(DeskClient.ask(socket, new JobRequests.ListJobs()).has("jobs"));
            Map<String, Integer> before = stored(folder);
            int sent = 0;

            for (Map.Entry<String, Class<? extends Request>> command :
                    Commands.all().entrySet()) {
                for (Mistakes.Mistake mistake : Mistakes.of(command.getValue())) {
                    ObjectNode request = mistake.request().put("command", command.getKey());
                    JsonNode answer = RawRequest.ask(socket, request);
                    assertTrue(
                            answer.path("error")
                                    .asText()
                                    .matches("(there is no field )?\"\\Q" + mistake.field() + "\\E\".*"),
                            () -> request + " is answered by " + answer);
                    sent++;
                }
            }

            System.out.println(sent + " wrong requests of " + Commands.all().size() + " commands");
            assertTrue(sent > 2_000, "sent " + sent);
            assertEquals(before, stored(folder));
            assertFalse(node.troubles().contains("it is stopping"));

            ObjectNode job = queuedJob();
            String id = RawRequest.ask(socket, job).required("done").path("id").asText();
            assertNotEquals(before, stored(folder), "a right request is seen to be stored");

            DeskClient.ask(socket, new JobRequests.EndJob(id));
            ObjectNode retry = DeskClient.command("job_retry").put("id", id);
            for (ObjectNode request : List.of(job, retry)) {
                request.withObject("/machine").put("network", "lab");
                assertTrue(
                        RawRequest.ask(socket, request).path("error").asText().startsWith("\"machine.network\""));
            }
        }
    }

    @Test
    void badClientsAreRefusedInTheDefaultHeapWhileOthersAreServed() throws Exception {
        NodeFolder folder = TestNodes.made(temporary.resolve("node"));
        Path socket = folder.machineSocket();
        Path log = temporary.resolve("log");
        Process process = NodeProcess.start(folder, log, "-Xmx384m", "-XX:+ExitOnOutOfMemoryError");
        try {
            while (!Files.exists(socket)) {
                assertTrue(process.isAlive(), Files.readString(log));
                Thread.sleep(20);
            }
            String objects = "{\"command\":\"version\",\"x\":[" + "{},".repeat(8_000_000) + "{}]}";
            String input =
                    "{\"command\":\"exec\",\"id\":\"ab\",\"line\":\"cat\",\"input\":\"" + "A".repeat(23 << 20) + "\"}";
            String name = "{\"command\":\"version\",\"" + "x".repeat(23 << 20) + "\":1}";
            try (RawRequest silent = new RawRequest(socket)) {
                for (String line : List.of(objects, input, name, "x".repeat(40 << 20))) {
                    List<FutureTask<Boolean>> clients = Stream.generate(
                                    () -> new FutureTask<>(() -> isRefused(socket, line)))
                            .limit(5)
                            .toList();
                    clients.forEach(client -> new Thread(client).start());
                    assertTrue(DeskClient.ask(socket, new NodeRequests.Status()).has("peer"));
                    for (FutureTask<Boolean> client : clients) {
                        assertTrue(client.get(), Files.readString(log));
                    }
                }
                assertTrue(silent.answer().path("error").asText().startsWith("no request has come within 10 s"));
            }
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static boolean isRefused(Path socket, String line) throws IOException {
        try (RawRequest request = new RawRequest(socket)) {
            try {
                request.send(line).send("\n");
            } catch (IOException late) {
                // On a slow computer the deadline comes before the limit, and is a refusal too.
            }
            return request.answer().has("error");
        }
    }
}
