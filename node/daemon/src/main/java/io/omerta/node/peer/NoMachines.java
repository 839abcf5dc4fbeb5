package io.omerta.node.peer;

import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.util.Optional;

/** Of a node that neither rents nor rents out. */
public enum NoMachines implements ComputePort {
    INSTANCE;

    @Override
    public Optional<Signature> answer(Hash session, ByteString nonce) {
        return Optional.empty();
    }

    @Override
    public boolean isConnected(Hash session, PeerId provider) {
        return false;
    }
}
