package io.omerta.node.service;

import io.omerta.node.config.ConfigKey.LogFormat;
import io.omerta.node.config.ConfigKey.LogLevel;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.folder.StewardFile;
import io.omerta.node.host.HostClock;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.members.Appointment;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Members of one network on loopback, which meet within moments. */
public final class TestNodes {
    private static final String CONFIG = """
            listen: {address: 127.0.0.1, port: 0}
            admin: {http: off}
            """;

    private static final NetworkKey KEY = new NetworkKey(new byte[NetworkKey.BYTES]);
    private static final byte[] STEWARDS_KEY = Arrays.copyOf(new byte[] {7}, KeyPair.PRIVATE_KEY_BYTES);
    private static final Appointment FIRST =
            new Appointment(KeyPair.ofPrivateKey(STEWARDS_KEY).peerId(), KEY.networkId());

    public static final NetworkTerms TERMS = NetworkTerms.created(FIRST, 500_000_000, GracePeriod.DEFAULT, Map.of());

    private TestNodes() {}

    /** A member that is not admitted. The network's steward runs only if a test makes it. */
    public static NodeFolder made(Path root) throws IOException {
        byte[] identity = new byte[KeyPair.PRIVATE_KEY_BYTES];
        new SecureRandom().nextBytes(identity);
        return made(root, identity);
    }

    /** The steward, which has its grant from its first start on. */
    public static NodeFolder steward(Path root) throws IOException {
        return made(root, STEWARDS_KEY);
    }

    private static NodeFolder made(Path root, byte[] identity) throws IOException {
        NodeFolder folder = new NodeFolder(root);
        Signer signer = folder.create(KEY, identity, null, new SecureRandom());
        new StewardFile(folder).write(FIRST);
        folder.found(Chain.begin(System.currentTimeMillis(), signer, new Sha256Hasher()), TERMS);
        configure(folder);
        return folder;
    }

    public static void configure(NodeFolder folder) throws IOException {
        Files.writeString(folder.config(), CONFIG);
    }

    public static RunningNode start(NodeFolder folder) {
        return start(folder, HostClock.system());
    }

    public static RunningNode start(NodeFolder folder, HostClock clock) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        return RunningNode.start(new RunningNode.Start(
                folder,
                NodeConfig.read(folder.config()),
                null,
                clock,
                new EventLog(nowhere, LogLevel.ERROR, LogFormat.TEXT)));
    }

    /** Without a limit: a test that waits so has a timeout. */
    public static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(20);
        }
    }

    /** As others ask it. */
    public static BootstrapPeer address(RunningNode node) {
        return new BootstrapPeer(node.peerId().toHex(), "127.0.0.1", node.port());
    }
}
