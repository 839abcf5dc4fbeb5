package io.omerta.protocol.crypto;

import static io.omerta.protocol.crypto.Ed25519Table.ORDER;
import static io.omerta.protocol.crypto.TextbookPoint.BASE;
import static io.omerta.protocol.crypto.TextbookPoint.octets;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.crypto.digests.SHA512Digest;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.junit.jupiter.api.Test;

/**
 * The table and Bouncy Castle give the same answer, also to what a signer who knows its secret makes on purpose.
 * {@code -Domerta.signatures=N} tries so many random ones.
 */
class Ed25519TableTest {
    private static final List<TextbookPoint> SMALL = IntStream.range(0, 8)
            .mapToObj(eighths -> TextbookPoint.OF_ORDER_EIGHT.times(BigInteger.valueOf(eighths)))
            .toList();

    private final Random random = new Random(1);

    private BigInteger scalar() {
        return new BigInteger(300, random).mod(ORDER);
    }

    private static byte[] joined(byte[]... parts) {
        return org.bouncycastle.util.Arrays.concatenate(parts);
    }

    /** By nothing but Bouncy Castle: its check of the subgroup for both points, and its equation. */
    private static boolean libraryAccepts(byte[] key, byte[] message, byte[] signature) {
        return Ed25519.validatePublicKeyFull(key, 0)
                && Ed25519.validatePublicKeyFull(signature, 0)
                && equationHolds(key, message, signature);
    }

    private static boolean equationHolds(byte[] key, byte[] message, byte[] signature) {
        return Ed25519.verify(signature, 0, key, 0, message, 0, message.length);
    }

    /** Signs as the RFC does, but with any points. */
    private final class Forger {
        final BigInteger secret;
        final byte[] key;
        final byte[] message = new byte[32];
        final Ed25519Verifier verifier = new Ed25519Verifier(1);

        Forger(BigInteger secret, TextbookPoint added) {
            this.secret = secret;
            this.key = BASE.times(secret).plus(added).encoded();
            random.nextBytes(message);
        }

        Forger() {
            this(scalar(), TextbookPoint.NEUTRAL);
            for (int i = 1; i <= Ed25519Verifier.SIGNATURES_BEFORE_TABLE; i++) {
                BigInteger nonce = BigInteger.valueOf(i);
                assertTrue(verifies(signature(BASE.times(nonce).encoded(), nonce, 0)));
            }
        }

        byte[] signature(byte[] point, BigInteger nonce, int ordersAdded) {
            SHA512Digest digest = new SHA512Digest();
            byte[] hashed = joined(point, key, message);
            digest.update(hashed, 0, hashed.length);
            byte[] k = new byte[digest.getDigestSize()];
            digest.doFinal(k, 0);
            BigInteger s =
                    Ed25519Table.littleEndian(k).multiply(secret).add(nonce).mod(ORDER);
            return joined(point, octets(s.add(ORDER.multiply(BigInteger.valueOf(ordersAdded)))));
        }

        boolean verifies(byte[] signature) {
            return verifier.verify(PeerId.of(key), message, Signature.of(signature));
        }

        /** The library, the table alone, and a verifier that has one all say this. */
        void assertAllSay(boolean expected, byte[] signature) {
            String shown = HexFormat.of().formatHex(joined(key, message, signature));
            assertEquals(expected, libraryAccepts(key, message, signature), shown);
            assertEquals(expected, new Ed25519Table(PeerId.of(key)).confirms(message, signature), shown);
            assertEquals(expected, verifies(signature), shown);
        }
    }

    @Test
    void aPointOfMixedOrderIsRefusedThoughTheEquationHolds() {
        Forger forger = new Forger();
        BigInteger nonce = scalar();
        TextbookPoint point = BASE.times(nonce);
        for (int eighths = 0; eighths < SMALL.size(); eighths++) {
            byte[] signature = forger.signature(point.plus(SMALL.get(eighths)).encoded(), nonce, 0);
            assertTrue(equationHolds(forger.key, forger.message, signature));
            forger.assertAllSay(eighths == 0, signature);
        }
    }

    @Test
    void aPointOfSmallOrderIsRefusedInEveryEncoding() {
        Forger forger = new Forger();
        for (TextbookPoint small : SMALL) {
            BigInteger canonical = Ed25519Table.littleEndian(small.encoded());
            forger.assertAllSay(false, forger.signature(octets(canonical), ZERO, 0));
            forger.assertAllSay(false, forger.signature(octets(canonical.flipBit(255)), ZERO, 0));
        }
        for (int y = 0; y < 19; y++) {
            BigInteger beyond = TextbookPoint.P.add(BigInteger.valueOf(y));
            forger.assertAllSay(false, forger.signature(octets(beyond), ZERO, 0));
            forger.assertAllSay(false, forger.signature(octets(beyond.setBit(255)), ZERO, 0));
        }
    }

    @Test
    void aScalarIsRefusedWithAnyMultipleOfTheOrderAdded() {
        Forger forger = new Forger();
        BigInteger nonce = scalar();
        byte[] point = BASE.times(nonce).encoded();
        for (int orders = 0; orders < 16; orders++) {
            forger.assertAllSay(orders == 0, forger.signature(point, nonce, orders));
        }
    }

    @Test
    void aKeyOfSmallOrMixedOrderEarnsNoTableHoweverOftenItSigns() {
        for (BigInteger secret : List.of(ZERO, scalar())) {
            for (TextbookPoint added : secret.signum() == 0 ? SMALL : SMALL.subList(1, SMALL.size())) {
                Forger forger = new Forger(secret, added);
                for (int i = 1; i <= 2 * Ed25519Verifier.SIGNATURES_BEFORE_TABLE; i++) {
                    BigInteger nonce = BigInteger.valueOf(i);
                    byte[] signature = forger.signature(BASE.times(nonce).encoded(), nonce, 0);
                    assertFalse(libraryAccepts(forger.key, forger.message, signature));
                    assertFalse(forger.verifies(signature));
                }
            }
        }
    }

    /** A hash does not give these: every digit at, below or above the value where one is carried. */
    @Test
    void scalarsAtTheEdgesOfDigitsAreMultipliedAsTheTextbookDoes() {
        List<BigInteger> scalars = new ArrayList<>(List.of(ZERO, ONE, ORDER.subtract(ONE), ONE.shiftLeft(252)));
        for (int bits : List.of(5, 8)) {
            int half = 1 << (bits - 1);
            for (int digit : List.of(1, half - 1, half, half + 1, 2 * half - 1)) {
                scalars.add(Stream.iterate(0, at -> at < 252, at -> at + bits)
                        .map(BigInteger.valueOf(digit)::shiftLeft)
                        .reduce(ZERO, BigInteger::add)
                        .mod(ONE.shiftLeft(252)));
            }
        }
        for (BigInteger secret : List.of(ONE, scalar())) {
            Ed25519Table table = new Ed25519Table(PeerId.of(BASE.times(secret).encoded()));
            for (BigInteger scalar : scalars) {
                for (BigInteger[] pair : new BigInteger[][] {{scalar, ZERO}, {ZERO, scalar}, {scalar, scalar}}) {
                    BigInteger expected =
                            pair[0].subtract(pair[1].multiply(secret)).mod(ORDER);
                    assertArrayEquals(
                            BASE.times(expected).encoded(), table.difference(pair[0], pair[1]), Arrays.toString(pair));
                }
            }
        }
    }

    @Test
    void randomSignaturesWholeAndWithABitChangedGetTheLibrarysAnswer() {
        int signatures = Integer.getInteger("omerta.signatures", 512);
        for (int done = 0; done < signatures; ) {
            byte[] secret = new byte[KeyPair.PRIVATE_KEY_BYTES];
            random.nextBytes(secret);
            Ed25519Signer signer = new Ed25519Signer(KeyPair.ofPrivateKey(secret));
            byte[] key = signer.peerId().toByteArray();
            Ed25519Table table = new Ed25519Table(signer.peerId());
            for (int i = 0; i < 32; i++, done++) {
                byte[] message = new byte[random.nextInt(200)];
                random.nextBytes(message);
                byte[] signature = signer.sign(message).toByteArray();
                assertTrue(libraryAccepts(key, message, signature) && table.confirms(message, signature));
                signature[done / Byte.SIZE % signature.length] ^= (byte) (1 << (done % Byte.SIZE));
                assertEquals(libraryAccepts(key, message, signature), table.confirms(message, signature));
            }
        }
    }
}
