package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.ConfigKey.LogFormat;
import io.omerta.node.config.ConfigKey.LogLevel;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.host.HostClock;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.mesh.MeshStatus;
import io.omerta.node.ops.AdminSocket;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainGap;
import io.omerta.protocol.chain.Checkpoint;
import io.omerta.protocol.chain.PeerHead;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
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
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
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

    private static final NetworkKey NETWORK = new NetworkKey(new byte[NetworkKey.BYTES]);

    @TempDir
    Path temporary;

    private NodeFolder made(String name) {
        NodeFolder folder = new NodeFolder(temporary.resolve(name));
        Signer signer = folder.create(NETWORK, null, new SecureRandom());
        folder.found(Chain.begin(System.currentTimeMillis(), signer, new Sha256Hasher()), NetworkTerms.usual());
        return folder;
    }

    private static NodeConfig config() {
        return NodeConfig.initial()
                .with(ConfigKey.LISTEN_ADDRESS, InetAddress.getLoopbackAddress())
                .with(ConfigKey.LISTEN_PORT, 0)
                .with(ConfigKey.KEEPALIVE_MILLIS, 200L)
                .with(ConfigKey.COMPARISON_MILLIS, 300L)
                .with(ConfigKey.LISTENING_MILLIS, 0L)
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
        return assertThrows(NodeRefusedException.class, () -> start(folder, config, clockErrorNanos)
                        .close())
                .getMessage();
    }

    private static void appendBlock(RunningNode node) {
        PeerHead head = new PeerHead(node.look(peer -> peer.chain().checkpoint()), 1);
        node.peer().command(new SessionCommand.Record(head.toBody()));
    }

    private static long height(RunningNode node) {
        return node.look(peer -> peer.chain().height());
    }

    @Test
    void whatANodeHasWrittenIsThereAfterAStopAndAfterACrash() {
        NodeFolder folder = made("node");
        try (RunningNode node = start(folder, config(), 0)) {
            appendBlock(node);
        }
        RunningNode again = start(folder, config(), 0);
        assertEquals(1, height(again));
        appendBlock(again);
        assertEquals(2, height(again));
        again.halt();
        try (RunningNode third = start(folder, config(), 0)) {
            assertTrue(height(third) >= 1);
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
            assertEquals(50, height(node));
            assertArrayEquals(before, Arrays.copyOf(Files.readAllBytes(folder.journal()), before.length));
        }
    }

    @Test
    void aSecondNodeInOneFolderIsRefusedAndTheFirstGoesOn() {
        NodeFolder folder = made("node");
        try (RunningNode node = start(folder, config(), 0)) {
            assertTrue(refusal(folder, config(), 0).contains("in use by another node"));
            assertEquals(0, height(node));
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
        assertTrue(message.contains("journal: damaged at byte 22"), message);
        assertTrue(Arrays.equals(damaged, Files.readAllBytes(folder.journal())));
    }

    @Test
    void aClockThatIsAnHourBehindIsRefused() {
        NodeFolder folder = made("node");
        String message = refusal(folder, config(), -HOUR_NANOS);
        assertTrue(message.startsWith("the clock says"), message);
        start(folder, config(), 0).close();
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

    /** As after a backup that was put back: neighbours have what is missing. */
    @Test
    void aNodeWhoseFolderWasPutBackGetsItsBlocksFromNeighboursAndGoesOn() throws Exception {
        NodeFolder one = made("one");
        NodeFolder other = made("other");
        NodeFolder backup = new NodeFolder(temporary.resolve("backup"));
        long known;
        try (RunningNode witness = start(other, config(), 0)) {
            one.introduce(List.of(new BootstrapPeer(witness.peerId().toHex(), "127.0.0.1", witness.port())));
            copy(one.root(), backup.root());
            try (RunningNode original = start(one, config(), 0)) {
                appendBlock(original);
                appendBlock(original);
                known = height(original);
                awaitHeight(witness, original, known);
            }
            try (RunningNode restored = start(backup, config().with(ConfigKey.LISTENING_MILLIS, 100L), 0)) {
                assertEquals(0, height(restored));
                awaitNoTrouble(restored);
                appendBlock(restored);
                awaitHeight(witness, restored, height(restored));
                assertEquals(0, witness.peer().book().proofs());
            }
            // It is an original again.
            try (RunningNode again = start(backup, config(), 0)) {
                assertTrue(height(again) > known, height(again) + " blocks");
            }
        }
    }

    @Test
    void aNewcomerAmongMoreMembersThanNeighboursMeetsThoseWhomItBelieves() throws Exception {
        List<NodeFolder> folders = new ArrayList<>();
        List<Signer> signers = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            folders.add(new NodeFolder(temporary.resolve("node" + i)));
            signers.add(folders.get(i).create(NETWORK, null, new SecureRandom()));
        }
        Map<PeerId, Long> founders = signers.stream().limit(3).collect(Collectors.toMap(Signer::peerId, each -> 1L));
        NodeConfig lonely = config().with(ConfigKey.NEIGHBOURS, 1);
        List<RunningNode> nodes = new ArrayList<>();
        try {
            for (int i = 0; i < folders.size(); i++) {
                Chain chain = Chain.begin(System.currentTimeMillis(), signers.get(i), new Sha256Hasher());
                folders.get(i).found(chain, NetworkTerms.founded(founders));
                if (i > 0) {
                    RunningNode inviter = nodes.get(0);
                    folders.get(i)
                            .introduce(
                                    List.of(new BootstrapPeer(inviter.peerId().toHex(), "127.0.0.1", inviter.port())));
                }
                nodes.add(start(folders.get(i), lonely, 0));
            }
            assertTimeoutPreemptively(Duration.ofNanos(PATIENCE_NANOS), () -> {
                while (!connected(nodes.get(3)).containsAll(founders.keySet())) {
                    Thread.sleep(50);
                }
            });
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

    @Test
    void aCopyThatNoNeighbourKnowsSaysWhatItWaitsFor() throws Exception {
        NodeFolder copy = new NodeFolder(temporary.resolve("copy"));
        copy(made("one").root(), copy.root());
        try (RunningNode stranger = start(made("other"), config(), 0)) {
            copy.introduce(List.of(new BootstrapPeer(stranger.peerId().toHex(), "127.0.0.1", stranger.port())));
            try (RunningNode node = start(copy, config().with(ConfigKey.LISTENING_MILLIS, 50L), 0)) {
                assertTimeoutPreemptively(Duration.ofNanos(PATIENCE_NANOS), () -> {
                    while (node.troubles().stream().noneMatch(line -> line.contains("no neighbour knows its chain"))) {
                        Thread.sleep(10);
                    }
                });
            }
        }
    }

    @Test
    void aNodeWithAnotherHistoryThanItsNeighboursKnowContinuesAboveBothWithoutProvingAFork() throws Exception {
        NodeFolder one = made("one");
        NodeFolder other = made("other");
        NodeFolder copy = new NodeFolder(temporary.resolve("copy"));
        try (RunningNode witness = start(other, config(), 0)) {
            copy(one.root(), copy.root());
            one.introduce(List.of(new BootstrapPeer(witness.peerId().toHex(), "127.0.0.1", witness.port())));
            try (RunningNode original = start(one, config(), 0)) {
                appendBlock(original);
                awaitHeight(witness, original, 1);
            }
            Files.delete(copy.root().resolve("origin")); // a node of the first version, which asks nobody
            try (RunningNode alone = start(copy, config(), 0)) {
                alone.peer()
                        .command(new SessionCommand.Record(
                                new PeerHead(alone.look(peer -> peer.chain().checkpoint()), 2).toBody()));
                assertEquals(1, height(alone));
            }
            copy.introduce(List.of(new BootstrapPeer(witness.peerId().toHex(), "127.0.0.1", witness.port())));
            try (RunningNode second = start(copy, config().with(ConfigKey.LISTENING_MILLIS, 100L), 0)) {
                awaitNoTrouble(second);
                appendBlock(second);
                awaitHeight(witness, second, ChainGap.SKIPPED + 2);
            }
            assertEquals(0, witness.peer().book().proofs());
        }
    }

    private static void awaitNoTrouble(RunningNode node) throws InterruptedException {
        long until = System.nanoTime() + PATIENCE_NANOS;
        while (!node.troubles().isEmpty()) {
            assertTrue(System.nanoTime() < until, () -> node.troubles().toString());
            Thread.sleep(20);
        }
    }

    private static void awaitHeight(RunningNode witness, RunningNode of, long height) throws InterruptedException {
        long until = System.nanoTime() + PATIENCE_NANOS;
        while (witness.look(peer -> peer.knows(of.peerId())) < height) {
            assertTrue(System.nanoTime() < until, "the chain did not get there");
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
            JsonNode status = AdminSocket.ask(folder.socket(), new JsonMapper().readTree("{\"command\":\"status\"}"));
            assertEquals(node.peerId().toHex(), status.path("peer").asText());
            assertEquals("no peer is connected", status.path("troubles").path(0).asText());
            assertEquals(
                    "rwx------",
                    PosixFilePermissions.toString(
                            Files.getPosixFilePermissions(folder.socket().getParent())));
            assertEquals("200 ok\n", get(port, "healthz"));
            assertEquals("503 no peer is connected\n", get(port, "readyz"));
            Set<String> documented = metricsIn(Files.readString(Path.of("docs", "monitoring.md")));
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
