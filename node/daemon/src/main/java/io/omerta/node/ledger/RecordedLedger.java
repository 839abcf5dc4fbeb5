package io.omerta.node.ledger;

import io.omerta.node.database.DiskStore;
import io.omerta.node.file.DurableFile;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.recording.Replay;
import io.omerta.node.swarm.JobFolder;
import io.omerta.protocol.peer.PeerObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/** The store with which a recording begins. It lies beside the recording, and shares its files with the node's. */
public final class RecordedLedger {
    private RecordedLedger() {}

    private static Path beside(Path recording) {
        return recording.resolveSibling(recording.getFileName() + ".ledger");
    }

    /** Follows a recording that is renamed. */
    static void move(Path recording, Path renamed) throws IOException {
        if (Files.exists(beside(renamed))) {
            JobFolder.delete(beside(renamed));
        }
        if (Files.exists(beside(recording))) {
            DurableFile.rename(beside(recording), beside(renamed));
        }
    }

    /** To be called before the peer takes its first input. */
    static void keep(Path recording, DiskStore store) throws IOException {
        store.copyTo(Files.createDirectories(beside(recording)));
    }

    /** @throws NodeRefusedException if the store is missing */
    public static Replay.Result replay(Path recording, LivePeer.Self self, PeerObserver observer, LongConsumer clock) {
        if (!DiskStore.existsIn(beside(recording))) {
            throw new NodeRefusedException(
                    beside(recording)
                            + ": this folder is missing, and a recording begins with the ledger in it; copy it with the recording, or start the node, which records anew");
        }
        try (DiskStore store = DiskStore.read(beside(recording))) {
            return Replay.run(recording, ports -> self.replayed(ports, observer, store), clock);
        }
    }
}
