package io.omerta.node.service;

import io.omerta.node.folder.NodeFolder;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.session.NodeIdentity;

/** Gives benchmarks in other packages the very hasher and verifier of a running node. */
public final class ProtocolIdentities {
    private ProtocolIdentities() {}

    public static NodeIdentity of(Signer signer) {
        return NodeFolder.inProtocol(signer);
    }
}
