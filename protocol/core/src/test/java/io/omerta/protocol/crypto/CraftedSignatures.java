package io.omerta.protocol.crypto;

import static io.omerta.protocol.crypto.TextbookPoint.BASE;
import static io.omerta.protocol.crypto.TextbookPoint.octets;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.bouncycastle.crypto.digests.SHA512Digest;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.junit.jupiter.api.Test;

/**
 * Signatures that a signer crafts to make verifiers disagree. Each verifier has a test that extends this class.
 * {@code -Domerta.signatures=N} sets the number of random ones.
 */
public abstract class CraftedSignatures {
    /** A verifier of messages of any length. */
    public interface Check {
        boolean verify(PeerId signer, byte[] message, Signature signature);
    }

    private static final BigInteger ORDER =
            ONE.shiftLeft(252).add(new BigInteger("27742317777372353535851937790883648493"));
    private static final List<TextbookPoint> SMALL = IntStream.range(0, 8)
            .mapToObj(eighths -> TextbookPoint.OF_ORDER_EIGHT.times(BigInteger.valueOf(eighths)))
            .toList();

    private final Random random = new Random(1);

    protected abstract Check newVerifier();

    private BigInteger scalar() {
        return new BigInteger(300, random).mod(ORDER);
    }

    private static BigInteger littleEndian(byte[] bytes) {
        return new BigInteger(1, org.bouncycastle.util.Arrays.reverse(bytes));
    }

    private static byte[] joined(byte[]... parts) {
        return org.bouncycastle.util.Arrays.concatenate(parts);
    }

    private static boolean equationHolds(byte[] key, byte[] message, byte[] signature) {
        return Ed25519.verify(signature, 0, key, 0, message, 0, message.length);
    }

    /** Signs as the RFC does, but with any points. */
    private final class Forger {
        final BigInteger secret;
        final byte[] key;
        final byte[] message = new byte[32];
        final Check verifier = newVerifier();

        Forger(BigInteger secret, TextbookPoint added) {
            this.secret = secret;
            this.key = BASE.times(secret).plus(added).encoded();
            random.nextBytes(message);
        }

        Forger() {
            this(scalar(), TextbookPoint.NEUTRAL);
            assertTrue(verifies(signature(BASE.encoded(), ONE, 0)));
        }

        byte[] signature(byte[] point, BigInteger nonce, int ordersAdded) {
            SHA512Digest digest = new SHA512Digest();
            byte[] hashed = joined(point, key, message);
            digest.update(hashed, 0, hashed.length);
            byte[] k = new byte[digest.getDigestSize()];
            digest.doFinal(k, 0);
            BigInteger s = littleEndian(k).multiply(secret).add(nonce).mod(ORDER);
            return joined(point, octets(s.add(ORDER.multiply(BigInteger.valueOf(ordersAdded)))));
        }

        boolean verifies(byte[] signature) {
            return verifier.verify(PeerId.of(key), message, Signature.of(signature));
        }

        void assertVerdict(boolean expected, byte[] signature) {
            String shown = HexFormat.of().formatHex(joined(key, message, signature));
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
            forger.assertVerdict(eighths == 0, signature);
        }
    }

    @Test
    void aPointOfSmallOrderIsRefusedInEveryEncoding() {
        Forger forger = new Forger();
        for (TextbookPoint small : SMALL) {
            BigInteger canonical = littleEndian(small.encoded());
            forger.assertVerdict(false, forger.signature(octets(canonical), ZERO, 0));
            forger.assertVerdict(false, forger.signature(octets(canonical.flipBit(255)), ZERO, 0));
        }
        for (int y = 0; y < 19; y++) {
            BigInteger beyond = TextbookPoint.P.add(BigInteger.valueOf(y));
            forger.assertVerdict(false, forger.signature(octets(beyond), ZERO, 0));
            forger.assertVerdict(false, forger.signature(octets(beyond.setBit(255)), ZERO, 0));
        }
    }

    @Test
    void aScalarIsRefusedWithAnyMultipleOfTheOrderAdded() {
        Forger forger = new Forger();
        BigInteger nonce = scalar();
        byte[] point = BASE.times(nonce).encoded();
        for (int orders = 0; orders < 16; orders++) {
            forger.assertVerdict(orders == 0, forger.signature(point, nonce, orders));
        }
    }

    @Test
    void aKeyOfSmallOrMixedOrderIsRefusedHoweverOftenItSigns() {
        for (BigInteger secret : List.of(ZERO, scalar())) {
            for (TextbookPoint added : secret.signum() == 0 ? SMALL : SMALL.subList(1, SMALL.size())) {
                Forger forger = new Forger(secret, added);
                for (int i = 1; i <= 32; i++) {
                    BigInteger nonce = BigInteger.valueOf(i);
                    byte[] signature = forger.signature(BASE.times(nonce).encoded(), nonce, 0);
                    assertFalse(forger.verifies(signature));
                }
            }
        }
    }

    /** The equation without the cofactor holds where the two small parts cancel. */
    @Test
    void aKeyOfMixedOrderIsRefusedWithEverySmallPartInTheSignature() {
        BigInteger nonce = scalar();
        TextbookPoint point = BASE.times(nonce);
        for (TextbookPoint ofKey : SMALL.subList(1, SMALL.size())) {
            Forger forger = new Forger(scalar(), ofKey);
            SMALL.forEach(small -> forger.assertVerdict(
                    false, forger.signature(point.plus(small).encoded(), nonce, 0)));
        }
    }

    @Test
    void randomSignaturesVerifyUnlessABitIsChanged() {
        int signatures = Integer.getInteger("omerta.signatures", 512);
        for (int done = 0; done < signatures; ) {
            byte[] secret = new byte[KeyPair.PRIVATE_KEY_BYTES];
            random.nextBytes(secret);
            Ed25519Signer signer = new Ed25519Signer(KeyPair.ofPrivateKey(secret));
            byte[] key = signer.peerId().toByteArray();
            Check verifier = newVerifier();
            for (int i = 0; i < 32; i++, done++) {
                byte[] message = new byte[random.nextInt(200)];
                random.nextBytes(message);
                byte[] signature = signer.sign(message).toByteArray();
                assertTrue(verifier.verify(PeerId.of(key), message, Signature.of(signature)));
                signature[done / Byte.SIZE % signature.length] ^= (byte) (1 << (done % Byte.SIZE));
                assertFalse(verifier.verify(PeerId.of(key), message, Signature.of(signature)));
            }
        }
    }
}
