package io.omerta.protocol.crypto;

import static io.omerta.protocol.crypto.Ed25519Number.LIMBS;

/**
 * A point of the curve in extended coordinates (RFC 8032, 5.1.4), to which others are added. Takes a time that depends on the values:
 * for public ones only.
 */
final class Ed25519Point {
    static final int BYTES = Ed25519Number.BYTES;

    /** Length of a point that is ready to be added: y + x, y - x and 2dxy. */
    static final int ADDEND_LIMBS = 3 * LIMBS;

    private static final Ed25519Number D = new Ed25519Number(-121_665).times(new Ed25519Number(121_666).inverse());
    private static final Ed25519Number TWICE_D = D.times(new Ed25519Number(2));

    private final Ed25519Number x = new Ed25519Number(0);
    private final Ed25519Number y = new Ed25519Number(1);
    private final Ed25519Number z = new Ed25519Number(1);
    private final Ed25519Number t = new Ed25519Number(0);

    private final Ed25519Number a = new Ed25519Number(0);
    private final Ed25519Number b = new Ed25519Number(0);
    private final Ed25519Number c = new Ed25519Number(0);
    private final Ed25519Number d = new Ed25519Number(0);

    /** The neutral element. */
    Ed25519Point() {}

    /** Decodes a point that is known to be valid (5.1.3). */
    Ed25519Point(byte[] encoded) {
        y.set(new Ed25519Number(encoded));
        Ed25519Number square = y.times(y);
        a.setDifference(square, z);
        b.setSum(square.times(D), z);
        Ed25519Number root = a.rootOver(b);
        x.setProduct(root, new Ed25519Number(root.isOdd() == (encoded[BYTES - 1] < 0) ? 1 : -1));
        t.setProduct(x, y);
    }

    Ed25519Point copy() {
        Ed25519Point copy = new Ed25519Point();
        copy.x.set(x);
        copy.y.set(y);
        copy.z.set(z);
        copy.t.set(t);
        return copy;
    }

    /** Adds or subtracts one of some {@link #addends}. The formulas hold for all points, equal ones too. */
    void add(long[] addends, int place, boolean subtracts) {
        int at = place * ADDEND_LIMBS;
        Ed25519Number plus = subtracts ? c : d;
        Ed25519Number minus = subtracts ? d : c;
        plus.load(addends, at);
        minus.load(addends, at + LIMBS);
        a.setDifference(y, x);
        b.setSum(y, x);
        x.setProduct(a, c);
        y.setProduct(b, d);
        c.load(addends, at + 2 * LIMBS);
        t.setProduct(t, c);
        z.setSum(z, z);
        // x, y, t and z are now the RFC's A, B, C and D; a, c, d and b become its E, F, G and H.
        a.setDifference(y, x);
        b.setSum(y, x);
        plus.setSum(z, t);
        minus.setDifference(z, t);
        x.setProduct(a, c);
        y.setProduct(d, b);
        t.setProduct(a, b);
        z.setProduct(c, d);
    }

    /** Points as {@link #add} takes them, at the price of one inversion for all. */
    static long[] addends(Ed25519Point... points) {
        Ed25519Number[] before = new Ed25519Number[points.length + 1];
        before[0] = new Ed25519Number(1);
        for (int i = 0; i < points.length; i++) {
            before[i + 1] = before[i].times(points[i].z);
        }
        long[] addends = new long[points.length * ADDEND_LIMBS];
        Ed25519Number inverse = before[points.length].inverse();
        for (int i = points.length - 1; i >= 0; i--) {
            points[i].writeAddend(inverse.times(before[i]), addends, i * ADDEND_LIMBS);
            inverse.setProduct(inverse, points[i].z);
        }
        return addends;
    }

    private void writeAddend(Ed25519Number inverseOfZ, long[] addends, int at) {
        a.setSum(y, x);
        b.setDifference(y, x);
        a.times(inverseOfZ).store(addends, at);
        b.times(inverseOfZ).store(addends, at + LIMBS);
        t.times(inverseOfZ).times(TWICE_D).store(addends, at + 2 * LIMBS);
    }

    /** The canonical encoding (5.1.2). */
    byte[] encoded() {
        Ed25519Number inverse = z.inverse();
        byte[] encoded = y.times(inverse).encoded();
        encoded[BYTES - 1] |= (byte) (x.times(inverse).isOdd() ? 0x80 : 0);
        return encoded;
    }
}
