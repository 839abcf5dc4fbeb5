package io.omerta.node.service;

import io.omerta.node.config.ConfigKey.LogFormat;
import io.omerta.node.config.ConfigKey.LogLevel;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.host.HostClock;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.function.BooleanSupplier;

/** Members of one network on loopback, which meet within moments. */
final class TestNodes {
    private static final String CONFIG =
            """
            listen: {address: 127.0.0.1, port: 0}
            gossip: {keepalive: 100 ms, comparison: 300 ms, request: 500 ms}
            admin: {http: off}
            start: {listen: %s}
            """;

    private TestNodes() {}

    /** @param listening how long it listens at its start, as the configuration says it */
    static NodeFolder made(Path root, String listening) throws IOException {
        NodeFolder folder = new NodeFolder(root);
        Signer signer = folder.create(new NetworkKey(new byte[NetworkKey.BYTES]), null, new SecureRandom());
        folder.found(Chain.begin(System.currentTimeMillis(), signer, new Sha256Hasher()), NetworkTerms.usual());
        configure(folder, listening);
        return folder;
    }

    static void configure(NodeFolder folder, String listening) throws IOException {
        Files.writeString(folder.config(), CONFIG.formatted(listening));
    }

    static RunningNode start(NodeFolder folder) {
        return start(folder, HostClock.system());
    }

    static RunningNode start(NodeFolder folder, HostClock clock) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        return RunningNode.start(new RunningNode.Start(
                folder,
                NodeConfig.read(folder.config()),
                null,
                clock,
                new EventLog(nowhere, LogLevel.ERROR, LogFormat.TEXT)));
    }

    /** Without a limit: a test that waits so has a timeout. */
    static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(20);
        }
    }

    /** As others ask it. */
    static BootstrapPeer address(RunningNode node) {
        return new BootstrapPeer(node.peerId().toHex(), "127.0.0.1", node.port());
    }
}
