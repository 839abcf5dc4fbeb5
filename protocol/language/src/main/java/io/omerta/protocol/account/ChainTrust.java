package io.omerta.protocol.account;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/**
 * Port: the trust that a chain shows. A function of the blocks alone: all who read the same blocks must come to the same
 * result, because witnesses are drawn and locks are signed by it.
 */
public interface ChainTrust {
    /** No chain shows any: a node's trust is in its ledger. */
    ChainTrust NONE = new ChainTrust() {
        @Override
        public long ownerMilli(List<Block> blocks) {
            return 0;
        }

        @Override
        public long peerMilli(List<Block> blocks, PeerId peer) {
            return 0;
        }
    };

    /** Trust in the owner of the chain, thousandths, at least 0. */
    long ownerMilli(List<Block> blocks);

    /** Trust in another peer, thousandths, at least 0. */
    long peerMilli(List<Block> blocks, PeerId peer);
}
