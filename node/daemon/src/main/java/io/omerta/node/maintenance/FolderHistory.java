package io.omerta.node.maintenance;

import io.omerta.node.database.DiskStore;
import io.omerta.node.database.StoreFolders;
import io.omerta.node.folder.MigrationFiles;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.folder.PeerNames;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.ledger.NodeHistory;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.wallet.AccountStatement;
import io.omerta.node.wallet.HistoryJson;
import io.omerta.node.wallet.PastMoney;
import io.omerta.protocol.crypto.Ed25519Verifier;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.peer.v3.StoredHistory;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The history in a node's folder at one moment. The node may run meanwhile, and is not held up. */
public final class FolderHistory implements AutoCloseable {
    /** Null while the node waits for its base. */
    private final @Nullable DiskStore store;

    private final Optional<PastMoney> past;
    private final StoredHistory stored;
    private final PeerNames names;

    private FolderHistory(@Nullable DiskStore store, NetworkTerms terms, NodeFolder folder) {
        Reader reader = new Reader(terms.network(), new Sha256Hasher(), new Ed25519Verifier(1));
        this.store = store;
        this.names = folder.names();
        this.past = new MigrationFiles(folder).past();
        this.stored = new StoredHistory(store == null ? new HeapStore() : store, reader, terms.founder());
    }

    /** @throws NodeRefusedException if the folder has none */
    public static FolderHistory read(NodeFolder folder) {
        folder.requireNode();
        NetworkTerms terms = folder.networkTerms();
        if (terms.awaitsBase() && !new MigrationFiles(folder).isImported()) {
            throw new NodeRefusedException(
                    folder.root() + ": this folder is of an earlier release; \"omerta node start\" imports it");
        } else if (terms.awaitsBase()) {
            return new FolderHistory(null, terms, folder);
        }
        NodeHistory.requireNotLost(folder);
        if (new StoreFolders(folder.root()).awaitsRebuild()) {
            // What is there until then is only a part.
            throw new NodeRefusedException(folder.root()
                    + ": this node's history is not rebuilt yet; try again when \"omerta node start\" has done that");
        } else if (!DiskStore.existsIn(folder.root())) {
            throw new NodeRefusedException(
                    folder.root() + ": this node has no history yet; \"omerta node start\" fetches it");
        }
        DiskStore store = DiskStore.read(folder.root());
        try {
            return new FolderHistory(store, terms, folder);
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Can be read until this is closed. */
    public StoredHistory stored() {
        return stored;
    }

    /** See {@link HistoryJson#write}. */
    public void writeJson(OutputStream out, Runnable progress) throws IOException {
        if (store == null) {
            throw new NodeRefusedException(
                    "this node has no statements until it has its network's base; leave out --json to see its earlier payments");
        }
        HistoryJson.write(stored, out, progress);
    }

    /**
     * See {@link AccountStatement#print}.
     *
     * @param peer an id, long or short, or a name; null for the node's own account
     */
    public boolean printAccount(@Nullable String peer, Consumer<String> out, Runnable progress) {
        PeerId account = peer == null
                ? owner().orElseThrow(() ->
                        new NodeRefusedException("no node has run on this history yet; start it, or name an account"))
                : find(peer);
        return new AccountStatement(
                        stored,
                        account,
                        past.filter(own -> own.owner().equals(account)).orElse(null),
                        names::text,
                        out)
                .print(progress);
    }

    private Optional<PeerId> owner() {
        return stored.owner().or(() -> past.map(PastMoney::owner));
    }

    private PeerId find(String text) {
        String id = names.idOf(text).orElse(text).toLowerCase(Locale.ROOT);
        return Stream.concat(owner().stream(), stored.history().ledger().accounts().keySet().stream())
                .filter(peer ->
                        peer.toHex().equals(id) || ShortPeerId.of(peer).hex().equals(id))
                .findFirst()
                .orElseThrow(() -> new NodeRefusedException(
                        "the history has no account of \"" + text + "\"; \"omerta node members\" lists the members"));
    }

    @Override
    public void close() {
        if (store != null) {
            store.close();
        }
    }
}
