package io.omerta.node.maintenance;

import io.omerta.node.database.DamagedHistoryException;
import io.omerta.node.database.StoreFolders;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.ledger.NodeHistory;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.JournalException;
import java.io.IOException;
import java.util.Optional;

/** What {@code repair} does to the history. A start notices only damage that it reads, and this reads everything. */
public final class HistoryRepair {
    private HistoryRepair() {}

    /**
     * Sets a damaged history aside, so that the next start rebuilds it.
     *
     * @param recomputes whether to do so with an undamaged one too
     * @return what to tell the owner
     * @throws NodeRefusedException if the node runs
     */
    @SuppressWarnings("try") // the journal's lock keeps a node from starting meanwhile
    public static Optional<String> run(NodeFolder folder, boolean recomputes) {
        if (folder.networkTerms().awaitsBase()) {
            return Optional.of("nothing to recompute: this node has no ledger until it has its base")
                    .filter(text -> recomputes);
        }
        StoreFolders folders = new StoreFolders(folder.root());
        try (FileJournal locked = FileJournal.open(folder.journal(), folder.synced())) {
            if (locked.isDoubtful()) {
                folder.origin().doubt();
            }
            try {
                NodeHistory.verify(folder);
                if (recomputes && NodeHistory.isInUse(folder)) {
                    NodeHistory.requireRoomToRecompute(folder.root(), folder.freeBytes());
                    folders.setAsideIntact();
                }
            } catch (DamagedHistoryException damage) {
                folders.setAside(damage.what());
            }
        } catch (IOException e) {
            throw new NodeRefusedException(FileTrouble.describe(e, folder.root()), e);
        } catch (JournalException e) {
            throw NodeRefusedException.of(String.valueOf(e.getMessage()), e, e.isPassing());
        }
        return Optional.of(folders.damage()
                .map(what -> "history: damaged (" + what + "); \"omerta node start\" rebuilds it from the intact"
                        + " statements, and fetches the rest from neighbours")
                .orElse(
                        folders.awaitsRebuild()
                                ? "history: intact; \"omerta node start\" computes the ledger from the statements again, and the node then acts as a restored one"
                                : "history: intact"));
    }
}
