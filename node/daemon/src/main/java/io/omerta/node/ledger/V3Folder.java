package io.omerta.node.ledger;

import io.omerta.node.database.DamagedHistoryException;
import io.omerta.node.database.DiskStore;
import io.omerta.node.database.JointJournal;
import io.omerta.node.database.StoreFolders;
import io.omerta.node.folder.FolderOrigin;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.ShrinkingJournal;
import io.omerta.protocol.peer.RestoredJournal;
import io.omerta.protocol.peer.v3.LedgerSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Opens what a node keeps besides its journal, repairs it, and makes the two agree. */
public final class V3Folder {
    private final NodeFolder folder;
    private final HostClock clock;
    private final EventLog log;
    private final StoreFolders folders;
    private @Nullable DiskStore store;
    private volatile @Nullable String repair;

    public V3Folder(NodeFolder folder, HostClock clock, EventLog log) {
        this.folder = folder;
        this.clock = clock;
        this.log = log;
        this.folders = new StoreFolders(folder.root());
    }

    /** Each step can be repeated after a crash, since the folder counts as a copy until the last. */
    public void open(FileJournal journal, LivePeer.Self self, Consumer<AutoCloseable> opened) throws IOException {
        if (self.terms().awaitsBase()) {
            // A copy stays one until the node has a history.
            if (!folder.origin().exists()) {
                folder.origin().settle();
            }
            return;
        }
        NodeHistory history = new NodeHistory(folder, self);
        DiskStore own = openOrRebuild(history);
        opened.accept(own);
        opened.accept(own::commitLazy);
        store = own;
        if (journal.isEmpty() && JointJournal.hasFed(own)) {
            folder.origin().doubt();
        }
        boolean isCopy = folder.origin().isCopy();
        JointJournal.complete(own, journal, isCopy);
        if (isCopy) {
            if (repair == null) {
                log.warn("this folder was copied or restored: the node fetches what it has missed");
            }
            LedgerSetup.markRestored(own);
            own.commit();
            journal.replace(RestoredJournal.afterGap(self.apart(), clock.wallNanos(), journal.readAll()));
        }
        folder.origin().settleWithHistory();
    }

    private DiskStore openOrRebuild(NodeHistory history) throws IOException {
        if (!folders.awaitsRebuild()) {
            try {
                NodeHistory.requireNotLost(folder);
                if (lostMark(folder).isPresent()) {
                    folder.origin().doubt();
                }
                return history.open();
            } catch (DamagedHistoryException damage) {
                folders.setAside(damage.what());
            }
        }
        folder.origin().doubt();
        Optional<String> damage = folders.damage();
        NodeHistory.Rebuilt rebuilt = history.rebuild(clock.wallNanos() / 1_000_000, log::info);
        folders.endRebuild();
        damage.map(what -> repairText(what, rebuilt)).ifPresent(text -> {
            repair = text;
            log.warn(text);
        });
        return history.open();
    }

    /** Without its marks a folder cannot show that it is whole. Only an imported one may never have had an origin. */
    public static Optional<Path> lostMark(NodeFolder folder) {
        if (!folder.origin().exists()) {
            return Optional.of(folder.root().resolve(FolderOrigin.FILE))
                    .filter(any -> !folder.networkTerms().isImported());
        }
        return Optional.of(DiskStore.markIn(folder.root()))
                .filter(mark -> folder.origin().hadHistory() && !Files.exists(mark));
    }

    private String repairText(String damage, NodeHistory.Rebuilt rebuilt) {
        return "the history was damaged (" + damage + "). The node has read " + rebuilt.statements()
                + " statements from it, and fetches the rest from its neighbours."
                + (rebuilt.hasAllNotes() ? "" : " Trust limits that you have set may be lost.")
                + " Check the disk, and remove " + folders.damaged() + " once the balance is right";
    }

    /** What this start has repaired, until the owner has removed the damaged store. */
    public Optional<String> repair() {
        return Optional.ofNullable(repair).filter(text -> folders.keepsDamaged());
    }

    /** Only for the peer's thread. */
    public void dropCache() {
        if (store != null) {
            store.dropCache();
        }
    }

    /** Puts the store under a peer that has taken no input yet. A node without a base has none. */
    public LivePeer.Ports ports(LivePeer.Ports ofJournal) throws IOException {
        DiskStore own = store;
        if (own == null) {
            return ofJournal;
        }
        if (ofJournal.recorder() != null) {
            RecordedLedger.keep(folder.recording(), own);
        }
        return ofJournal.with(new JointJournal(own, (ShrinkingJournal) ofJournal.journal()), own);
    }
}
