package io.omerta.node.service;

import static java.util.Objects.requireNonNull;

import io.omerta.node.database.DiskStore;
import io.omerta.node.database.JointJournal;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.ShrinkingJournal;
import io.omerta.protocol.peer.v3.V3Setup;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Opens what a node of protocol v3 keeps besides its journal, and makes the two agree. */
final class V3Folder {
    private final RunningNode.Start start;
    private @Nullable DiskStore store;

    V3Folder(RunningNode.Start start) {
        this.start = start;
    }

    /** Each step can be repeated after a crash, since the folder counts as a copy until the last. */
    void open(FileJournal journal, LivePeer.Self self, Consumer<AutoCloseable> opened) throws IOException {
        NodeFolder folder = start.folder();
        DiskStore own = DiskStore.open(folder.root());
        opened.accept(own);
        store = own;
        JointJournal.complete(own, journal);
        if (folder.origin().isCopy()) {
            start.log().warn("this folder was copied or restored: the node fetches what it has missed");
            V3Setup.markRestored(own, self.believedMicros().keySet());
            own.commit();
            journal.replace(self.restored(journal.readAll()));
        }
        folder.origin().settle();
    }

    /** Only for the peer's thread, once that runs. */
    DiskStore store() {
        return requireNonNull(store);
    }

    /** The ports of the acting peer. */
    LivePeer.Ports ports(LedgerServices.Launch launch) {
        return launch.ports()
                .with(
                        new JointJournal(
                                store(), (ShrinkingJournal) launch.ports().journal()),
                        store());
    }
}
