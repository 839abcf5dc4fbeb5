package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.peer.Traffic;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.ScenarioRun;
import io.omerta.sim.network.world.World;
import io.omerta.sim.record.Metric;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two members send the same for two rentals and the idle time after each, whether a run reports it or {@code /metrics} does. */
@Timeout(300)
class TrafficByKindIT {
    /** With a third, a race decides how many copies of a statement travel before the spanning tree is pruned. */
    private static final int NODES = 2;

    private static final int RENTALS = 2;

    /** Lock and closing are 15 minutes apart, so that no testimony waits for another. */
    private static final long PERIOD_SECONDS = 1_800;

    /** The time before the rentals is left out, because only live nodes begin without the member list and the admissions. */
    private static final long START_SECONDS = 300;

    private static final long SECONDS = START_SECONDS + RENTALS * PERIOD_SECONDS;

    private static final long STEP_SECONDS = 5;

    /** Messages keep their order, as on loopback. A lock whose session overtakes its push would be pushed back to its signer. */
    private static final String SCENARIO = """
            schema_version: 3
            name: members
            replications: 1
            network: {preset: omerta, nodes: %d, loss: off, delay_law: {law: constant}, overlay: {type: complete}}
            workload:
              type: sessions
              signer: ed25519
              session_duration: 15 min
              locks: %s
            """.formatted(
                    NODES,
                    IntStream.range(0, RENTALS)
                            .mapToObj(i -> "{at: %d s, consumer: node_1, provider: node_0, amount: 1.5 cr}"
                                    .formatted(START_SECONDS + 1 + i * PERIOD_SECONDS))
                            .toList());

    private static final Pattern SENT =
            Pattern.compile("omerta_(?:message_)?(messages|bytes)_total\\{direction=\"sent\",kind=\"(\\w+)\"} (\\S+)");

    /** Starts when simulated clocks do, and moves only when the test says so. */
    private static final class SteppedClock implements HostClock {
        final AtomicLong elapsed = new AtomicLong();

        @Override
        public long wallNanos() {
            return TimeUnit.MILLISECONDS.toNanos(World.clockMillis(elapsed.get()));
        }

        @Override
        public long elapsedNanos() {
            return elapsed.get();
        }
    }

    private final SteppedClock clock = new SteppedClock();
    private final List<RunningNode> nodes = new ArrayList<>();
    private final List<URI> pages = new ArrayList<>();

    @TempDir
    private Path root;

    @AfterEach
    void stop() {
        nodes.forEach(RunningNode::close);
    }

    private void found() throws IOException {
        MemberFolders members = new MemberFolders();
        for (int i = 0; i < NODES; i++) {
            start(members.make(root.resolve("node" + i), World.clockMillis(0)));
        }
        MemberFolders.admit(nodes.get(0), nodes.subList(1, NODES));
    }

    /** As the scenario's: 1.5 credits, which last 15 minutes, locked for two hours. */
    private void rent(int number) throws InterruptedException {
        RunningNode consumer = nodes.get(1);
        ByteString salt = ByteString.of(ByteBuffer.allocate(32).putInt(number).array());
        consumer.peer()
                .command(new SessionCommand.Trigger(
                        new SessionKey(
                                ShippedTransactions.MONEY_LOCK.id(),
                                SessionId.of(consumer.peerId(), salt, new Sha256Hasher()),
                                "Consumer"),
                        "lock",
                        List.of(
                                salt,
                                nodes.get(0).peerId(),
                                new Value.Int(1_500_000),
                                new Value.Int(6_000_000),
                                new Value.Timestamp(consumer.peer().nowMillis() + 7_200_000),
                                ValueList.of())));
        // The clock waits for the process that stands for the VM.
        TestNodes.await(() -> consumer.peer().book().machines().values().stream()
                .anyMatch(machine -> machine.state().name().equals("METERED")));
    }

    private void start(NodeFolder folder) throws IOException {
        String http;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            http = "127.0.0.1:" + free.getLocalPort();
        }
        Files.writeString(
                folder.config(),
                "listen: {address: 127.0.0.1, port: 0}\nadmin: {http: '" + http
                        + "'}\nmachines: {kind: process, price: 6, pricing: fixed}\n");
        folder.introduce(nodes.stream().map(TestNodes::address).toList());
        nodes.add(TestNodes.start(folder, clock));
        pages.add(URI.create("http://" + http + "/metrics"));
    }

    /** Each question wakes the node, which then fires its due timers. */
    private boolean isAllDelivered() {
        long underWay = 0;
        boolean waitsForDisk = false;
        for (RunningNode node : nodes) {
            waitsForDisk |=
                    node.peer().heldMessages().exceptionally(restarting -> 1).join() > 0;
            node.troubles(); // reads the clock; otherwise the node takes a silent minute for a suspend
            underWay += messages(node.peer().traffic().sent())
                    - messages(node.peer().traffic().received());
        }
        return underWay == 0 && !waitsForDisk;
    }

    /** Its requests may still wait for the disk, and the next step of the clock would repeat them. */
    private static boolean awaitsAnswers(RunningNode node) {
        return node.peer().book().machines().values().stream()
                .anyMatch(machine -> List.of("GATHERING", "COLLECTING")
                        .contains(machine.state().name()));
    }

    private void step() throws InterruptedException {
        clock.elapsed.addAndGet(TimeUnit.SECONDS.toNanos(STEP_SECONDS));
        for (int waits = 0;
                waits < 1_000 && (!isAllDelivered() || nodes.stream().anyMatch(TrafficByKindIT::awaitsAnswers));
                waits++) {
            Thread.sleep(2);
        }
    }

    private static long messages(Traffic traffic) {
        return Arrays.stream(Traffic.Kind.values()).mapToLong(traffic::messages).sum();
    }

    private Map<String, Double> live(long untilSeconds) throws IOException, InterruptedException {
        TestNodes.await(() -> nodes.stream()
                .allMatch(one -> nodes.stream()
                                .filter(other -> one.isConnected(other.peerId()))
                                .count()
                        == NODES - 1));
        while (clock.elapsedNanos() < TimeUnit.SECONDS.toNanos(untilSeconds)) {
            step();
        }
        Map<String, Double> sent = new TreeMap<>();
        for (URI page : pages) {
            try (InputStream body = page.toURL().openStream()) {
                SENT.matcher(new String(body.readAllBytes(), StandardCharsets.UTF_8))
                        .results()
                        .forEach(line -> sent.merge(
                                "traffic." + line.group(1) + "." + line.group(2),
                                Double.valueOf(line.group(3)),
                                Double::sum));
            }
        }
        return sent;
    }

    private Map<String, Double> simulated(long untilSeconds) {
        Map<String, Double> simulated = new TreeMap<>();
        Scenario scenario =
                ScenarioLoader.loadText("members.yaml", SCENARIO, root, List.of("duration=" + untilSeconds + " s"));
        RunContext context = new RunContext(
                1,
                new RunCommandLine(List.of(), "members.yaml", "", List.of()),
                "",
                false,
                Clock.systemUTC(),
                (variant, completed, total, events) -> {},
                new CancellationToken(),
                variant -> ScenarioReplication.UNWATCHED);
        for (Metric metric : ScenarioRun.run(scenario, context).result().metrics()) {
            if (metric.name().startsWith("traffic.")) {
                simulated.put(metric.name(), metric.perReplication().get(0));
            }
        }
        return simulated;
    }

    @Test
    void messagesAndBytesOfEveryKindAgreeWithinATenth() throws Exception {
        Map<String, Double> simulatedAtStart = simulated(START_SECONDS);
        Map<String, Double> simulated = simulated(SECONDS);
        found();
        Map<String, Double> liveAtStart = live(START_SECONDS);
        for (int i = 0; i < RENTALS; i++) {
            live(START_SECONDS + i * PERIOD_SECONDS);
            rent(i);
        }
        Map<String, Double> live = live(SECONDS);

        assertEquals(2 * Traffic.Kind.values().length, live.size());
        assertEquals(simulated.keySet(), live.keySet());
        assertAll(simulated.keySet().stream().map(name -> () -> {
            double expected = simulated.get(name) - simulatedAtStart.get(name);
            assertEquals(name.matches(".*\\.(session|statements)"), expected > 0, name);
            assertEquals(expected, live.get(name) - liveAtStart.get(name), expected / 10, name);
        }));
    }
}
