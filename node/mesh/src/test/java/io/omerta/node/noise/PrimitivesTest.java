package io.omerta.node.noise;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.protocol.wire.Resource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class PrimitivesTest {
    @TestFactory
    Stream<DynamicTest> primitiveIsAsInItsRfc() throws IOException {
        return Resource.lines(PrimitivesTest.class, "primitives.txt").stream()
                .map(line -> List.of(line.split(" ")))
                .map(vector -> DynamicTest.dynamicTest(
                        vector.get(0) + " " + vector.get(1),
                        () -> check(
                                vector.get(0),
                                vector.subList(1, vector.size()).stream()
                                        .map(PrimitivesTest::hex)
                                        .toArray(byte[][]::new))));
    }

    private static void check(String what, byte[][] bytes) {
        byte[] expected = bytes[bytes.length - 1];
        switch (what) {
            case "x25519" -> assertArrayEquals(
                    expected, StaticKey.ofPrivateKey(bytes[0]).agree(bytes[1]));
            case "hkdf" -> assertArrayEquals(
                    expected, new Sha256().hkdf(bytes[0], bytes[1], bytes[2], expected.length));
            case "chacha20-poly1305" -> {
                long counter =
                        ByteBuffer.wrap(bytes[1]).order(ByteOrder.LITTLE_ENDIAN).getLong();
                AeadKey key = new AeadKey(bytes[0]);
                assertArrayEquals(expected, key.seal(counter, bytes[2], bytes[3]));
                assertArrayEquals(bytes[3], key.open(counter, bytes[2], expected));
            }
            default -> throw new AssertionError("unknown primitive " + what);
        }
    }

    private static byte[] hex(String digits) {
        return digits.equals("-") ? new byte[0] : HexFormat.of().parseHex(digits);
    }

    @Test
    void noSecretIsAgreedWithAPointOfSmallOrder() {
        assertNull(StaticKey.ofPrivateKey(key(1)).agree(new byte[32]));
    }

    @Test
    void encryptingTwiceWithOneNonceThrows() {
        byte[] text = new byte[8];
        for (AeadKey key : new AeadKey[] {new AeadKey(key(1)), new AeadKey(key(1)).forAes()}) {
            key.seal(7, text, text);
            assertThrows(IllegalStateException.class, () -> key.seal(7, text, text));
            key.seal(8, text, text);
            assertThrows(IllegalStateException.class, () -> key.seal(7, text, text));
            assertThrows(IllegalStateException.class, () -> key.seal(-1, text, text));
        }
    }

    @Test
    void aForgeryDoesNotKeepOutTheTrueBytesOfTheSameNumber() {
        byte[] sealed = new AeadKey(key(1)).seal(7, new byte[0], new byte[100]);
        byte[] forged = sealed.clone();
        forged[50] ^= 1;
        AeadKey receiver = new AeadKey(key(1));
        assertNull(receiver.open(7, new byte[0], forged));
        assertNull(receiver.open(7, new byte[0], forged));
        assertNotNull(receiver.open(7, new byte[0], sealed));
    }

    @Test
    void noTextShowsASecret() {
        byte[] secret = key(0xab);
        String digits = "abababab";
        assertFalse(new AeadKey(secret).toString().contains(digits));
        assertFalse(StaticKey.ofPrivateKey(secret).toString().contains(digits));
        assertFalse(Handshake.initiator(
                        HandshakePattern.XX_PSK0, secret, StaticKey.ofPrivateKey(secret), null, secret, secret)
                .toString()
                .contains(digits));
    }

    private static byte[] key(int octet) {
        byte[] key = new byte[32];
        Arrays.fill(key, (byte) octet);
        return key;
    }
}
