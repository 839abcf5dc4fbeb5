package io.omerta.node.ledger;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.file.DurableFile;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.identity.Identity;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.recording.Recorder;
import io.omerta.node.rent.api.RentingSettings;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.store.ChainArchive;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.v3.node.TrustLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What the protocol engine of a node is started with. */
public final class PeerSetup {
    private PeerSetup() {}

    /** What the peer of a folder is, for work with few signatures, such as a backup or a replay. */
    public static LivePeer.Self self(NodeFolder folder, Identity identity, NodeConfig config) {
        return self(folder, identity, config, NodeFolder.inProtocol(identity.signer()));
    }

    /**
     * The same with the verifier of a node that runs, which alone takes enough statements to be worth native code. {@code doctor} gets it
     * too, since it opens a folder as {@code start} does.
     */
    public static LivePeer.Self running(NodeFolder folder, Identity identity, NodeConfig config) {
        return self(folder, identity, config, NodeFolder.inProtocol(identity.signer(), folder.verifier()));
    }

    private static LivePeer.Self self(
            NodeFolder folder, Identity identity, NodeConfig config, NodeIdentity inProtocol) {
        NetworkTerms terms = folder.networkTerms();
        return new LivePeer.Self(
                inProtocol,
                folder.chainOf(inProtocol).withArchive(new ChainArchive(folder.root(), identity.peerId())),
                terms,
                SessionLimits.OF_NODE,
                Introductions.of(config.rules(), identity.peerId(), terms, folder),
                config.get(ConfigKey.MACHINES_PRICE),
                config.rules(),
                memberMicros(config));
    }

    /** What a listed member is trusted for. */
    public static long memberMicros(NodeConfig config) {
        OfferTerms offered = RentingSettings.offered(config);
        return TrustLimits.ofAdmission(config.rules(), offered.price().microsFor(offered.size()));
    }

    /** Starts a recording, and keeps the one before. */
    public static Recorder recorder(NodeFolder folder, NodeConfig config) throws IOException {
        Path file = folder.recording();
        Path earlier = file.resolveSibling(file.getFileName() + ".earlier");
        RecordedLedger.move(file, earlier);
        if (Files.exists(file)) {
            DurableFile.rename(file, earlier);
        }
        return Recorder.begin(file, config.get(ConfigKey.RECORDING_BYTES));
    }
}
