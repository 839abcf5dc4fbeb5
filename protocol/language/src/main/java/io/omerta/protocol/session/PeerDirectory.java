package io.omerta.protocol.session;

import io.omerta.protocol.wire.PeerId;
import java.util.OptionalInt;

/** Port: under which number the host reaches a peer. */
@FunctionalInterface
public interface PeerDirectory {
    /** The number of a peer, or nothing if it cannot be reached. The node itself has one too. */
    OptionalInt address(PeerId peer);

    /** The same without an object for the answer. */
    default int addressOr(PeerId peer, int otherwise) {
        return address(peer).orElse(otherwise);
    }

    /** An equal id; where there is one, the object that others have too, which is then compared without being read. */
    default PeerId shared(PeerId peer) {
        return peer;
    }
}
