package io.omerta.protocol.v3.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Limits;
import io.omerta.protocol.wire.PeerId;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CodecTest {
    private static final Hash ID = Hash.ofWords(1, 2, 3, 4);
    private static final PeerId PEER = PeerId.of(new byte[PeerId.BYTES]);
    private static final Fact.Lock LOCK = new Fact.Lock(ID, PEER, null, PEER, Long.MAX_VALUE, Long.MIN_VALUE);
    private static final Codec<List<Fact>> FACTS = Codec.listOf(Fact.class);

    private record Inner(@Nullable String text) {}

    private record Outer(@Nullable Inner inner, List<Integer> numbers) {}

    @Test
    void aRecordThatBeginsWithNullIsNotNull() {
        Codec<Outer> codec = Codec.of(Outer.class);
        for (Outer row : List.of(new Outer(null, List.of()), new Outer(new Inner(null), List.of(-1, 2)))) {
            assertEquals(row, codec.decode(codec.encode(row)));
        }
    }

    @Test
    void aRowMayBeLongerThanAnyValue() {
        List<Fact> rivals = Collections.nCopies(5_000, new Fact.Repeat(ID, PEER, ID, LOCK));

        byte[] bytes = FACTS.encode(rivals);

        assertTrue(bytes.length > Limits.ENCODED_BYTES_MAX);
        assertEquals(rivals, FACTS.decode(bytes));
    }

    @Test
    void damagedBytesAreRefusedOrAreExactlyThoseOfAnotherRow() {
        byte[] whole = FACTS.encode(List.of(new Fact.Outcome(ID, LOCK, 7), new Fact.Seal(ID, PEER, null, List.of(ID))));
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThrows(IllegalArgumentException.class, () -> FACTS.decode(cut));
        }
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 2_000; i++) {
            byte[] damaged = whole.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                assertEquals(
                        HexFormat.of().formatHex(damaged),
                        HexFormat.of().formatHex(FACTS.encode(FACTS.decode(damaged))));
            } catch (IllegalArgumentException refusal) {
                assertTrue(String.valueOf(refusal.getMessage()).startsWith("the store is damaged"));
            }
        }
    }
}
