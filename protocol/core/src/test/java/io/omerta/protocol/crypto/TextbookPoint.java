package io.omerta.protocol.crypto;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TWO;
import static java.math.BigInteger.ZERO;

import java.math.BigInteger;

/**
 * Any point of the curve, of whatever order, by the formulas of RFC 8032, section 6. Shares no arithmetic with what it is held
 * against.
 */
record TextbookPoint(BigInteger x, BigInteger y, BigInteger z, BigInteger t) {
    static final BigInteger P = ONE.shiftLeft(255).subtract(BigInteger.valueOf(19));

    private static final BigInteger D = BigInteger.valueOf(-121_665)
            .multiply(BigInteger.valueOf(121_666).modInverse(P))
            .mod(P);

    static final TextbookPoint NEUTRAL = new TextbookPoint(ZERO, ONE, ONE, ZERO);
    static final TextbookPoint BASE =
            withY(BigInteger.valueOf(4).multiply(BigInteger.valueOf(5).modInverse(P)));

    /** Its multiples are all points of small order. */
    static final TextbookPoint OF_ORDER_EIGHT =
            withY(new BigInteger("7a03ac9277fdc74ec6cc392cfa53202a0f67100d760b3cba4fd84d3d706a17c7", 16));

    /** The one whose x is even. */
    private static TextbookPoint withY(BigInteger y) {
        BigInteger square =
                y.pow(2).subtract(ONE).multiply(D.multiply(y.pow(2)).add(ONE).modInverse(P));
        BigInteger x = square.modPow(P.shiftRight(3).add(ONE), P);
        if (x.pow(2).subtract(square).mod(P).signum() != 0) {
            x = x.multiply(TWO.modPow(P.shiftRight(2), P)).mod(P);
        }
        x = x.testBit(0) ? P.subtract(x) : x;
        return new TextbookPoint(x, y.mod(P), ONE, x.multiply(y).mod(P));
    }

    TextbookPoint plus(TextbookPoint other) {
        BigInteger a = y.subtract(x).multiply(other.y.subtract(other.x)).mod(P);
        BigInteger b = y.add(x).multiply(other.y.add(other.x)).mod(P);
        BigInteger c = t.multiply(other.t).multiply(D).shiftLeft(1).mod(P);
        BigInteger d = z.multiply(other.z).shiftLeft(1).mod(P);
        BigInteger e = b.subtract(a);
        BigInteger f = d.subtract(c);
        BigInteger g = d.add(c);
        BigInteger h = b.add(a);
        return new TextbookPoint(
                e.multiply(f).mod(P),
                g.multiply(h).mod(P),
                f.multiply(g).mod(P),
                e.multiply(h).mod(P));
    }

    TextbookPoint times(BigInteger scalar) {
        TextbookPoint sum = NEUTRAL;
        for (int bit = scalar.bitLength() - 1; bit >= 0; bit--) {
            sum = sum.plus(sum);
            sum = scalar.testBit(bit) ? sum.plus(this) : sum;
        }
        return sum;
    }

    byte[] encoded() {
        BigInteger inverse = z.modInverse(P);
        BigInteger affine = y.multiply(inverse).mod(P);
        return octets(x.multiply(inverse).mod(P).testBit(0) ? affine.setBit(255) : affine);
    }

    /** The lowest 32, least significant first. */
    static byte[] octets(BigInteger number) {
        byte[] octets = new byte[32];
        for (int i = 0; i < octets.length; i++) {
            octets[i] = number.shiftRight(Byte.SIZE * i).byteValue();
        }
        return octets;
    }
}
