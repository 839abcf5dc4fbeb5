package io.omerta.protocol.crypto;

import static io.omerta.protocol.crypto.Ed25519Point.ADDEND_LIMBS;

import io.omerta.protocol.wire.PeerId;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HexFormat;
import org.bouncycastle.crypto.digests.SHA512Digest;
import org.bouncycastle.util.Pack;

/**
 * Multiples of a public key, 100 KB of them, with which a signature is confirmed by about eighty additions and no doubling.
 * Bouncy Castle keeps such a table for the base point only, and needs a check of R's subgroup besides for {@link
 * Ed25519Verifier}. Ed25519TableTest holds the two to the same answers.
 *
 * <p>The key A is of the prime-order subgroup, and so is [S]B - [k]A. If R is the encoding of that point, it is canonical
 * and of the subgroup without a check of its own. Immutable.
 */
final class Ed25519Table {
    static final BigInteger ORDER =
            BigInteger.ONE.shiftLeft(252).add(new BigInteger("27742317777372353535851937790883648493"));

    private static final int KEY_DIGIT_BITS = 5;
    private static final int BASE_DIGIT_BITS = 8;
    private static final byte[] NEUTRAL = new Ed25519Point().encoded();
    private static final Ed25519Table BASE =
            new Ed25519Table(HexFormat.of().parseHex("58" + "66".repeat(31)), BASE_DIGIT_BITS);

    private final byte[] encoded;
    private final int digitBits;

    /** For each digit of a scalar, the point times the digit's weight times 1 to half of the radix. */
    private final long[][] rows;

    /** @param key known to be the canonical encoding of a point of prime order */
    Ed25519Table(PeerId key) {
        this(key.toByteArray(), KEY_DIGIT_BITS);
    }

    private Ed25519Table(byte[] encoded, int digitBits) {
        this.encoded = encoded;
        this.digitBits = digitBits;
        this.rows = new long[ORDER.bitLength() / digitBits + 1][];
        Ed25519Point point = new Ed25519Point(encoded);
        Ed25519Point[] multiples = new Ed25519Point[1 << (digitBits - 1)];
        for (int row = 0; row < rows.length; row++) {
            long[] unit = Ed25519Point.addends(point);
            multiples[0] = point.copy();
            for (int i = 1; i < multiples.length; i++) {
                point.add(unit, 0, false);
                multiples[i] = point.copy();
            }
            rows[row] = Ed25519Point.addends(multiples);
            point.add(rows[row], multiples.length - 1, false);
        }
    }

    /** Whether 64 bytes are a signature of this key, as {@link Ed25519Verifier} defines it. */
    boolean confirms(byte[] message, byte[] signature) {
        byte[] r = Arrays.copyOf(signature, Ed25519Point.BYTES);
        BigInteger s = littleEndian(Arrays.copyOfRange(signature, Ed25519Point.BYTES, signature.length));
        if (s.compareTo(ORDER) >= 0 || Arrays.equals(r, NEUTRAL)) {
            return false;
        }
        SHA512Digest digest = new SHA512Digest();
        digest.update(r, 0, r.length);
        digest.update(encoded, 0, encoded.length);
        digest.update(message, 0, message.length);
        byte[] k = new byte[digest.getDigestSize()];
        digest.doFinal(k, 0);
        return Arrays.equals(difference(s, littleEndian(k).mod(ORDER)), r);
    }

    /** The encoding of [s]B - [k]A, for scalars below the order. */
    byte[] difference(BigInteger s, BigInteger k) {
        Ed25519Point sum = new Ed25519Point();
        BASE.addMultiple(sum, s, false);
        addMultiple(sum, k, true);
        return sum.encoded();
    }

    static BigInteger littleEndian(byte[] bytes) {
        return new BigInteger(1, org.bouncycastle.util.Arrays.reverse(bytes));
    }

    /** All addends are fetched before the first is added: the processor then waits for several of them at once. */
    private void addMultiple(Ed25519Point sum, BigInteger scalar, boolean subtracts) {
        int[] digits = digits(scalar);
        long[] addends = new long[rows.length * ADDEND_LIMBS];
        for (int row = 0; row < rows.length; row++) {
            int place = Math.max(Math.abs(digits[row]) - 1, 0);
            System.arraycopy(rows[row], place * ADDEND_LIMBS, addends, row * ADDEND_LIMBS, ADDEND_LIMBS);
        }
        for (int row = 0; row < rows.length; row++) {
            if (digits[row] != 0) {
                sum.add(addends, row, subtracts != (digits[row] < 0));
            }
        }
    }

    /** A digit above half of the radix is taken as a negative one, and 1 is carried. */
    private int[] digits(BigInteger scalar) {
        byte[] bytes =
                Arrays.copyOf(org.bouncycastle.util.Arrays.reverse(scalar.toByteArray()), Ed25519Point.BYTES + 1);
        int[] digits = new int[rows.length];
        int carry = 0;
        for (int row = 0; row < rows.length; row++) {
            int bit = row * digitBits;
            int around = Pack.littleEndianToShort(bytes, bit / Byte.SIZE);
            int digit = carry + (around >> (bit % Byte.SIZE) & ((1 << digitBits) - 1));
            carry = digit > 1 << (digitBits - 1) ? 1 : 0;
            digits[row] = digit - (carry << digitBits);
        }
        return digits;
    }
}
