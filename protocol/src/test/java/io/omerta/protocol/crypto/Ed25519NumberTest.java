package io.omerta.protocol.crypto;

import static io.omerta.protocol.crypto.Ed25519Number.LIMBS;
import static io.omerta.protocol.crypto.TextbookPoint.P;
import static io.omerta.protocol.crypto.TextbookPoint.octets;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Held to BigInteger, with limbs up to their bounds: signatures never come near those. */
class Ed25519NumberTest {
    private static final long LIMB = 1L << 51;
    private static final long FACTOR_MAX = (1L << 53) - 1;

    private final Random random = new Random(1);

    private static Ed25519Number of(long... limbs) {
        Ed25519Number number = new Ed25519Number(0);
        number.load(limbs, 0);
        return number;
    }

    private static BigInteger value(long... limbs) {
        return IntStream.range(0, LIMBS)
                .mapToObj(i -> BigInteger.valueOf(limbs[i]).shiftLeft(51 * i))
                .reduce(BigInteger.ZERO, BigInteger::add)
                .mod(P);
    }

    private long[] limbs() {
        long[] edges = {0, 1, LIMB - 19, LIMB - 1, LIMB, FACTOR_MAX};
        return IntStream.range(0, LIMBS)
                .mapToLong(i -> random.nextBoolean() ? edges[random.nextInt(edges.length)] : random.nextLong() >>> 11)
                .map(limb -> random.nextBoolean() ? limb : -limb)
                .toArray();
    }

    private static void assertProduct(long[] a, long[] b) {
        Ed25519Number product = of(a);
        product.setProduct(product, of(b));
        long[] limbs = new long[LIMBS];
        product.store(limbs, 0);
        assertEquals(value(a).multiply(value(b)).mod(P), value(limbs), () -> Arrays.toString(a) + Arrays.toString(b));
        assertTrue(Arrays.stream(limbs).allMatch(limb -> limb > -(1 << 17) && limb < LIMB + (1 << 17)));
    }

    @Test
    void productsAreExactAndTheirLimbsSmall() {
        for (int i = 0; i < 20_000; i++) {
            assertProduct(limbs(), limbs());
        }
    }

    @Test
    void soTheyAreWhereAllLimbsAreNearTheirBoundAndRoundingErrsMost() {
        for (int i = 0; i < 20_000; i++) {
            long least = i % 2 == 0 ? FACTOR_MAX - (1L << (i % 50)) : -FACTOR_MAX;
            assertProduct(
                    random.longs(LIMBS, FACTOR_MAX - (1L << 48), FACTOR_MAX + 1).toArray(),
                    random.longs(LIMBS, least, least + (1L << (i % 50)) + 1).toArray());
        }
    }

    @Test
    void anyLimbsAreEncodedAsTheLeastValue() {
        for (int i = 0; i < 5_000; i++) {
            long[] limbs = limbs();
            assertArrayEquals(octets(value(limbs)), of(limbs).encoded());
            assertArrayEquals(octets(value(limbs)), new Ed25519Number(octets(value(limbs))).encoded());
        }
        for (long near = -40; near <= 40; near++) {
            for (long top : new long[] {0, LIMB, -LIMB}) {
                assertArrayEquals(
                        octets(value(near, 0, 0, 0, top)),
                        of(near, 0, 0, 0, top).encoded());
            }
        }
    }
}
