package io.omerta.sim.network.session.check;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import org.jspecify.annotations.Nullable;

/**
 * An honest node signed a block of its chain.
 *
 * @param timeNanos virtual time
 */
public record SignedBlock(long timeNanos, int node, PeerId peer, Block block) {

    @Override
    public String toString() {
        return "node " + node + ", block " + block.height() + " " + block.type();
    }
}
