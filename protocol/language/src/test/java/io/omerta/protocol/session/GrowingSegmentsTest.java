package io.omerta.protocol.session;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainSegment;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GrowingSegmentsTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChainHasTheSameBytesWhateverOfItOrOfAForkWasWrittenBefore(boolean defers) {
        SimulatedIdentities identities = new SimulatedIdentities(1);
        Signer owner = identities.signer(0);
        Hasher hasher = new SimulatedHasher();
        SegmentReader reader = new SegmentReader(hasher, identities.verifier(), 4);
        reader.defer(defers);
        SegmentReader stranger = new SegmentReader(hasher, new SimulatedIdentities(2).verifier(), 1);
        SplittableRandom random = new SplittableRandom(5);
        List<Chain> chains = new ArrayList<>(List.of(Chain.begin(0, owner, hasher)));
        // Beyond 127 and 255 blocks, where their number takes one more byte.
        for (int i = 0; i < 300; i++) {
            Chain chain =
                    chains.get(i).append(Struct.of(StructShape.of("NOTE", "n"), new Value.Int(i)), i, owner, hasher);
            chains.add(chain);
            Chain shown =
                    switch (random.nextInt(8)) {
                        case 0 -> chains.get(random.nextInt(chains.size()));
                        case 1 -> chains.get(i).append(Struct.of(StructShape.of("FORK")), i, owner, hasher);
                        default -> chain;
                    };
            ByteString bytes = Objects.requireNonNull(reader.write(shown));
            assertEquals(shown.checkpoint(), reader.read(bytes).orElseThrow().checkpoint());
            assertArrayEquals(ChainSegment.CODEC.encode(shown.page(0, shown.height())), bytes.toByteArray());
            assertEquals(Optional.empty(), stranger.read(bytes));
        }
    }
}
