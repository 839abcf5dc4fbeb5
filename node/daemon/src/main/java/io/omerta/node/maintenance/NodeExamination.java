package io.omerta.node.maintenance;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.api.NoAnswerException;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.InvalidConfigException;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.database.DamagedHistoryException;
import io.omerta.node.database.DiskStore;
import io.omerta.node.database.JointJournal;
import io.omerta.node.database.StoreFolders;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.ledger.FolderFiles;
import io.omerta.node.ledger.JournalOwner;
import io.omerta.node.ledger.NodeHistory;
import io.omerta.node.ledger.V3Folder;
import io.omerta.node.link.AddressText;
import io.omerta.node.migration.FolderImport;
import io.omerta.node.neighbours.ConnectionFinding;
import io.omerta.node.neighbours.NodeSettings;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.api.RentingSettings;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.store.FileJournal;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads a folder with the code of a start, and says what that would do. It goes on after a refusal, and changes nothing. */
public final class NodeExamination implements FolderFiles.Parts {
    private static final String AS_RESTORED = "acts as a restored one and fetches what its neighbours have";

    /** What a start makes of a part of the folder, the mildest first. */
    public enum Verdict {
        USED,
        /** The node starts as a restored one, since the folder was copied, restored or repaired. */
        COPIED,
        /** The same, since something is lost or damaged. */
        LOST,
        REFUSED
    }

    /**
     * Something that a node needs.
     *
     * @param problem what is wrong with it; an empty text if nothing is
     */
    public record Finding(String what, Verdict verdict, String problem) {}

    private final NodeFolder folder;
    private final Map<String, Finding> findings = new LinkedHashMap<>();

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
        return List.copyOf(examination.findings.values());
    }

    private void look(char @Nullable [] passphrase, @Nullable Consumer<String> recomputing) {
        Optional<NodeConfig> config = read("configuration", () -> NodeConfig.read(folder.config()));
        Optional<LivePeer.Self> self = FolderFiles.read(folder, config.orElseGet(NodeConfig::initial), passphrase, this)
                .map(FolderFiles::self);
        Optional<LivePeer.Self> withLedger = self.filter(own -> !own.terms().awaitsBase());
        Optional<Boolean> hasFedJournal = withLedger.flatMap(own -> read("history", () -> readHistory(own)));
        isGood("journal", () -> {
            List<byte[]> journal = readJournal(hasFedJournal.orElseGet(folder.origin()::hadHistory));
            withLedger.ifPresent(own -> {
                JournalOwner.require(own.identity().peerId(), folder.journal(), journal);
                own.past(journal);
            });
        });
        self.filter(own -> own.terms().awaitsBase())
                .ifPresent(own -> isGood("import", () -> readImport(own, passphrase)));
        isGood("origin", () -> readOrigin(withLedger.isPresent()));
        if (recomputing != null && hasFedJournal.isPresent() && config.isPresent()) {
            isGood("ledger", () -> recompute(withLedger.orElseThrow(), recomputing));
        } else if (recomputing != null && self.isPresent() && withLedger.isEmpty()) {
            recomputing.accept("nothing is recomputed, since this node has no ledger until it has its base");
        }
        isGood("disk", folder::requireRoom);
        config.ifPresent(own -> isGood("machines", () -> RentingSettings.requirePrograms(own)));
        config.filter(any -> !runs()).ifPresent(this::tryPorts);
    }

    private void readImport(LivePeer.Self self, char @Nullable [] passphrase) {
        FolderImport steps = new FolderImport(folder, passphrase);
        steps.check(self.terms());
        note(
                "import",
                Verdict.USED,
                steps.isDue()
                        ? "this folder is of an earlier release; the next start imports it"
                        : "done; the node waits for its network's base");
    }

    private void tryPorts(NodeConfig config) {
        isGood(
                "port",
                () -> requireUdp(new InetSocketAddress(
                        config.get(ConfigKey.LISTEN_ADDRESS), config.get(ConfigKey.LISTEN_PORT))));
        config.get(ConfigKey.HTTP).ifPresent(where -> isGood("HTTP port", () -> requireTcp(where)));
    }

    /** Reads every block too, which a start does not. Returns whether the history has fed the journal. */
    private boolean readHistory(LivePeer.Self self) {
        NodeHistory.requireNotLost(folder);
        if (new StoreFolders(folder.root()).awaitsRebuild()) {
            note("history", Verdict.COPIED, "the next start rebuilds it; the node then " + AS_RESTORED);
        }
        if (!NodeHistory.isInUse(folder)) {
            return false;
        }
        try (DiskStore store = new NodeHistory(folder, self).read()) {
            store.verify();
            return JointJournal.hasFed(store);
        }
    }

    private List<byte[]> readJournal(boolean hadEntries) {
        FileJournal.Found journal = FileJournal.inspect(folder.journal(), folder.synced());
        if (journal.isDoubtful() || (hadEntries && journal.entries().isEmpty())) {
            noteLoss("journal", folder.journal());
        }
        return journal.entries();
    }

    private void readOrigin(boolean hasLedger) {
        try {
            if (folder.origin().isCopy()) {
                note("origin", Verdict.COPIED, "this folder was copied, restored or repaired; the node " + AS_RESTORED);
            }
        } catch (IOException e) {
            throw new NodeRefusedException(FileTrouble.describe(e, folder.root()), e);
        }
        if (hasLedger && !new StoreFolders(folder.root()).awaitsRebuild()) {
            V3Folder.lostMark(folder).ifPresent(mark -> noteLoss("origin", mark));
        }
    }

    /** After a restore or a repair the owner knows of it. */
    private void noteLoss(String what, Path file) {
        if (!folder.origin().isDoubted()) {
            note(
                    what,
                    Verdict.LOST,
                    file + (Files.exists(file) ? ": its end is lost" : ": it is missing")
                            + ". Put it back if you have it; else start the node, which " + AS_RESTORED);
        }
    }

    private void recompute(LivePeer.Self self, Consumer<String> progress) {
        if (!NodeHistory.isInUse(folder)) {
            progress.accept("nothing is recomputed, since the node's next start builds its ledger");
            return;
        }
        try {
            new NodeHistory(folder, self)
                    .recompute(folder::freeBytes, System.currentTimeMillis(), progress)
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
        return read(what, () -> {
                    look.run();
                    return true;
                })
                .isPresent();
    }

    @Override
    public <T> Optional<T> read(String what, Supplier<T> reading) {
        note(what, Verdict.USED, "");
        try {
            return Optional.of(reading.get());
        } catch (RuntimeException e) {
            note(
                    what,
                    e instanceof DamagedHistoryException ? Verdict.LOST : Verdict.REFUSED,
                    String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private void note(String what, Verdict verdict, String problem) {
        findings.put(what, new Finding(what, verdict, problem));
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
