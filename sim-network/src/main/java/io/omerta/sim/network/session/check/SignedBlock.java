package io.omerta.sim.network.session.check;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.wire.PeerId;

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
