package io.omerta.protocol.account;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.protocol.wire.ValueMap;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ChainStatesTest {
    private static final ChainTrust NOBODY_IS_TRUSTED = new ChainTrust() {
        @Override
        public long ownerMilli(List<Block> blocks) {
            return 0;
        }

        @Override
        public long peerMilli(List<Block> blocks, PeerId peer) {
            return 0;
        }
    };

    private final SimulatedIdentities identities = new SimulatedIdentities(1);
    private final SimulatedHasher hasher = new SimulatedHasher();
    private final Signer owner = identities.signer(0);
    private final PeerId early = identities.signer(1).peerId();
    private final PeerId late = identities.signer(2).peerId();

    private Chain watched(Chain chain, PeerId witness, int sessions) {
        Chain longer = chain;
        for (int i = 0; i < sessions; i++) {
            Struct opened = Struct.of(StructShape.of("SESSION_OPENED", "witnesses"), ValueList.of(witness));
            longer = longer.append(opened, 0, owner, hasher);
        }
        return longer;
    }

    private Value interactions(Chain chain) {
        return new ChainStates(NOBODY_IS_TRUSTED, 1)
                .of(chain.blocks(chain.height()), chain.checkpoint().hash())
                .get("interactions");
    }

    private static Value counts(PeerId one, long ofOne, PeerId other, long ofOther) {
        TreeMap<Value, Value> counts = new TreeMap<>();
        counts.put(one, new Value.Int(ofOne));
        counts.put(other, new Value.Int(ofOther));
        return ValueMap.of(counts);
    }

    @Test
    void whoHasWatchedCountsByHowOften() {
        Chain chain = watched(watched(Chain.begin(0, owner, hasher), early, 6), late, 3);
        assertEquals(counts(early, 6, late, 3), interactions(chain));
    }

    /** Otherwise a provider would run out of witnesses who are not too close to it. */
    @Test
    void whatWasWatchedLongAgoIsForgotten() {
        Chain chain = watched(Chain.begin(0, owner, hasher), early, 40);
        assertEquals(counts(early, 2, late, 18), interactions(watched(chain, late, 18)));
    }
}
