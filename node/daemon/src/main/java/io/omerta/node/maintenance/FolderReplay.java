package io.omerta.node.maintenance;

import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.identity.InvalidIdentityException;
import io.omerta.node.ledger.PeerSetup;
import io.omerta.node.ledger.RecordedLedger;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.recording.NoRecordingException;
import io.omerta.node.recording.Replay;
import io.omerta.node.store.JournalException;
import io.omerta.protocol.peer.PeerObserver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Runs a recording again with the identity, chain and terms in a node's folder. */
public record FolderReplay(NodeFolder folder) {
    /**
     * Replays the newest recording of the node.
     *
     * @param config with which it was recorded
     * @throws NodeRefusedException if there is none, or the node cannot be read
     */
    public Replay.Result run(Path recording, NodeConfig config, char @Nullable [] passphrase) {
        return run(recording, config, passphrase, PeerObserver.none(), nowNanos -> {});
    }

    /**
     * The same for somebody who watches.
     *
     * @param observer sees each step of the machines
     * @param clock is told what the node's clock showed before each input
     */
    public Replay.Result run(
            Path recording,
            NodeConfig config,
            char @Nullable [] passphrase,
            PeerObserver observer,
            LongConsumer clock) {
        folder.requireNode();
        if (!Files.exists(recording)) {
            throw new NodeRefusedException(recording
                    + ": there is no recording; a node makes one if recording.enabled is true in " + folder.config());
        }
        try {
            LivePeer.Self self = PeerSetup.self(folder, folder.identity(passphrase, new SecureRandom()), config);
            return RecordedLedger.replay(recording, self, observer, clock);
        } catch (JournalException | InvalidIdentityException | NoRecordingException e) {
            throw new NodeRefusedException(String.valueOf(e.getMessage()), e);
        }
    }
}
