package io.omerta.protocol.crypto;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.bouncycastle.math.ec.rfc7748.X25519Field;

/**
 * A number modulo 2^255 - 19 in five signed limbs of 51 bits, with which a product takes half the time of Bouncy Castle's ten.
 * The library does what is rare: roots and inverses. Mutable, and for public values only.
 *
 * <p>The limbs of a product lie within 2^17 of the range from 0 to 2^51. Sums and differences are not carried: a factor may be made of
 * three products at most, so that its limbs stay below 2^53.
 */
final class Ed25519Number {
    static final int LIMBS = 5;
    static final int BYTES = 32;

    private static final int BITS = 51;
    private static final long MASK = (1L << BITS) - 1;

    /** What 2^255 is worth. */
    private static final long WRAP = 19;

    private static final double PER_LIMB = 0x1p-51;

    private long l0;
    private long l1;
    private long l2;
    private long l3;
    private long l4;

    /** @param small of less than 51 bits */
    Ed25519Number(long small) {
        l0 = small;
    }

    /** Of 32 bytes, least significant first, without the highest bit. */
    Ed25519Number(byte[] encoded) {
        ByteBuffer words = ByteBuffer.wrap(encoded).order(ByteOrder.LITTLE_ENDIAN);
        l0 = words.getLong(0) & MASK;
        l1 = words.getLong(6) >>> 3 & MASK;
        l2 = words.getLong(12) >>> 6 & MASK;
        l3 = words.getLong(19) >>> 1 & MASK;
        l4 = words.getLong(24) >>> 12 & MASK;
    }

    void load(long[] limbs, int at) {
        l0 = limbs[at];
        l1 = limbs[at + 1];
        l2 = limbs[at + 2];
        l3 = limbs[at + 3];
        l4 = limbs[at + 4];
    }

    void store(long[] limbs, int at) {
        limbs[at] = l0;
        limbs[at + 1] = l1;
        limbs[at + 2] = l2;
        limbs[at + 3] = l3;
        limbs[at + 4] = l4;
    }

    void set(Ed25519Number a) {
        l0 = a.l0;
        l1 = a.l1;
        l2 = a.l2;
        l3 = a.l3;
        l4 = a.l4;
    }

    void setSum(Ed25519Number a, Ed25519Number b) {
        l0 = a.l0 + b.l0;
        l1 = a.l1 + b.l1;
        l2 = a.l2 + b.l2;
        l3 = a.l3 + b.l3;
        l4 = a.l4 + b.l4;
    }

    void setDifference(Ed25519Number a, Ed25519Number b) {
        l0 = a.l0 - b.l0;
        l1 = a.l1 - b.l1;
        l2 = a.l2 - b.l2;
        l3 = a.l3 - b.l3;
        l4 = a.l4 - b.l4;
    }

    /**
     * A column of products has up to 113 bits. What it carries to the next one is estimated with doubles: the column is below 77 * 2^106, and
     * six roundings leave an error below 2^62. So what remains of it fits a long together with the carry from below, and is exact when
     * worked out modulo 2^64. Either factor may be this number.
     */
    void setProduct(Ed25519Number a, Ed25519Number b) {
        double x0 = (double) a.l0;
        double x1 = (double) a.l1;
        double x2 = (double) a.l2;
        double x3 = (double) a.l3;
        double x4 = (double) a.l4;
        double y0 = b.l0 * PER_LIMB;
        double y1 = b.l1 * PER_LIMB;
        double y2 = b.l2 * PER_LIMB;
        double y3 = b.l3 * PER_LIMB;
        double y4 = b.l4 * PER_LIMB;
        double v1 = WRAP * y1;
        double v2 = WRAP * y2;
        double v3 = WRAP * y3;
        double v4 = WRAP * y4;
        long up0 = (long) (x0 * y0 + x1 * v4 + x2 * v3 + x3 * v2 + x4 * v1);
        long up1 = (long) (x0 * y1 + x1 * y0 + x2 * v4 + x3 * v3 + x4 * v2);
        long up2 = (long) (x0 * y2 + x1 * y1 + x2 * y0 + x3 * v4 + x4 * v3);
        long up3 = (long) (x0 * y3 + x1 * y2 + x2 * y1 + x3 * y0 + x4 * v4);
        long up4 = (long) (x0 * y4 + x1 * y3 + x2 * y2 + x3 * y1 + x4 * y0);
        long w1 = WRAP * b.l1;
        long w2 = WRAP * b.l2;
        long w3 = WRAP * b.l3;
        long w4 = WRAP * b.l4;
        setCarried(
                a.l0 * b.l0 + a.l1 * w4 + a.l2 * w3 + a.l3 * w2 + a.l4 * w1 - (up0 << BITS) + WRAP * up4,
                a.l0 * b.l1 + a.l1 * b.l0 + a.l2 * w4 + a.l3 * w3 + a.l4 * w2 - (up1 << BITS) + up0,
                a.l0 * b.l2 + a.l1 * b.l1 + a.l2 * b.l0 + a.l3 * w4 + a.l4 * w3 - (up2 << BITS) + up1,
                a.l0 * b.l3 + a.l1 * b.l2 + a.l2 * b.l1 + a.l3 * b.l0 + a.l4 * w4 - (up3 << BITS) + up2,
                a.l0 * b.l4 + a.l1 * b.l3 + a.l2 * b.l2 + a.l3 * b.l1 + a.l4 * b.l0 - (up4 << BITS) + up3);
    }

    private void setCarried(long c0, long c1, long c2, long c3, long c4) {
        l0 = (c0 & MASK) + WRAP * (c4 >> BITS);
        l1 = (c1 & MASK) + (c0 >> BITS);
        l2 = (c2 & MASK) + (c1 >> BITS);
        l3 = (c3 & MASK) + (c2 >> BITS);
        l4 = (c4 & MASK) + (c3 >> BITS);
    }

    Ed25519Number times(Ed25519Number other) {
        Ed25519Number product = new Ed25519Number(0);
        product.setProduct(this, other);
        return product;
    }

    Ed25519Number inverse() {
        int[] inverse = X25519Field.create();
        X25519Field.invVar(forLibrary(), inverse);
        return ofLibrary(inverse);
    }

    /** One of the two numbers whose square is this one divided by another. */
    Ed25519Number rootOver(Ed25519Number divisor) {
        int[] root = X25519Field.create();
        if (!X25519Field.sqrtRatioVar(forLibrary(), divisor.forLibrary(), root)) {
            throw new IllegalArgumentException("not a square");
        }
        return ofLibrary(root);
    }

    private int[] forLibrary() {
        int[] element = X25519Field.create();
        X25519Field.decode255(encoded(), element);
        return element;
    }

    private static Ed25519Number ofLibrary(int[] element) {
        byte[] encoded = new byte[BYTES];
        X25519Field.normalize(element);
        X25519Field.encode(element, encoded);
        return new Ed25519Number(encoded);
    }

    boolean isOdd() {
        return (encoded()[0] & 1) == 1;
    }

    /** The least value that is not negative, least significant byte first. */
    byte[] encoded() {
        long[] limbs = new long[LIMBS];
        store(limbs, 0);
        for (long over = carry(limbs); over != 0; over = carry(limbs)) {
            limbs[0] += WRAP * over;
        }
        long[] less = limbs.clone();
        less[0] += WRAP;
        long[] least = carry(less) == 0 ? limbs : less;
        return ByteBuffer.allocate(BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(least[0] | least[1] << 51)
                .putLong(least[1] >>> 13 | least[2] << 38)
                .putLong(least[2] >>> 26 | least[3] << 25)
                .putLong(least[3] >>> 39 | least[4] << 12)
                .array();
    }

    /** Leaves 51 bits in each limb, and gives how many times 2^255 is left out. */
    private static long carry(long[] limbs) {
        long carried = 0;
        for (int i = 0; i < LIMBS; i++) {
            carried += limbs[i];
            limbs[i] = carried & MASK;
            carried >>= BITS;
        }
        return carried;
    }
}
