package io.omerta.sim.network.session;

import io.omerta.protocol.wire.ByteString;
import java.util.List;

/**
 * What the nodes of a scenario begin with, so that other hosts can begin with the same.
 *
 * @param privateKeys of the nodes' identities, for Ed25519, in the order of the nodes
 * @param timeMillis what clocks show when the run begins
 */
public record SessionFounding(List<ByteString> privateKeys, long timeMillis) {
    public SessionFounding {
        privateKeys = List.copyOf(privateKeys);
    }
}
