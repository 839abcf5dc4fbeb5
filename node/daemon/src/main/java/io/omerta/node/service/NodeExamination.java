package io.omerta.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.api.NoAnswerException;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.InvalidConfigException;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.Identity;
import io.omerta.node.link.AddressText;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.store.FileJournal;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Looks whether a node could start, for every reason for which one does not, and changes nothing. */
public final class NodeExamination {
    /** A node writes little, but must never be unable to. */
    static final long DISK_BYTES_MIN = 16 << 20;

    /**
     * Something that a node needs.
     *
     * @param problem what is wrong with it; an empty text if nothing is
     */
    public record Finding(String what, String problem) {}

    private final NodeFolder folder;
    private final List<Finding> findings = new ArrayList<>();

    private NodeExamination(NodeFolder folder) {
        this.folder = folder;
    }

    /**
     * Looks at everything.
     *
     * @param passphrase of the identity, or null
     */
    public static List<Finding> of(NodeFolder folder, char @Nullable [] passphrase) {
        return of(folder, passphrase, null);
    }

    /** @param recomputing is told how far the ledger has been recomputed from its statements; null to leave that out */
    public static List<Finding> of(
            NodeFolder folder, char @Nullable [] passphrase, @Nullable Consumer<String> recomputing) {
        NodeExamination examination = new NodeExamination(folder);
        if (examination.isGood("folder", folder::requireNode)) {
            examination.look(passphrase, recomputing);
        }
        return List.copyOf(examination.findings);
    }

    private void look(char @Nullable [] passphrase, @Nullable Consumer<String> recomputing) {
        boolean hasConfig = isGood("configuration", () -> NodeConfig.read(folder.config()));
        isGood("network key", folder::network);
        boolean isV3 =
                isGood("terms", folder::networkTerms) && folder.networkTerms().v3() != null;
        boolean hasIdentity = isGood(
                "identity",
                () -> folder.chainOf(NodeFolder.inProtocol(
                        folder.identity(passphrase, new SecureRandom()).signer())));
        boolean hasJournal = isGood("journal", () -> {
            if (Files.exists(folder.journal())) {
                FileJournal.read(folder.journal(), folder.synced());
            } else if (isV3 && folder.origin().hadHistory()) {
                throw new NodeRefusedException(folder.journal() + ": it is missing. Put it back if you have moved it;"
                        + " else start the node, which acts as a restored one and fetches what its neighbours have");
            }
        });
        boolean hasHistory = isV3 && isGood("history", () -> NodeHistory.verify(folder));
        if (recomputing != null && hasHistory && hasConfig && hasIdentity) {
            isGood("ledger", () -> recompute(passphrase, recomputing));
        } else if (recomputing != null && !isV3) {
            recomputing.accept("nothing is recomputed, since only a node of protocol v3 stores its ledger");
        }
        isGood("disk", () -> requireRoom(folder));
        if (hasConfig) {
            isGood("machines", () -> RentingSettings.requirePrograms(NodeConfig.read(folder.config())));
        }
        // Under protocol v3 neither an early clock nor a restore keeps a node from paying.
        if (!isV3 && hasConfig && hasIdentity && hasJournal) {
            NodeConfig config = NodeConfig.read(folder.config());
            isGood("clock", () -> {
                Identity identity = folder.identity(passphrase, new SecureRandom());
                List<byte[]> journal = Files.exists(folder.journal())
                        ? FileJournal.read(folder.journal(), folder.synced())
                        : List.of();
                NeighbourClocks.requireNotBehind(
                        System.currentTimeMillis(),
                        PeerSetup.self(folder, identity, config).lastWrittenMillis(journal));
            });
            isGood("signing", () -> NodeRestore.requireSigning(folder, passphrase));
        }
        if (hasConfig && !runs()) {
            NodeConfig config = NodeConfig.read(folder.config());
            isGood(
                    "port",
                    () -> requireUdp(new InetSocketAddress(
                            config.get(ConfigKey.LISTEN_ADDRESS), config.get(ConfigKey.LISTEN_PORT))));
            config.get(ConfigKey.HTTP).ifPresent(where -> isGood("HTTP port", () -> requireTcp(where)));
        }
    }

    private void recompute(char @Nullable [] passphrase, Consumer<String> progress) {
        if (!NodeHistory.isInUse(folder)) {
            progress.accept("nothing is recomputed, since the node's next start builds its ledger");
            return;
        }
        LivePeer.Self self = PeerSetup.self(
                folder, folder.identity(passphrase, new SecureRandom()), NodeConfig.read(folder.config()));
        try {
            new NodeHistory(folder, self)
                    .recompute(() -> freeBytes(folder), System.currentTimeMillis(), progress)
                    .ifPresent(difference -> {
                        throw new NodeRefusedException(
                                "the stored ledger is not what its statements give: " + difference
                                        + "; stop the node, run \"omerta node repair --recompute\", and please report this defect");
                    });
        } catch (IOException e) {
            throw new NodeRefusedException(FileTrouble.describe(e, folder.root()), e);
        }
    }

    /** Whether a node answers here: one that tries again and again to start has the folder, too. */
    private boolean runs() {
        try {
            JsonNode unused = DeskClient.ask(folder.machineSocket(), new NodeRequests.Alive());
            return true;
        } catch (RentException | NoAnswerException olderOrBusy) {
            return true;
        } catch (IOException none) {
            return false;
        }
    }

    /** How a running node is connected, or where a stopped one will look for members. */
    public static List<ConnectionFinding> connections(NodeFolder folder) {
        List<ConnectionFinding> running = ConnectionFinding.ask(folder);
        if (!running.isEmpty()) {
            return running;
        }
        try {
            List<String> addresses = NodeSettings.bootstrap(NodeConfig.read(folder.config()), folder).stream()
                    .map(BootstrapPeer::address)
                    .toList();
            return addresses.isEmpty()
                    ? List.of()
                    : List.of(new ConnectionFinding(
                            "peers",
                            "not checked while the node is stopped; it will call " + String.join(", ", addresses),
                            "start it, and run this command again"));
        } catch (NodeRefusedException | InvalidConfigException e) {
            return List.of(new ConnectionFinding("peers", "not checked: " + e.getMessage(), "correct the file"));
        }
    }

    private boolean isGood(String what, Runnable look) {
        try {
            look.run();
            findings.add(new Finding(what, ""));
            return true;
        } catch (RuntimeException e) {
            findings.add(new Finding(what, String.valueOf(e.getMessage())));
            return false;
        }
    }

    /** @throws NodeRefusedException if the disk is all but full */
    static void requireRoom(NodeFolder folder) {
        long free = freeBytes(folder);
        if (free < DISK_BYTES_MIN) {
            throw NodeRefusedException.passing(
                    folder.root() + ": the disk has " + (free >> 20) + " MiB left; a node needs "
                            + (DISK_BYTES_MIN >> 20) + " MiB for its journal",
                    null);
        }
    }

    /** Room on the disk of a folder. A {@code FileStore} would look for the disk's mount, which a chroot does not show. */
    static long freeBytes(NodeFolder folder) {
        return folder.root().toFile().getUsableSpace();
    }

    private static void requireUdp(InetSocketAddress where) {
        try (DatagramSocket socket = new DatagramSocket(null)) {
            socket.bind(where);
        } catch (SocketException e) {
            throw new NodeRefusedException(
                    "cannot listen on UDP " + AddressText.of(where) + ": " + e.getMessage()
                            + "; another program uses the port, or the address is not this computer's",
                    e);
        }
    }

    private static void requireTcp(InetSocketAddress where) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(where);
        } catch (IOException e) {
            throw new NodeRefusedException(
                    "cannot serve HTTP on " + AddressText.of(where) + ": "
                            + (e instanceof BindException ? e.getMessage() : FileTrouble.reason(e))
                            + "; set admin.http to another address or to off",
                    e);
        }
    }
}
