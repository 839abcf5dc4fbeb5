package io.omerta.node.maintenance;

import io.omerta.node.config.NodeConfig;
import io.omerta.node.database.StoreDump;
import io.omerta.node.database.StoreFolders;
import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.MigrationFiles;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.folder.StewardFile;
import io.omerta.node.folder.TermsFile;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.Identity;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.KeyFile;
import io.omerta.node.identity.SealedBundle;
import io.omerta.node.ledger.NodeHistory;
import io.omerta.node.ledger.PeerSetup;
import io.omerta.node.migration.FolderImport;
import io.omerta.node.neighbours.NodeSettings;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.rent.provider.OfferPause;
import io.omerta.node.store.ChainArchive;
import io.omerta.node.store.ChainFile;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.JournalException;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies of a node in one file, and what makes a node of them again. A copy may be as old as it likes: the node that is made of it
 * gets from its neighbours what has happened since, and takes up no session of which it may have forgotten something.
 */
public final class NodeBackup {
    private static final String IDENTITY = "identity.key";
    private static final String NETWORK = "network.key";
    private static final String TERMS = "terms";

    /** What is copied as it is, if it is there. Whatever else a folder holds can be lost. */
    private static final List<String> FILES = List.of(
            IDENTITY,
            "machine.key",
            NETWORK,
            "network.key.former",
            "network.key.revoked",
            "names",
            "grant",
            "price",
            "earnings",
            "steward",
            "omerta.yaml",
            TERMS,
            "bootstrap",
            "peers",
            MigrationFiles.BASE,
            MigrationFiles.CARRIED,
            MigrationFiles.IMPORTED,
            "chain");

    private static final String JOURNAL = "journal";
    private static final String HISTORY = "history";

    /** An empty entry, there only if the offer is paused. */
    private static final String PAUSED = "paused";

    /** A backup is made and read in the heap, which holds it several times. */
    private static final long HISTORY_BYTES_MAX =
            Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 8);

    private NodeBackup() {}

    /**
     * Writes a copy of a node, which may be running.
     *
     * @param passphrase of the node's identity, or null
     * @param seal a passphrase for the copy, or null
     * @return its length in bytes
     * @throws NodeRefusedException if there is no node, or the file exists or cannot be written
     */
    public static long write(NodeFolder folder, Path file, char @Nullable [] passphrase, char @Nullable [] seal) {
        return write(folder, file, passphrase, seal, warning -> {});
    }

    /** @param warnings is told if the copy lacks old blocks or statements */
    public static long write(
            NodeFolder folder,
            Path file,
            char @Nullable [] passphrase,
            char @Nullable [] seal,
            Consumer<String> warnings) {
        folder.requireNode();
        try {
            Map<String, byte[]> content = new LinkedHashMap<>();
            for (String name : FILES) {
                Path each = folder.root().resolve(name);
                if (Files.exists(each)) {
                    content.put(name, Files.readAllBytes(each));
                }
            }
            notePause(folder.root(), content);
            Identity identity = folder.identity(passphrase, new SecureRandom());
            LivePeer.Self self = PeerSetup.self(folder, identity, NodeConfig.read(folder.config()));
            FolderImport steps = new FolderImport(folder, () -> identity);
            boolean awaitsImport = self.terms().awaitsBase() && steps.isDue();
            if (awaitsImport) {
                content.keySet().removeAll(List.of(MigrationFiles.CARRIED, MigrationFiles.IMPORTED));
            } else if (self.terms().awaitsBase()) {
                // What the node carries to the base will come from it.
                content.put(MigrationFiles.FORMER_JOURNAL, asFile(steps.formerEntries()));
            }
            for (String name : self.terms().awaitsBase() ? new MigrationFiles(folder).audits() : List.<String>of()) {
                content.put(name, Files.readAllBytes(folder.root().resolve(name)));
            }
            byte[] journal = asFile(awaitsImport ? steps.formerEntries() : journal(folder, self, warnings));
            // After the journal, so that it has all that the journal's member list names.
            if (!self.terms().awaitsBase()) {
                new NodeHistory(folder, self)
                        .dump(HISTORY_BYTES_MAX, warnings)
                        .ifPresent(dump -> content.put(HISTORY, dump));
            }
            content.putAll(ChainArchive.export(folder.root()));
            content.put(JOURNAL, journal);
            SealedBundle.create(file, content, seal, new SecureRandom());
            return Files.size(file);
        } catch (IOException e) {
            throw new NodeRefusedException(FileTrouble.describe(e, folder.root()), e);
        }
    }

    private static void notePause(Path folder, Map<String, byte[]> content) {
        if (new OfferPause(folder).isOn()) {
            content.put(PAUSED, new byte[0]);
        }
    }

    /** The blocks and the member list of the node, without what its sessions have said. */
    private static List<byte[]> journal(NodeFolder folder, LivePeer.Self self, Consumer<String> warnings) {
        List<byte[]> entries = self.restored(
                Files.exists(folder.journal()) ? FileJournal.read(folder.journal(), folder.synced()) : List.of());
        Chain chain = self.past(entries).chain();
        chain.history().forEach(block -> {});
        ChainArchive.warning(chain)
                .map(loss -> "keep your older backups, because this one lacks blocks. " + loss)
                .ifPresent(warnings);
        return entries;
    }

    private static byte[] asFile(List<byte[]> entries) throws IOException {
        // A folder, because the journal's drafts beside it are not private files.
        Path scratch = Files.createTempDirectory("omerta-journal-");
        Path copy = scratch.resolve("journal");
        try (FileJournal journal = FileJournal.open(copy)) {
            journal.replace(entries);
            return Files.readAllBytes(copy);
        } finally {
            Files.deleteIfExists(copy);
            Files.delete(scratch);
        }
    }

    /**
     * Makes a node of a copy, or of a folder with the keys.
     *
     * @param from what {@link #write} has written, or a folder
     * @param ask further members to ask
     * @param invite to the node's network, whose terms are taken and whose members are asked; or null
     * @throws NodeRefusedException if the folder is not free, or the copy cannot be used; nothing is left then. What a restore
     *     that was cut off has left counts as free. A folder whose import fails stays, and its start tries again.
     */
    public static void restore(
            Path from,
            NodeFolder to,
            List<BootstrapPeer> ask,
            @Nullable Invite invite,
            char @Nullable [] passphrase,
            char @Nullable [] seal) {
        requireNoNode(to);
        try {
            Map<String, byte[]> content = Files.isDirectory(from) ? keys(from) : read(from, seal);
            if (!content.containsKey(IDENTITY)) {
                throw new NodeRefusedException(
                        from + ": there is no " + IDENTITY + " in it; name a backup file, or the folder with that key");
            }
            if (invite == null && !content.containsKey(NETWORK)) {
                throw new NodeRefusedException(
                        from + ": there is no " + NETWORK + " in it; give --invite with an invite of a member");
            }
            if (invite == null && !content.containsKey(TERMS)) {
                throw new NodeRefusedException(
                        from + ": there are no terms in it, without which a node knows of nobody's"
                                + " money; give --invite with an invite of a member, or copy the file \"terms\" of one there");
            }
            PeerId unused = to.fresh().alone(() -> fill(to, content, ask, invite, passphrase));
            new FolderImport(to, passphrase).run(warning -> {});
        } catch (JournalException e) {
            throw NodeRefusedException.of(String.valueOf(e.getMessage()), e, e.isPassing());
        } catch (IOException e) {
            throw new NodeRefusedException(FileTrouble.describe(e, to.root()), e);
        }
    }

    private static Map<String, byte[]> read(Path file, char @Nullable [] seal) {
        if (file.endsWith(IDENTITY) || file.endsWith(NETWORK)) {
            throw new NodeRefusedException(
                    file + ": is a key, not a backup; name the folder that contains " + IDENTITY);
        }
        Map<String, byte[]> content = SealedBundle.read(file, seal);
        // The journal is written last. An archive that ends between two files reads without an error.
        if (!content.containsKey(JOURNAL)) {
            throw SealedBundle.damaged(file);
        }
        return content;
    }

    private static void requireNoNode(NodeFolder to) {
        if (Files.exists(to.chain()) && !to.origin().isRestoring()) {
            throw new NodeRefusedException(to.root() + ": there is a node already"
                    + (to.isInUse() ? ", and it runs" : "") + "; it stays as it is. Restore to another folder");
        }
    }

    private static PeerId fill(
            NodeFolder to,
            Map<String, byte[]> content,
            List<BootstrapPeer> ask,
            @Nullable Invite invite,
            char @Nullable [] passphrase) {
        if (to.origin().isRestoring()) {
            clear(to);
        }
        to.fresh().makeEmpty();
        boolean whole = false;
        try {
            to.origin().beginRestoring();
            write(content, to);
            if (invite != null) {
                follow(invite, to);
            }
            introduce(ask, to);
            if (!content.containsKey("chain")) {
                beginChain(to, passphrase);
            }
            PeerId restored =
                    to.identity(passphrase, new SecureRandom()).signer().peerId(); // what cannot be opened is no node
            to.origin().doubt();
            whole = true;
            return restored;
        } catch (IOException e) {
            throw new NodeRefusedException(FileTrouble.describe(e, to.root()), e);
        } finally {
            if (!whole) {
                clear(to);
            }
        }
    }

    private static void clear(NodeFolder restoring) {
        try {
            ChainArchive.remove(restoring.root());
            for (String audit : new MigrationFiles(restoring).audits()) {
                Files.delete(restoring.root().resolve(audit));
            }
            new StoreFolders(restoring.root()).removeAll();
            new OfferPause(restoring.root()).set(false);
            Files.deleteIfExists(restoring.root().resolve("machines"));
        } catch (IOException e) {
            throw new NodeRefusedException(FileTrouble.describe(e, restoring.root()), e);
        }
        restoring.fresh().clear(List.of());
    }

    private static Map<String, byte[]> keys(Path folder) throws IOException {
        Map<String, byte[]> content = new LinkedHashMap<>();
        for (String name : FILES) {
            Path file = folder.resolve(name);
            if (Files.exists(file) && !name.equals("chain")) {
                content.put(name, Files.readAllBytes(file));
            }
        }
        if (!content.containsKey(MigrationFiles.CARRIED)) {
            content.remove(MigrationFiles.IMPORTED); // it goes with the old journal
        }
        notePause(folder, content);
        return content;
    }

    private static void write(Map<String, byte[]> content, NodeFolder to) throws IOException {
        ChainArchive.restore(content, to.root());
        byte[] history = content.get(HISTORY);
        if (history != null) {
            StoreDump.restore(history, to.root());
        }
        for (Map.Entry<String, byte[]> file : content.entrySet()) {
            if (MigrationFiles.AUDIT.matcher(file.getKey()).matches()) {
                Files.createDirectories(to.root().resolve(MigrationFiles.AUDITS));
            } else if (!FILES.contains(file.getKey())
                    && !List.of(JOURNAL, MigrationFiles.FORMER_JOURNAL).contains(file.getKey())) {
                continue; // of a later version, or no backup at all: nothing is written outside the folder
            }
            Path path = to.root().resolve(file.getKey());
            if (file.getKey().contains(".key")) {
                DurableFile.writePrivate(path, file.getValue());
            } else {
                DurableFile.write(path, file.getValue());
            }
        }
        new OfferPause(to.root()).set(content.containsKey(PAUSED));
        if (!content.containsKey("omerta.yaml")) {
            DurableFile.write(to.config(), NodeConfig.template());
        }
    }

    /** Terms may have changed since a backup, and a folder with keys has none. */
    private static void follow(Invite invite, NodeFolder to) throws IOException {
        if (!Files.exists(to.networkKey())) {
            KeyFile.create(to.networkKey(), KeyFile.Kind.NETWORK, invite.key().secret(), null, new SecureRandom());
        }
        if (new StewardFile(to).isNamedBy(invite)) {
            to.networkKeys().replace(invite.key());
        }
        if (!invite.key().networkId().equals(to.network().networkId())) {
            throw new NodeRefusedException(
                    "the invite is to the network " + invite.key().networkId()
                            + ", and the keys are of " + to.network().networkId()
                            + "; if its key was changed since, name a folder with only identity.key, or restore a"
                            + " backup without the invite and give that to \"omerta node rekey\"");
        }

        TermsFile.write(to.terms(), new MigrationFiles(to).reconcile(TermsFile.of(invite)));
        StewardFile.namedBy(invite).ifPresent(new StewardFile(to)::take);
        introduce(invite.bootstrap(), to);
    }

    private static void introduce(List<BootstrapPeer> further, NodeFolder to) {
        if (!further.isEmpty()) {
            to.introduce(Stream.concat(to.introduced().stream(), further.stream())
                    .distinct()
                    .toList());
        }
    }

    /** No payment depends on the chain, and the first start continues it after a gap. */
    private static void beginChain(NodeFolder to, char @Nullable [] passphrase) {
        if (NodeSettings.bootstrap(NodeConfig.read(to.config()), to).isEmpty() && !Files.exists(to.peers())) {
            throw new NodeRefusedException(
                    "nobody is known who could be asked for the node's history: name a member, with --ask HOST:PORT");
        }
        NetworkTerms terms = to.networkTerms();
        if (!terms.isImported()) {
            new StewardFile(to).complete(terms, to.network());
        }
        ChainFile.write(
                to.chain(),
                Chain.begin(0, to.identity(passphrase, new SecureRandom()).signer(), new Sha256Hasher()));
    }
}
