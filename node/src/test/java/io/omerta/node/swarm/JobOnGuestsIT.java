package io.omerta.node.swarm;

import static io.omerta.node.swarm.ChecksumWork.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.machine.Guests;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.service.NodeFolder;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Paid jobs on real guests, with a process for each node. */
@EnabledIfSystemProperty(named = "omerta.machines", matches = "all")
@Timeout(900)
class JobOnGuestsIT {
    @TempDir
    Path folder;

    private final Map<Integer, Process> processes = new TreeMap<>();
    private List<NodeFolder> nodes;

    private void found(int count) throws IOException {
        Guests.qemu();
        nodes = Devnet.foundWithMachines(folder, count, "127.0.0.1:9").folders();
        int port;
        try (DatagramSocket free = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        for (NodeFolder node : nodes) {
            String config = Files.readString(node.config())
                    .replace("witnesses: {enabled: true", "witnesses: {enabled: auto")
                    .replaceAll("gossip:.*", "");
            if (node.equals(nodes.get(0))) {
                config = config.replace("port: 0", "port: " + port).replaceAll("machines:.*", "");
            } else {
                node.introduce(
                        List.of(new BootstrapPeer(nodes.get(0).peerId(null).toHex(), "127.0.0.1", port)));
            }
            Files.writeString(node.config(), config);
        }
        ImageStore images = new ImageStore(nodes.get(0).images());
        Image image = Guests.image(Guests.store());
        for (Image.Part part : image.parts()) {
            images.add(part.role(), Guests.store().file(part));
        }
        images.name("small", image);
    }

    private void start(int node) throws IOException {
        processes.put(
                node,
                new ProcessBuilder(
                                System.getProperty("java.home") + "/bin/java",
                                "-Xmx128m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Omerta.class.getName(),
                                "node",
                                "start",
                                "--data",
                                nodes.get(node).root().toString())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(
                                folder.resolve(node + ".log").toFile()))
                        .start());
    }

    @AfterEach
    void stop() throws InterruptedException {
        processes.values().forEach(Process::destroy);
        for (Process process : processes.values()) {
            process.waitFor();
        }
    }

    private JsonNode ask(String command) throws InterruptedException {
        Thread.sleep(1_000);
        try {
            return DeskClient.ask(nodes.get(0).machineSocket(), DeskClient.command(command));
        } catch (IOException | RentException starting) {
            return MissingNode.getInstance();
        }
    }

    /** Each VM waits for a file that its tasks read. The test writes it, and corrupts it on all VMs of one provider. */
    @Test
    void verifiedOutputsEqualALocalRunThoughOneOfThreeProvidersAnswersWrongly() throws Exception {
        found(4);
        for (int node = 0; node < 4; node++) {
            start(node);
        }
        await(() -> ask("offers").path("offers").size() == 3);
        String work = "seq $((OMERTA_TASK + $(cat $BASE))) | md5sum";
        Path file = Files.writeString(
                folder.resolve("job.yaml"),
                """
                {run: '%s', setup: 'until [ -s $BASE ]; do sleep 2; done', env: {BASE: /tmp/base},
                 count: 9, verify: 0.2, out: got, machines: 3, memory: 192MiB, allow: none, time: 15min, sum: 10}
                """
                        .formatted(work));
        Transcript said = Transcript.ofFiles();
        CompletableFuture<Integer> exit = CompletableFuture.supplyAsync(() -> Omerta.run(
                said.terminal(), "swarm", "run", "--data", nodes.get(0).root().toString(), "-f", file.toString()));
        while (!exit.isDone() && ask("swarm_list").at("/jobs/0/machines").asInt() < 3) {
            Thread.sleep(1_000);
        }
        PeerId wrong = nodes.get(1).peerId(null);
        Set<String> written = new HashSet<>();
        while (!exit.isDone()) {
            for (JsonNode vm : ask("list").path("machines")) {
                String id = vm.path("id").asText();
                int base = vm.path("provider").asText().equals(wrong.toHex()) ? 99 : 100;
                if (vm.path("state").asText().equals("running") && !written.contains(id) && writesBase(id, base)) {
                    written.add(id);
                }
            }
        }

        assertEquals(0, exit.get(), said::err);
        System.out.println(said.err() + Files.readString(folder.resolve("got/tasks.csv")));
        Path base = Files.writeString(folder.resolve("base"), "100");
        for (int task = 0; task < 9; task++) {
            Process local = new ProcessBuilder("env", "OMERTA_TASK=" + task, "BASE=" + base, "sh", "-c", work).start();
            assertEquals(
                    new String(local.getInputStream().readAllBytes(), StandardCharsets.UTF_8),
                    Files.readString(folder.resolve("got/" + task + ".out")));
        }
        JsonNode job = ask("swarm_list").at("/jobs/0");
        assertEquals(
                List.of(ProviderRecords.id(wrong)),
                job.path("providers")
                        .valueStream()
                        .filter(each -> each.path("wrong").asInt() > 0)
                        .map(each -> each.path("provider").asText())
                        .toList());
        Replay.assertSameActions(Path.of(job.path("results").asText()).getParent());
    }

    private boolean writesBase(String vm, int base) {
        try {
            return DeskClient.ask(
                                    nodes.get(0).machineSocket(),
                                    DeskClient.command("exec")
                                            .put("id", vm)
                                            .put("line", "echo " + base + " >/tmp/base"))
                            .path("exit_code")
                            .asInt()
                    == 0;
        } catch (IOException | RentException bootingOrReleased) {
            return false;
        }
    }

    @Test
    void twentyTasksEqualALocalRunThoughAProviderAndTheConsumerAreKilled() throws Exception {
        found(3);
        Path file = Files.writeString(
                ChecksumWork.write(folder.resolve("project")).resolve("job.yaml"),
                """
    {run: ./ready, setup: cp work ready, count: 20, in: ., output: out/*, out: ../got, env: {HOLD: 7},
     checkpoint: state, checkpoint_every: 5s, task_time: 15min, machines: 1, memory: 192MiB, allow: none, time: 4min, sum: 5}
    """);
        start(0);
        start(1);
        await(() -> ask("offers").path("offers").size() == 1);
        Transcript said = Transcript.ofFiles();
        CompletableFuture<Integer> exit = CompletableFuture.supplyAsync(() -> Omerta.run(
                said.terminal(), "swarm", "run", "--data", nodes.get(0).root().toString(), "-f", file.toString()));
        await(() -> exit.isDone() || Files.exists(folder.resolve("got/2")));

        processes.get(0).destroyForcibly().waitFor();
        start(0);
        await(() -> ask("swarm_list").has("jobs"));
        JobFolder job =
                new JobFolder(Path.of(ask("swarm_list").at("/jobs/0/results").asText()));
        start(2);
        await(() -> exit.isDone()
                || (Files.exists(job.checkpoint(7))
                        && ask("list").at("/machines/0/seconds").asInt() > 240));
        processes.get(1).destroyForcibly().waitFor();

        assertEquals(0, exit.get(), said::err);
        System.out.println(said.err() + Files.readString(folder.resolve("got/tasks.csv")));
        ChecksumWork.assertEqualToALocalRun(folder.resolve("got"), folder);
        assertEquals("halfway\n", Files.readString(job.logs().resolve("7.1.out")));
        assertEquals(2, ask("list").path("machines").size());
        assertTrue(said.err().contains("20 of 20 tasks done, for 0."), said::err);
    }
}
