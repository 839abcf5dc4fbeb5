package io.omerta.protocol.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class OwnChainTest {
    @Test
    void everyKeptBlockIsFoundByItsHashWheneverItIsAskedFor() {
        Signer self = new SimulatedIdentities(1).signer(0);
        Hasher hasher = new SimulatedHasher();
        Struct body = Struct.of(StructShape.of("NOTE"));
        Chain first = Chain.begin(0, self, hasher);
        OwnChain own = new OwnChain(first.append(body, 0, self, hasher).from(1), self, hasher);
        SplittableRandom random = new SplittableRandom(7);
        for (int i = 1; i <= 300; i++) {
            own.append(body, i);
            long height = 1 + random.nextLong(own.chain().height());
            assertEquals(height, own.endingIn(own.chain().hashAt(height)).height());
            if (i % 50 == 0) {
                assertFalse(own.contains(first.headHash()));
            }
        }
    }
}
