package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Commands;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.ConfigKey.LogFormat;
import io.omerta.node.config.ConfigKey.LogLevel;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.host.HostClock;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.ops.EventLog;
import io.omerta.node.store.ChainFile;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Real nodes on loopback whose clock a test winds forward. A node that switches is started again, as {@code omerta node start} does. */
final class MovingNetwork implements AutoCloseable, HostClock {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration STEP = Duration.ofSeconds(20);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Path root;
    private final HostClock system = HostClock.system();
    private final long offsetNanos;
    private final AtomicLong skippedNanos = new AtomicLong();
    private final Map<String, PeerId> ids = new ConcurrentHashMap<>();
    private final Map<String, RunningNode> running = new LinkedHashMap<>();

    MovingNetwork(Path root, Instant start) {
        this.root = root;
        this.offsetNanos = Duration.between(Instant.now(), start).toNanos();
    }

    @Override
    public long wallNanos() {
        return system.wallNanos() + offsetNanos + skippedNanos.get();
    }

    @Override
    public long elapsedNanos() {
        return system.elapsedNanos() + skippedNanos.get();
    }

    NodeFolder folder(String name) {
        return new NodeFolder(root.resolve(name));
    }

    PeerId id(String name) {
        return ids.computeIfAbsent(name, unknown -> folder(name).preparedId(null));
    }

    RunningNode node(String name) {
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

    void start(String... names) throws IOException {
        for (String name : names) {
            running.put(name, RunningNode.start(setup(name)));
        }
    }

    void stop(String... names) {
        for (String name : names) {
            running.remove(name).close();
        }
    }

    /** As in a crash. */
    void halt(String name) {
        running.remove(name).halt();
    }

    String invite(String inviter) {
        return ask(inviter, "invite").path("invite").asText();
    }

    /** Makes every write of a file fail, by taking the name of its draft. */
    Path block(String name, String file) throws IOException {
        return Files.createDirectories(root.resolve(name).resolve(file + ".next/taken"));
    }

    void unblock(Path taken) throws IOException {
        Files.delete(taken);
        Files.deleteIfExists(taken.getParent());
    }

    void join(String name, String inviter) throws Exception {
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
    JsonNode ask(String name, String command, Object... fields) {
        ObjectNode request = JSON.createObjectNode().put("command", command);
        for (int i = 0; i < fields.length; i += 2) {
            request.set((String) fields[i], JSON.valueToTree(fields[i + 1]));
        }
        return new NodeAdmin(node(name)).answer(Commands.read(request));
    }

    /** Returns when both have its closing. Portions from a reserve may be paid meanwhile. */
    void payUnderV2(String payer, String payee, String credits) throws Exception {
        ask(payer, "pay", "peer", id(payee).toHex(), "amount", credits);
        await(
                payee + " is paid",
                () -> hasClosing(payer, "MONEY_PAID", credits) && hasClosing(payee, "MONEY_CLOSED", credits));
    }

    private boolean hasClosing(String name, String type, String credits) {
        return node(name).look(peer -> peer.chain().heldFrom(0).stream()
                .anyMatch(block -> block.type().equals(type)
                        && block.body().get("closing") instanceof Struct closing
                        && new Value.Int(Amount.micros(credits)).equals(closing.get("total"))));
    }

    /** Returns what was shown. */
    JsonNode migrate(String steward) {
        JsonNode shown = ask(steward, "migrate");
        assertTrue(ask(steward, "migrate", "base", shown.path("base").asText())
                .path("migrated")
                .asBoolean());
        return shown;
    }

    boolean hasSwitched(String name) {
        return !node(name).peer().terms().awaitsBase();
    }

    void awaitSwitch(String... names) throws Exception {
        for (String name : names) {
            await(name + " switches", () -> hasSwitched(name));
        }
    }

    long balanceMicros(String at, String account) {
        return node(at).look(peer -> peer.money().orElseThrow().counted().freeMicros(id(account)));
    }

    String warnings(String name) {
        return ask(name, "status").path("warnings").toString();
    }

    /** While no node runs. */
    void skip(Duration time) {
        skippedNanos.addAndGet(time.toNanos());
    }

    /** In steps that are short enough for the nodes to stay online. */
    void pass(Duration time) throws InterruptedException {
        for (long step = 0; step < time.dividedBy(STEP); step++) {
            skip(STEP);
            running.values().forEach(node -> node.look(peer -> true));
            Thread.sleep(10);
        }
    }

    void await(String what, BooleanSupplier condition) throws IOException, InterruptedException {
        await(what, Duration.ZERO, condition);
    }

    /** @param skipped at each look */
    void await(String what, Duration skipped, BooleanSupplier condition) throws IOException, InterruptedException {
        long until = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(
                    System.nanoTime() - until < 0,
                    () -> "this did not happen: " + what
                            + running.keySet().stream()
                                    .map(name -> "\n" + name + ": " + ask(name, "status"))
                                    .toList());
            pass(skipped);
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
