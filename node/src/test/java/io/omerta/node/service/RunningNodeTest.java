package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.admin.NodeAdmin;
import io.omerta.node.api.Commands;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.ConfigKey.LogFormat;
import io.omerta.node.config.ConfigKey.LogLevel;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.mesh.MeshStatus;
import io.omerta.node.ops.EventLog;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.protocol.chain.Checkpoint;
import io.omerta.protocol.chain.PeerHead;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class RunningNodeTest {
    private static final long HOUR_NANOS = 3_600_000_000_000L;

    /** Only a failure takes that long, on however slow a machine. */
    private static final long PATIENCE_NANOS = 300_000_000_000L;

    private final MemberFolders members = new MemberFolders();

    @TempDir
    Path temporary;

    private NodeFolder made(String name) {
        return members.make(temporary.resolve(name), System.currentTimeMillis());
    }

    private static NodeConfig config() {
        return NodeConfig.initial()
                .with(ConfigKey.LISTEN_ADDRESS, InetAddress.getLoopbackAddress())
                .with(ConfigKey.LISTEN_PORT, 0)
                .with(ConfigKey.HTTP, Optional.empty());
    }

    private static RunningNode start(NodeFolder folder, NodeConfig config, long clockErrorNanos) {
        return start(folder, config, () -> HostClock.system().wallNanos() + clockErrorNanos);
    }

    private static RunningNode start(NodeFolder folder, NodeConfig config, LongSupplier wallNanos) {
        HostClock system = HostClock.system();
        HostClock clock = new HostClock() {
            @Override
            public long wallNanos() {
                return wallNanos.getAsLong();
            }

            @Override
            public long elapsedNanos() {
                return system.elapsedNanos();
            }
        };
        EventLog log = new EventLog(
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
                LogLevel.ERROR,
                LogFormat.TEXT);
        return RunningNode.start(new RunningNode.Start(folder, config, null, clock, log));
    }

    private static String refusal(NodeFolder folder, NodeConfig config, long clockErrorNanos) {
        return assertThrows(
                        NodeRefusedException.class,
                        () -> start(folder, config, clockErrorNanos).close())
                .getMessage();
    }

    private static void appendBlock(RunningNode node) {
        PeerHead head = new PeerHead(node.look(peer -> peer.chain().checkpoint()), 1);
        node.peer().command(new SessionCommand.Record(head.toBody()));
    }

    private static long appended(RunningNode node) {
        return node.look(peer -> peer.chain().height());
    }

    @Test
    void whatANodeHasWrittenIsThereAfterAStopAndAfterACrash() {
        NodeFolder folder = made("node");
        try (RunningNode node = start(folder, config(), 0)) {
            appendBlock(node);
        }
        RunningNode again = start(folder, config(), 0);
        assertEquals(1, appended(again));
        appendBlock(again);
        assertEquals(2, appended(again));
        again.halt();
        try (RunningNode third = start(folder, config(), 0)) {
            assertTrue(appended(third) >= 1);
        }
    }

    @Test
    void aStartLeavesALongJournalAsItIs() throws IOException {
        NodeFolder folder = made("node");
        try (RunningNode node = start(folder, config(), 0)) {
            for (int i = 0; i < 50; i++) {
                appendBlock(node);
            }
        }
        byte[] before = Files.readAllBytes(folder.journal());
        try (RunningNode node = start(folder, config().with(ConfigKey.JOURNAL_BYTES, 1_000L), 0)) {
            assertEquals(50, appended(node));
            assertArrayEquals(before, Arrays.copyOf(Files.readAllBytes(folder.journal()), before.length));
        }
    }

    @Test
    void aSecondNodeInOneFolderIsRefusedAndTheFirstGoesOn() {
        NodeFolder folder = made("node");
        try (RunningNode node = start(folder, config(), 0)) {
            assertTrue(refusal(folder, config(), 0).contains("in use by another node"));
            assertEquals(0, appended(node));
        }
    }

    @Test
    void aPortInUseIsRefusedAndTheFolderIsFreeAgain() throws IOException {
        NodeFolder folder = made("node");
        try (DatagramSocket other = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            String message = refusal(folder, config().with(ConfigKey.LISTEN_PORT, other.getLocalPort()), 0);
            assertTrue(message.startsWith("cannot listen on UDP"), message);
        }
        start(folder, config(), 0).close();
    }

    @Test
    void aDamagedJournalIsRefusedWithItsPlaceAndStaysAsItIs() throws IOException {
        NodeFolder folder = made("node");
        try (RunningNode node = start(folder, config(), 0)) {
            appendBlock(node);
            appendBlock(node);
        }
        byte[] damaged = Files.readAllBytes(folder.journal());
        damaged[40] ^= 1;
        Files.write(folder.journal(), damaged);
        String message = refusal(folder, config(), 0);
        assertTrue(message.contains("journal: damaged at byte 8"), message);
        assertTrue(Arrays.equals(damaged, Files.readAllBytes(folder.journal())));
    }

    @Test
    void aNodeStartsAndKeepsItsChainWhileItsClockIsAnHourBehind() {
        NodeFolder folder = made("node");
        try (RunningNode node = start(folder, config(), -HOUR_NANOS)) {
            appendBlock(node);
        }
        try (RunningNode node = start(folder, config(), 0)) {
            assertEquals(1, appended(node));
        }
    }

    @Test
    void aMemberWithAWrongClockTroublesNobodyButItself() throws Exception {
        NodeFolder[] folders = {made("a"), made("b"), made("c")};
        try (RunningNode a = start(folders[0], config(), 0)) {
            BootstrapPeer asked = new BootstrapPeer(a.peerId().toHex(), "127.0.0.1", a.port());
            folders[1].introduce(List.of(asked));
            folders[2].introduce(List.of(asked));
            try (RunningNode b = start(folders[1], config(), 0);
                    RunningNode wrong = start(folders[2], config(), HOUR_NANOS)) {
                long until = System.nanoTime() + PATIENCE_NANOS;
                while (wrong.troubles().stream()
                        .noneMatch(trouble -> trouble.startsWith("this node's clock differs"))) {
                    assertTrue(System.nanoTime() < until, () -> wrong.troubles().toString());
                    Thread.sleep(20);
                }
                awaitNoTrouble(a);
                awaitNoTrouble(b);
            }
        }
    }

    /** Which the service answers by starting it again, unlike what only its operator can mend. */
    @Test
    void aFaultOfTheProgramEndsTheNodeAndIsNoRefusal() {
        AtomicBoolean broken = new AtomicBoolean();
        LongSupplier clock = () -> {
            if (broken.get()) {
                throw new ArithmeticException("on purpose");
            }
            return HostClock.system().wallNanos();
        };
        try (RunningNode node = start(made("node"), config(), clock)) {
            broken.set(true);
            appendBlock(node);
            IllegalStateException ended = assertTimeoutPreemptively(
                    Duration.ofNanos(PATIENCE_NANOS), () -> assertThrows(IllegalStateException.class, node::awaitEnd));
            assertEquals("on purpose", ended.getCause().getMessage());
        }
    }

    @Test
    void aFolderWithoutANodeIsRefusedWithTheNextStep() {
        String message = refusal(new NodeFolder(temporary.resolve("nothing")), config(), 0);
        assertTrue(message.contains("omerta node create"), message);
    }

    /** The copy knows neither its grant nor the original's payment. */
    @Test
    @Timeout(300)
    void aNodeWhoseFolderWasPutBackGetsItsHistoryFromNeighboursAndGoesOn() throws Exception {
        NodeFolder backup = new NodeFolder(temporary.resolve("backup"));
        try (RunningNode steward = start(made("steward"), config(), 0)) {
            NodeFolder one = made("one");
            one.introduce(List.of(TestNodes.address(steward)));
            copy(one.root(), backup.root());
            try (RunningNode original = start(one, config(), 0)) {
                MemberFolders.admit(steward, List.of(original));
                awaitCredits(original, "320");
                pay(original, steward, "5");
                awaitCredits(steward, "325");
            }
            try (RunningNode restored = start(backup, config(), 0)) {
                awaitCredits(restored, "314.999");
                pay(restored, steward, "7");
                awaitCredits(steward, "332");
            }
            try (RunningNode again = start(backup, config(), 0)) {
                awaitCredits(again, "307.998");
                awaitNoTrouble(again);
            }
        }
    }

    private static ObjectNode request(String command) {
        return JsonNodeFactory.instance.objectNode().put("command", command);
    }

    private static void pay(RunningNode payer, RunningNode payee, String credits) {
        JsonNode answer = new NodeAdmin(payer)
                .answer(Commands.read(
                        request("pay").put("peer", payee.peerId().toHex()).put("amount", credits)));
        assertEquals("paid", answer.path("state").asText(), answer::toString);
    }

    private static void awaitCredits(RunningNode node, String credits) throws InterruptedException {
        TestNodes.await(() -> new NodeAdmin(node)
                .answer(Commands.read(request("wallet")))
                .path("free_credits")
                .asText()
                .equals(credits));
    }

    @Test
    @Timeout(300)
    void aNewcomerAmongMoreMembersThanNeighboursMeetsTheWitnesses() throws Exception {
        NodeConfig lonely = config().with(ConfigKey.NEIGHBOURS, 1);
        List<RunningNode> nodes = new ArrayList<>();
        try {
            for (int i = 0; i < 5; i++) {
                NodeFolder folder = made("node" + i);
                if (i > 0) {
                    folder.introduce(List.of(TestNodes.address(nodes.get(0))));
                }
                if (i == 4) {
                    MemberFolders.admit(nodes.get(0), nodes.subList(1, 4));
                }
                nodes.add(start(folder, lonely, 0));
            }
            List<PeerId> witnesses =
                    nodes.stream().limit(4).map(RunningNode::peerId).toList();

            TestNodes.await(() -> connected(nodes.get(4)).containsAll(witnesses));
        } finally {
            nodes.forEach(RunningNode::close);
        }
    }

    private static List<PeerId> connected(RunningNode node) {
        return node.meshStatus().peers().stream()
                .filter(MeshStatus.Peer::connected)
                .map(MeshStatus.Peer::peer)
                .toList();
    }

    private static void awaitNoTrouble(RunningNode node) throws InterruptedException {
        long until = System.nanoTime() + PATIENCE_NANOS;
        while (!node.troubles().isEmpty()) {
            assertTrue(System.nanoTime() < until, () -> node.troubles().toString());
            Thread.sleep(20);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
        Files.setPosixFilePermissions(to, Files.getPosixFilePermissions(from));
    }

    @Test
    void itsOwnerAndItsSupervisorSeeHowItIs() throws Exception {
        NodeFolder folder = made("node");
        int port = freePort();
        try (RunningNode node = start(
                folder,
                config().with(
                                ConfigKey.HTTP,
                                Optional.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))),
                0)) {
            JsonNode status =
                    DeskClient.ask(folder.machineSocket(), new JsonMapper().readTree("{\"command\":\"status\"}"));
            assertEquals(node.peerId().toHex(), status.path("peer").asText());
            assertEquals("no peer is connected", status.path("troubles").path(0).asText());
            assertEquals(
                    "rwx------",
                    PosixFilePermissions.toString(
                            Files.getPosixFilePermissions(folder.machineSocket().getParent())));
            assertEquals("200 ok\n", get(port, "healthz"));
            assertEquals("503 no peer is connected\n", get(port, "readyz"));
            Set<String> documented = metricsIn(Files.readString(Path.of("../docs", "operations.md")));
            Set<String> served = metricsIn(get(port, "metrics"));
            assertTrue(served.contains("omerta_peers_connected"), served.toString());
            assertTrue(documented.containsAll(served), served + " are served, " + documented + " documented");
            Set<String> shown = metricsIn(Files.readString(Path.of("deploy", "grafana-dashboard.json")));
            assertEquals(documented, shown);
            Set<String> alerting = metricsIn(Files.readString(Path.of("deploy", "alerts.yaml")));
            assertTrue(documented.containsAll(alerting), alerting.toString());
        }
    }

    @Test
    void aReloadSaysWhomToAskAndWhatToRelay() throws Exception {
        NodeFolder one = made("one");
        NodeFolder other = made("other");
        try (RunningNode first = start(one, config(), 0);
                RunningNode second = start(other, config(), 0)) {
            assertEquals(List.of("no peer is connected"), second.troubles());
            assertTrue(second.meshStatus().relay().limits().enabled());
            Files.writeString(
                    other.config(), "bootstrap: ['127.0.0.1:" + first.port() + "']\nrelay: {enabled: false}\n");
            List<String> left = second.reload();
            assertFalse(left.contains("bootstrap") || left.contains("relay.enabled"), left.toString());
            awaitNoTrouble(second);
            assertFalse(second.meshStatus().relay().limits().enabled());
        }
    }

    private static Set<String> metricsIn(String text) {
        return Pattern.compile("omerta_[a-z_]+[a-z]")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            return socket.getLocalPort();
        }
    }

    private static String get(int port, String path) throws Exception {
        HttpResponse<String> response = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    @Test
    @Timeout(120)
    void theJournalIsCompactedWhileTheNodeRunsAndLeadsToTheSameChain() throws Exception {
        NodeFolder folder = made("node");
        Checkpoint written;
        try (RunningNode node = start(folder, config().with(ConfigKey.JOURNAL_BYTES, 3_000L), 0)) {
            long before = 0;
            for (int shrunk = 0; shrunk < 3; ) {
                appendBlock(node);
                Thread.sleep(2);
                long now = Files.size(folder.journal());
                shrunk += now < before ? 1 : 0;
                before = now;
            }
            written = node.look(peer -> peer.chain().checkpoint());
        }
        try (RunningNode node = start(folder, config(), 0)) {
            assertEquals(written, node.look(peer -> peer.chain().checkpoint()));
        }
    }
}
