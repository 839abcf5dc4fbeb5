package io.omerta.protocol.v3.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndexTest {
    private final Random random = new Random(1);

    private static Index index() {
        return new Index(new HeapStore(), new SimulatedHasher());
    }

    private Key key() {
        // Some ids begin alike, as an attacker's can.
        long first = random.nextInt(10) == 0 ? 7 : random.nextLong();
        return new Key(random.nextInt(3) * 300, Hash.ofWords(first, random.nextLong(), 0, 0));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 16, 17, 900})
    void equalSetsHaveEqualDigestsWhateverCameAndWent(int size) {
        List<Key> kept = new ArrayList<>(Stream.generate(this::key).limit(size).toList());
        List<Key> passing = Stream.generate(this::key).limit(700).toList();
        Index direct = index();
        kept.forEach(key -> direct.set(key, true));
        Index roundabout = index();
        passing.forEach(key -> roundabout.set(key, true));
        Collections.shuffle(kept, random);
        kept.forEach(key -> roundabout.set(key, true));
        for (Key key : passing) {
            assertNotEquals(direct.digest(Range.ALL), roundabout.digest(Range.ALL));
            roundabout.set(key, false);
        }

        assertEquals(direct.digest(Range.ALL), roundabout.digest(Range.ALL));
        assertEquals(kept.stream().sorted().map(Key::id).toList(), ids(roundabout, Range.ALL));
    }

    @Test
    void aRangeHasOneDigestWhetherItIsStoredOrLiesWithinALeaf() {
        Key lone = new Key(1 << 28, Hash.ofWords(1, 2, 3, 4));
        Index small = index();
        Index large = index();
        small.set(lone, true);
        small.set(key(), true);
        large.set(lone, true);
        Stream.generate(this::key).limit(100).forEach(key -> large.set(key, true));

        assertNotEquals(Index.EMPTY, small.digest(Range.ALL.part(1)));
        assertEquals(small.digest(Range.ALL.part(1)), large.digest(Range.ALL.part(1)));
    }

    private static List<Hash> ids(Index index, Range range) {
        Message.Description description = index.describe(range);
        return description.isLeaf()
                ? description.hashes()
                : IntStream.range(0, Range.PARTS)
                        .boxed()
                        .flatMap(digit -> ids(index, description.range().part(digit)).stream())
                        .toList();
    }
}
