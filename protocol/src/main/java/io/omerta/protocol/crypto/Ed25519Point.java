package io.omerta.protocol.crypto;

import org.bouncycastle.math.ec.rfc7748.X25519Field;

/**
 * A point of the curve in extended coordinates (RFC 8032, 5.1.4), to which others are added. The field is Bouncy Castle's,
 * whose factors may be sums of two products at most. Takes a time that depends on the values: for public ones only.
 */
final class Ed25519Point {
    static final int BYTES = 32;

    /** Length of a point that is ready to be added: y + x, y - x and 2dxy. */
    static final int ADDEND_INTS = 3 * X25519Field.SIZE;

    private static final int[] D = curveConstant();

    private final int[] x = X25519Field.create();
    private final int[] y = small(1);
    private final int[] z = small(1);
    private final int[] t = X25519Field.create();

    private final int[] a = X25519Field.create();
    private final int[] b = X25519Field.create();
    private final int[] c = X25519Field.create();
    private final int[] d = X25519Field.create();

    /** The neutral element. */
    Ed25519Point() {}

    /** Decodes a point that is known to be valid (5.1.3). */
    Ed25519Point(byte[] encoded) {
        X25519Field.decode255(encoded, y);
        X25519Field.sqr(y, a);
        X25519Field.mul(a, D, b);
        X25519Field.subOne(a);
        X25519Field.addOne(b);
        if (!X25519Field.sqrtRatioVar(a, b, x)) {
            throw new IllegalArgumentException("not a point of the curve");
        }
        X25519Field.normalize(x);
        if (((x[0] & 1) == 1) != (encoded[BYTES - 1] < 0)) {
            X25519Field.negate(x, x);
            X25519Field.normalize(x);
        }
        X25519Field.mul(x, y, t);
    }

    private static int[] small(int number) {
        int[] element = X25519Field.create();
        element[0] = number;
        return element;
    }

    private static int[] product(int[] one, int[] other) {
        int[] product = X25519Field.create();
        X25519Field.mul(one, other, product);
        return product;
    }

    private static int[] inverse(int[] element) {
        int[] inverse = X25519Field.create();
        X25519Field.invVar(element, inverse);
        return inverse;
    }

    private static int[] curveConstant() {
        return product(small(-121_665), inverse(small(121_666)));
    }

    Ed25519Point copy() {
        Ed25519Point copy = new Ed25519Point();
        X25519Field.copy(x, 0, copy.x, 0);
        X25519Field.copy(y, 0, copy.y, 0);
        X25519Field.copy(z, 0, copy.z, 0);
        X25519Field.copy(t, 0, copy.t, 0);
        return copy;
    }

    /** Adds or subtracts one of some {@link #addends}. The formulas hold for all points, equal ones too. */
    void add(int[] addends, int place, boolean subtracts) {
        int at = place * ADDEND_INTS;
        X25519Field.apm(y, x, b, a);
        X25519Field.copy(addends, at, subtracts ? c : d, 0);
        X25519Field.copy(addends, at + X25519Field.SIZE, subtracts ? d : c, 0);
        X25519Field.mul(a, c, x);
        X25519Field.mul(b, d, y);
        X25519Field.copy(addends, at + 2 * X25519Field.SIZE, c, 0);
        X25519Field.mul(t, c, t);
        X25519Field.add(z, z, z);
        X25519Field.carry(z);
        // x, y, t and z are now the RFC's A, B, C and D; a, c, d and b become its E, F, G and H.
        X25519Field.apm(y, x, b, a);
        X25519Field.apm(z, t, subtracts ? c : d, subtracts ? d : c);
        X25519Field.mul(a, c, x);
        X25519Field.mul(d, b, y);
        X25519Field.mul(a, b, t);
        X25519Field.mul(c, d, z);
    }

    /** Points as {@link #add} takes them, at the price of one inversion for all. */
    static int[] addends(Ed25519Point... points) {
        int[][] before = new int[points.length + 1][];
        before[0] = small(1);
        for (int i = 0; i < points.length; i++) {
            before[i + 1] = product(before[i], points[i].z);
        }
        int[] addends = new int[points.length * ADDEND_INTS];
        int[] inverse = inverse(before[points.length]);
        for (int i = points.length - 1; i >= 0; i--) {
            points[i].writeAddend(product(inverse, before[i]), addends, i * ADDEND_INTS);
            inverse = product(inverse, points[i].z);
        }
        return addends;
    }

    private void writeAddend(int[] inverseOfZ, int[] addends, int at) {
        X25519Field.apm(product(y, inverseOfZ), product(x, inverseOfZ), a, b);
        X25519Field.add(D, D, c);
        X25519Field.copy(a, 0, addends, at);
        X25519Field.copy(b, 0, addends, at + X25519Field.SIZE);
        X25519Field.copy(product(product(t, inverseOfZ), c), 0, addends, at + 2 * X25519Field.SIZE);
    }

    /** The canonical encoding (5.1.2). */
    byte[] encoded() {
        int[] inverse = inverse(z);
        X25519Field.mul(x, inverse, a);
        X25519Field.mul(y, inverse, b);
        X25519Field.normalize(a);
        X25519Field.normalize(b);
        byte[] encoded = new byte[BYTES];
        X25519Field.encode(b, encoded);
        encoded[BYTES - 1] |= (byte) (a[0] << 7);
        return encoded;
    }
}
