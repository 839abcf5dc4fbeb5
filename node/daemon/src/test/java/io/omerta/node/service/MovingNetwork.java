package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import io.omerta.node.maintenance.FolderHistory;
import io.omerta.node.ops.EventLog;
import io.omerta.node.store.ChainFile;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Real nodes on loopback whose clock begins when their folders were stored. A node that switches is started again, as {@code omerta node start} does. */
public final class MovingNetwork implements AutoCloseable, HostClock {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Path root;
    private final HostClock system = HostClock.system();
    private final long offsetNanos;
    private final Map<String, PeerId> ids = new ConcurrentHashMap<>();
    private final Map<String, RunningNode> running = new LinkedHashMap<>();

    public MovingNetwork(Path root, Instant start) {
        this.root = root;
        this.offsetNanos = Duration.between(Instant.now(), start).toNanos();
    }

    @Override
    public long wallNanos() {
        return system.wallNanos() + offsetNanos;
    }

    @Override
    public long elapsedNanos() {
        return system.elapsedNanos();
    }

    public NodeFolder folder(String name) {
        return new NodeFolder(root.resolve(name));
    }

    public PeerId id(String name) {
        return ids.computeIfAbsent(name, unknown -> folder(name).peerId(null));
    }

    public RunningNode node(String name) {
        return running.get(name);
    }

    RunningNode.Start setup(String name) throws IOException {
        TestNodes.configure(folder(name));
        NodeConfig config = NodeConfig.read(folder(name).config())
                .with(ConfigKey.MACHINES, ConfigKey.MachineKind.PROCESS)
                .with(
                        ConfigKey.BOOTSTRAP,
                        running.values().stream().map(TestNodes::address).toList());
        return new RunningNode.Start(
                folder(name), config, null, this, new EventLog(System.err, LogLevel.ERROR, LogFormat.TEXT));
    }

    public void start(String... names) throws IOException {
        for (String name : names) {
            running.put(name, RunningNode.start(setup(name)));
        }
    }

    public void stop(String... names) {
        for (String name : names) {
            running.remove(name).close();
        }
    }

    public String invite(String inviter) {
        return ask(inviter, "invite").path("invite").asText();
    }

    public void join(String name, String inviter) throws Exception {
        folder(name).joinNetwork(InviteLink.parse(invite(inviter), Instant.now()), null);
        // A new chain begins by the computer's clock, which may be ahead of this one.
        Files.delete(folder(name).chain());
        ChainFile.write(
                folder(name).chain(),
                Chain.begin(
                        wallNanos() / 1_000_000,
                        folder(name).identity(null, new SecureRandom()).signer(),
                        new Sha256Hasher()));
        start(name);
        await(
                name + " is ready",
                () -> node(name).troubles().isEmpty() && node(inviter).isConnected(id(name)));
    }

    /** @param fields of the request, each name followed by its value */
    public JsonNode ask(String name, String command, Object... fields) {
        ObjectNode request = JSON.createObjectNode().put("command", command);
        for (int i = 0; i < fields.length; i += 2) {
            request.set((String) fields[i], JSON.valueToTree(fields[i + 1]));
        }
        return new NodeAdmin(node(name)).answer(Commands.read(request));
    }

    /** Returns what was shown. */
    public JsonNode migrate(String steward) {
        JsonNode shown = ask(steward, "migrate");
        assertTrue(ask(steward, "migrate", "base", shown.path("base").asText())
                .path("migrated")
                .asBoolean());
        return shown;
    }

    boolean hasSwitched(String name) {
        return !node(name).peer().terms().awaitsBase();
    }

    public void awaitSwitch(String... names) throws Exception {
        for (String name : names) {
            await(name + " switches", () -> hasSwitched(name));
        }
    }

    public long balanceMicros(String at, String account) {
        return node(at).ledger().read(own -> own.node().history().ledger().balanceMicros(id(account)));
    }

    /** Appoints a steward, and has running members follow it. */
    public void appoint(String steward, String... members) {
        ask(steward, "rekey");
        String invite = invite(steward);
        Stream.of(members).forEach(name -> ask(name, "rekey", "key", invite));
    }

    public List<String> statement(String name) {
        List<String> lines = new ArrayList<>();
        try (FolderHistory history = FolderHistory.read(folder(name))) {
            assertTrue(history.printAccount(null, lines::add, () -> {}), lines::toString);
        }
        return lines;
    }

    /** The node's history, after the independent checker has computed the same balances from it. */
    public JsonNode checked(String name) throws IOException, InterruptedException {
        statement(name);
        return check(node(name), root.resolve(name + ".json"));
    }

    /** The same for any node, with the file for its export. */
    static JsonNode check(RunningNode node, Path export) throws IOException, InterruptedException {
        assertEquals(List.of(), node.ledger().readSynced(own -> own.readings().checkSums()));
        return check(node.folder(), export);
    }

    static JsonNode check(NodeFolder folder, Path export) throws IOException, InterruptedException {
        try (FolderHistory history = FolderHistory.read(folder);
                OutputStream out = Files.newOutputStream(export)) {
            history.writeJson(out, () -> {});
        }
        Process checker = new ProcessBuilder("python3", "../python/src/omerta/ledger.py", export.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(checker.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, checker.waitFor(), said);
        return JSON.readTree(export.toFile());
    }

    public String warnings(String name) {
        return ask(name, "status").path("warnings").toString();
    }

    public void await(String what, BooleanSupplier condition) throws IOException, InterruptedException {
        long until = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(
                    System.nanoTime() - until < 0,
                    () -> "this did not happen: " + what
                            + running.keySet().stream()
                                    .map(name -> "\n" + name + ": " + ask(name, "status") + ask(name, "wallet"))
                                    .toList());
            Thread.sleep(40);
            for (String name : List.copyOf(running.keySet())) {
                if (node(name).isToRestart()) {
                    stop(name);
                    start(name);
                }
            }
        }
    }

    @Override
    public void close() {
        running.values().forEach(RunningNode::close);
    }
}
