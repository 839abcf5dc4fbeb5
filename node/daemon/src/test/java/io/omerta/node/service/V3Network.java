package io.omerta.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.admin.NodeAdmin;
import io.omerta.node.api.Commands;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.ConfigKey.LogFormat;
import io.omerta.node.config.ConfigKey.LogLevel;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.GracePeriod;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Real nodes of a protocol v3 network on loopback, in this process. A test that waits here needs a timeout. */
public final class V3Network implements AutoCloseable {
    public static final long GRANT_MICROS = 320_000_000;

    private static final JsonMapper JSON = new JsonMapper();

    private final Path root;
    private final HostClock clock;
    private final Map<String, RunningNode> running = new LinkedHashMap<>();

    public V3Network(Path root) {
        this(root, HostClock.system());
    }

    public V3Network(Path root, HostClock clock) {
        this.root = root;
        this.clock = clock;
    }

    public NodeFolder folder(String name) {
        return new NodeFolder(root.resolve(name));
    }

    /** Founds the network, and starts its steward. */
    public RunningNode create(String name) throws IOException {
        folder(name).createNetwork(null, GRANT_MICROS, GracePeriod.DEFAULT);
        TestNodes.configure(folder(name));
        return start(name);
    }

    /** Makes a node by an invite of the oldest running one, without starting it. */
    public NodeFolder invited(String name) throws IOException {
        folder(name)
                .joinNetwork(InviteLink.parse(invite(running.values().iterator().next()), Instant.now()), null);
        TestNodes.configure(folder(name));
        return folder(name);
    }

    String invite(RunningNode inviter) {
        return ask(inviter, "invite").path("invite").asText();
    }

    /** Starts a newcomer, and returns when it is connected. */
    RunningNode join(String name) throws IOException, InterruptedException {
        RunningNode inviter = running.values().iterator().next();
        invited(name);
        RunningNode node = start(name);
        TestNodes.await(() -> inviter.isConnected(node.peerId()) && node.isConnected(inviter.peerId()));
        return node;
    }

    /** The same, and returns when the steward has admitted it and it has its grant. */
    public RunningNode admitted(String name) throws IOException, InterruptedException {
        RunningNode node = join(name);
        RunningNode steward = steward();
        TestNodes.await(() -> steward.isConnected(node.peerId()));
        ask(steward, "admit", "peer", node.peerId().toHex());
        awaitBalance(node, node.peerId(), GRANT_MICROS);
        return node;
    }

    RunningNode steward() {
        return running.values().stream()
                .filter(node -> node.look(Peer::members).steward().equals(Optional.of(node.peerId())))
                .findFirst()
                .orElseThrow();
    }

    /** Starts the node of a folder, which asks all that run, since their ports may have changed. */
    public RunningNode start(String name) {
        return start(name, clock);
    }

    RunningNode start(String name, HostClock own) {
        NodeFolder folder = folder(name);
        NodeConfig config = NodeConfig.read(folder.config())
                .with(
                        ConfigKey.BOOTSTRAP,
                        running.values().stream().map(TestNodes::address).toList());
        RunningNode node = RunningNode.start(new RunningNode.Start(
                folder, config, null, own, new EventLog(System.err, LogLevel.ERROR, LogFormat.TEXT)));
        running.put(name, node);
        return node;
    }

    public void stop(RunningNode node) {
        running.values().remove(node);
        node.close();
    }

    /** As in a crash. */
    void halt(RunningNode node) {
        running.values().remove(node);
        node.halt();
    }

    /** @param fields of the request, each name followed by its value */
    public JsonNode ask(RunningNode node, String command, Object... fields) {
        ObjectNode request = JSON.createObjectNode().put("command", command);
        for (int i = 0; i < fields.length; i += 2) {
            request.set((String) fields[i], JSON.valueToTree(fields[i + 1]));
        }
        return new NodeAdmin(node).answer(Commands.read(request));
    }

    /** Those in {@code status} that contain a text. */
    List<String> warnings(RunningNode node, String part) {
        return ask(node, "status")
                .path("warnings")
                .valueStream()
                .map(JsonNode::asText)
                .filter(text -> text.contains(part))
                .toList();
    }

    public static Hash digest(RunningNode node) {
        return node.ledger().read(ledger -> ledger.node().archive().digest());
    }

    static boolean isFirm(RunningNode at, Hash payment) {
        return at.ledger().read(ledger -> ledger.node().history().firm().counts(payment));
    }

    public static List<PeerId> witnesses(RunningNode at) {
        return at.ledger().read(ledger -> ledger.node().history().members().witnesses());
    }

    long balanceMicros(RunningNode at, PeerId account) {
        return at.ledger().read(ledger -> ledger.node().history().ledger().balanceMicros(account));
    }

    public void awaitBalance(RunningNode at, PeerId account, long micros) throws InterruptedException {
        TestNodes.await(() -> balanceMicros(at, account) == micros);
    }

    @Override
    public void close() {
        running.values().forEach(RunningNode::close);
        running.clear();
    }
}
