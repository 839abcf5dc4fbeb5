package io.omerta.node.service;

import io.omerta.node.folder.NodeFolder;
import io.omerta.node.folder.StewardFile;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.members.Appointment;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;

/** Makes the folders of one network, without invites: no node knows another's address. The first is the steward's. */
final class MemberFolders {
    static final long GRANT_MICROS = 320_000_000;

    private final NetworkKey key = new NetworkKey(new byte[NetworkKey.BYTES]);
    private Appointment first;

    NodeFolder make(Path root, long nowMillis) {
        NodeFolder folder = new NodeFolder(root);
        Signer signer = folder.create(key, null, new SecureRandom());
        if (first == null) {
            first = new Appointment(signer.peerId(), key.networkId());
        }
        new StewardFile(folder).write(first);
        folder.found(
                Chain.begin(nowMillis, signer, new Sha256Hasher()),
                NetworkTerms.created(first, GRANT_MICROS, GracePeriod.DEFAULT, Map.of()));
        return folder;
    }

    static void admit(RunningNode steward, List<RunningNode> members) {
        steward.admissions().admit(members.stream().map(RunningNode::peerId).toList(), false, true);
    }
}
