package io.omerta.node.swarm;

import static io.omerta.node.swarm.ChecksumWork.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.machine.Guests;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Paid jobs on real guests, with a process for each node. */
@EnabledIfSystemProperty(named = "omerta.machines", matches = "all")
@Timeout(900)
class JobOnGuestsIT {
    private static final int CREDITS_PER_HOUR = 2;
    private static final long RECEIPT_MILLIS = 10_000;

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
            String config = Files.readString(node.config()).replaceAll("gossip:.*", "");

            if (node.equals(nodes.get(0))) {
                config = config.replace("port: 0", "port: " + port).replaceAll("machines:.*", "");
            } else {
                node.introduce(
                        List.of(new BootstrapPeer(nodes.get(0).peerId(null).toHex(), "127.0.0.1", port)));
            }
            Files.writeString(node.config(), config);
        }
        Guests.copyImage(nodes.get(0).images());
        Guests.copyImage(nodes.get(1).images()); // its trial of KVM needs one; later providers get it from the consumer
    }

    /** The consumer is the steward, and admits only peers that it has met. */
    private void admit(int... providers) throws Exception {
        for (int provider : providers) {
            String key = nodes.get(provider).peerId(null).toHex();
            await(() -> ask("offers").toString().contains(key));
            node(0, "admit", key);
        }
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
        admit(1, 2, 3);
        await(() -> ask("offers").path("offers").size() == 3);
        String work = "seq $((OMERTA_TASK + $(cat $BASE))) | md5sum";
        Path file = Files.writeString(folder.resolve("job.yaml"), """
                {run: '%s', setup: 'until [ -s $BASE ]; do sleep 2; done', env: {BASE: /tmp/base},
                 count: 9, verify: 0.2, out: got, machines: 3, memory: 192MiB, allow: none, time: 15min, sum: 10}
                """.formatted(work));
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

    /** The second job has a scratch disk, which must keep its place beside that of the inputs. The third finds the entry damaged. */
    @Test
    void aSecondJobWithTheSameInputSendsUnderOnePercentOfIt() throws Exception {
        found(3);
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        configure(0, "http: off", "http: \"127.0.0.1:" + port + "\"");
        configure(1, "machines: {", "machines: {input_cache: 64 MiB, disk: 256 MiB, ");
        byte[] input = new byte[48 << 20];
        new Random(1).nextBytes(input);
        Files.write(Files.createDirectories(folder.resolve("data")).resolve("a"), input);
        String sum = HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(input));
        start(0);
        start(1);
        admit(1);
        await(() -> ask("offers").path("offers").size() == 1);

        assertTrue(bytesSentByJob(port, "", sum, "sent to the provider's cache") > input.length);
        assertTrue(bytesSentByJob(port, ", disk: 192MiB", sum, "found in the provider's cache") < input.length / 100);
        for (List<Path> entries : new ImageStore(nodes.get(1).images()).inputs().values()) {
            try (FileChannel entry = FileChannel.open(entries.get(0), StandardOpenOption.WRITE)) {
                entry.write(ByteBuffer.allocate(100), 1 << 20);
            }
        }
        assertTrue(bytesSentByJob(port, "", sum, "damaged, so they were sent again") > input.length);
    }

    /** The task saves its state only when it is signalled. */
    @Test
    void aPauseEndsTheVmWithinItsNoticeAndCostsNoStep() throws Exception {
        Interruption seen = interrupt("1h", """
                step=$(cat state/step || echo 0)
                last=$((step == 0 ? 9999 : step + 3))
                trap 'last=0' TERM
                while [ $step -lt $last ]; do step=$((step + 1)); echo $step; sleep 1; done
                echo $step >state/step
                """);

        assertTrue(seen.owner.contains("it was released within the notice"), seen.owner);
        assertTrue(seen.seconds < 25, seen::toString);
        long steps = seen.before.lines().count() + 3;
        assertEquals(
                LongStream.rangeClosed(1, steps).mapToObj(Long::toString).toList(),
                (seen.before + seen.after).lines().toList());
    }

    @Test
    void aTaskThatIgnoresTheSignalIsKilledAndGoesOnFromItsFiles() throws Exception {
        Interruption seen = interrupt("1h", """
                ! cat state/old || exit 0
                trap '' TERM
                echo kept >state/old
                while true; do echo 3; sleep 1; done
                """);

        assertTrue(seen.consumer.contains("it did not exit on SIGTERM in time and was killed"), seen.consumer);
        assertEquals("kept\n", seen.after);
    }

    @Test
    void aCheckpointTooLargeForTheNoticeLeavesTheOneBefore() throws Exception {
        Interruption seen = interrupt("1s", """
                ! cat state/old || { ls state; exit 0; }
                trap 'dd of=large bs=1M seek=900 count=0; mv large state; echo torn >state/old; exit' TERM
                echo kept >state/old
                sleep 10
                while true; do echo 3; sleep 1; done
                """);

        assertTrue(seen.consumer.contains("could not be saved within the notice"), seen.consumer);
        assertEquals("kept\nold\n", seen.after);
    }

    /**
     * @param owner what {@code pause --now} has printed
     * @param seconds how long it took
     * @param consumer what the job has printed
     * @param before the output of the interrupted attempt
     * @param after that of the next
     */
    private record Interruption(String owner, double seconds, String consumer, String before, String after) {}

    /** Pauses the only provider once a task with one try has printed a 3, and then resumes it. */
    private Interruption interrupt(String checkpointEvery, String script) throws Exception {
        found(3);
        Files.writeString(folder.resolve("task.sh"), "mkdir -p state\n" + script);
        Path file = Files.writeString(folder.resolve("job.yaml"), """
                {run: sh task.sh, count: 1, in: task.sh, checkpoint: state, checkpoint_every: %s, tries: 1, queue: true,
                 memory: 192MiB, allow: none, time: 15min}
                """.formatted(checkpointEvery));
        start(0);
        start(1);
        admit(1);
        await(() -> ask("offers").path("offers").size() == 1);
        Transcript said = Transcript.ofFiles();
        CompletableFuture<Integer> exit = CompletableFuture.supplyAsync(() -> Omerta.run(
                said.terminal(), "swarm", "run", "--data", nodes.get(0).root().toString(), "-f", file.toString()));
        long notUpNanos = System.nanoTime();
        for (long askedNanos = notUpNanos;
                !exit.isDone() && !ask("list").at("/machines/0/state").asText().equals("running");
                askedNanos = System.nanoTime()) {
            notUpNanos = askedNanos;
        }
        assertFalse(exit.isDone(), said::err);
        Path log = new JobFolder(Path.of(ask("swarm_list").at("/jobs/0/results").asText()))
                .logs()
                .resolve("0.1.out");
        await(() -> exit.isDone() || (Files.exists(log) && Files.readString(log).contains("3\n")));
        assertEquals(1, guestsOf(1), said::err);

        long beganNanos = System.nanoTime();
        String owner = node(1, "pause", "--now");
        double seconds = (System.nanoTime() - beganNanos) / 1e9;
        double ranSecondsMax = (System.nanoTime() - notUpNanos) / 1e9;
        assertEquals(0, guestsOf(1), owner);

        await(() -> credits(0, "spent") > 0 && credits(0, "spent") == credits(1, "earned"));
        double paid = credits(0, "spent");
        double paidSeconds = paid * 3_600 / CREDITS_PER_HOUR;
        System.out.printf(
                "%sback after %.1f s; ran at most %.1f s, paid for %.1f s%n",
                owner, seconds, ranSecondsMax, paidSeconds);
        assertTrue(paidSeconds <= ranSecondsMax, () -> paidSeconds + " s paid");
        Thread.sleep(3 * RECEIPT_MILLIS);
        assertEquals(paid, credits(0, "spent"));

        node(1, "resume");
        assertEquals(0, exit.get(), said::err);
        System.out.println(said.err());
        JsonNode provider = ask("swarm_list").at("/jobs/0/providers/0");
        assertEquals(
                List.of(0, 1),
                List.of(
                        provider.required("failures").asInt(),
                        provider.required("notices").asInt()));
        await(() -> guestsOf(1) == 0);
        return new Interruption(owner, seconds, said.err(), Files.readString(log), said.out());
    }

    private long guestsOf(int node) {
        return processes
                .get(node)
                .descendants()
                .filter(process -> process.info().command().orElse("").contains("qemu-system"))
                .count();
    }

    private String node(int node, String... words) {
        Transcript said = Transcript.ofFiles();
        List<String> line = new ArrayList<>(List.of("node"));
        line.addAll(List.of(words));
        line.add("--data=" + nodes.get(node).root());
        assertEquals(0, Omerta.run(said.terminal(), line.toArray(String[]::new)), said::err);
        return said.out();
    }

    private double credits(int node, String kind) throws IOException {
        return Double.parseDouble(DeskClient.ask(nodes.get(node).machineSocket(), DeskClient.command("wallet"))
                .required(kind + "_credits")
                .asText());
    }

    private void configure(int node, String old, String text) throws IOException {
        Path file = nodes.get(node).config();
        Files.writeString(file, Files.readString(file).replace(old, text));
    }

    /** All UDP payload of the consumer while a job checks its input. */
    private long bytesSentByJob(int port, String keys, String sum, String line) throws Exception {
        Path file = Files.writeString(folder.resolve("job.yaml"), """
                {run: '[ ! -d /scratch ] || grep -q /scratch /proc/mounts && md5sum <data/a', count: 1, in: data,
                 cache_inputs: true, memory: 512MiB, allow: none, time: 15min%s}
                """.formatted(keys));
        long before = bytesSent(port);
        Transcript said = Transcript.ofFiles();
        int exit = Omerta.run(
                said.terminal(), "swarm", "run", "--data", nodes.get(0).root().toString(), "-f", file.toString());
        long bytes = bytesSent(port) - before;
        System.out.println(said.err() + bytes + " bytes sent");
        assertEquals(0, exit, said::err);
        assertEquals(sum + "  -\n", said.out());
        assertTrue(said.err().contains(line), said::err);
        return bytes;
    }

    private static long bytesSent(int port) throws IOException {
        try (InputStream page =
                URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("omerta_datagram_bytes_sent_total "))
                    .mapToLong(line -> (long) Double.parseDouble(line.substring(line.indexOf(' '))))
                    .findAny()
                    .orElseThrow();
        }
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
        Path file =
                Files.writeString(ChecksumWork.write(folder.resolve("project")).resolve("job.yaml"), """
    {run: ./ready, setup: cp work ready, count: 20, in: ., output: out/*, out: ../got, env: {HOLD: 7},
     checkpoint: state, checkpoint_every: 5s, task_time: 15min, machines: 1, memory: 192MiB, allow: none, time: 4min, sum: 5}
    """);
        start(0);
        start(1);
        admit(1);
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
        admit(2);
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
