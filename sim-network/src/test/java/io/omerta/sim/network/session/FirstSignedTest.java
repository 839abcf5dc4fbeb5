package io.omerta.sim.network.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class FirstSignedTest {
    private final Signer owner = new SimulatedIdentities(1).signer(0);
    private final Hasher hasher = new SimulatedHasher();
    private final FirstSigned signed = new FirstSigned(0);

    private Chain chain(String... types) {
        Chain chain = Chain.begin(0, owner, hasher);
        for (String type : types) {
            chain = chain.append(Struct.of(StructShape.of(type)), 0, owner, hasher);
        }
        return chain;
    }

    /** What was signed earlier at each height that is looked at. */
    private List<Hash> show(Chain chain, boolean builtAnew) {
        List<Hash> earlier = new ArrayList<>();
        for (long height = signed.lookUpTo(chain, builtAnew); height <= chain.height(); height++) {
            earlier.add(signed.putIfAbsent(height, Objects.requireNonNull(chain.hashAt(height))));
        }
        return earlier;
    }

    @Test
    void theFirstBlockAtEachHeightIsRememberedOverEveryRestart() {
        Chain first = chain("A", "B");
        Chain second = chain("A", "X", "Y");

        assertEquals(List.of(), show(chain(), true));
        assertEquals(Arrays.asList(null, null), show(first, false));
        assertEquals(List.of(first.hashAt(1)), show(chain("A"), true));
        assertEquals(Arrays.asList(first.hashAt(2), null), show(second, false));
        assertEquals(List.of(first.hashAt(1), first.hashAt(2), second.hashAt(3)), show(chain("P", "Q", "R"), true));
    }
}
