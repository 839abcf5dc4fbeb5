package io.omerta.protocol.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Nobody can tell a string that was put together from the one of its bytes. */
class SplicedBytesTest {
    private final SplittableRandom random = new SplittableRandom(11);

    private byte[] some() {
        byte[] bytes = new byte[random.nextInt(1 << random.nextInt(12))];
        random.nextBytes(bytes);
        return bytes;
    }

    @Test
    void itIsItsBytesHoweverOftenAndWhereverItWasCut() {
        for (int round = 0; round < 100; round++) {
            byte[] bytes = some();
            ByteString string = ByteString.of(bytes);
            int head = 0;
            for (int step = 0; step < 8; step++) {
                int cut = random.nextInt(4) > 0 ? head : random.nextInt(bytes.length + 1);
                byte[] before = some();
                byte[] after = some();
                byte[] longer = ByteBuffer.allocate(before.length + bytes.length - cut + after.length)
                        .put(before)
                        .put(bytes, cut, bytes.length - cut)
                        .put(after)
                        .array();
                ByteString next = string.spliced(cut, before, after);

                assertIs(longer, next);
                assertIs(bytes, string);
                bytes = longer;
                string = next;
                head = before.length;
            }
        }
    }

    private void assertIs(byte[] bytes, ByteString string) {
        ByteString plain = ByteString.of(bytes);
        assertEquals(plain, string);
        assertEquals(plain.hashCode(), string.hashCode());
        assertEquals(0, string.compareTo(plain));
        assertArrayEquals(bytes, string.toByteArray());
        assertArrayEquals(CanonicalEncoder.encode(plain), CanonicalEncoder.encode(string));
        assertEquals(
                new StructuralHash().addByteString(bytes, 0, bytes.length).high(),
                new StructuralHash().add(string).high());
        int from = random.nextInt(bytes.length + 1);
        byte[] rest = new byte[bytes.length - from];
        string.copyTo(from, rest, 0);
        assertArrayEquals(Arrays.copyOfRange(bytes, from, bytes.length), rest);
    }

    @Test
    void oneOtherByteInTheMiddleMakesAnotherString() {
        ByteString zeros = ByteString.of(new byte[2000]);

        assertNotEquals(
                zeros.spliced(0, new byte[500], new byte[500]).spliced(0, new byte[] {0}, new byte[1]),
                zeros.spliced(0, new byte[500], new byte[] {1}).spliced(0, new byte[] {0}, new byte[500]));
    }

    @Test
    void itIsHeldToTheLimitOfValues() {
        ByteString half = ByteString.of(new byte[Limits.ENCODED_BYTES_MAX / 2]);

        assertThrows(IllegalArgumentException.class, () -> half.spliced(0, new byte[0], new byte[half.length()]));
    }
}
