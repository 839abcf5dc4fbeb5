package io.omerta.node.devnet;

import io.omerta.node.database.DiskStore;
import io.omerta.node.database.JointJournal;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.ShrinkingJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The journal and the store of a peer that runs without a node around it, joined as a node joins them. */
public record PeerDisk(FileJournal file, DiskStore store, JointJournal journal) implements AutoCloseable {
    /** Opens them as the last run has left them, or begins them. */
    public static PeerDisk open(Path folder) throws IOException {
        FileJournal file = FileJournal.open(Files.createDirectories(folder).resolve("journal"));
        DiskStore store = DiskStore.open(folder);
        JointJournal.complete(store, file, false);
        return new PeerDisk(
                file, store, new JointJournal(store, new ShrinkingJournal(file, Long.MAX_VALUE, () -> Long.MAX_VALUE)));
    }

    @Override
    public void close() throws IOException {
        store.close();
        file.close();
    }
}
