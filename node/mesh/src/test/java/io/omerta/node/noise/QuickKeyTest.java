package io.omerta.node.noise;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

class QuickKeyTest {
    private final byte[] plain = "what a machine says".getBytes(java.nio.charset.StandardCharsets.UTF_8);
    private final byte[] associated = {1, 2, 3};

    private static AeadKey key() {
        byte[] key = new byte[AeadKey.KEY_BYTES];
        key[0] = 7;
        return new AeadKey(key).forAes();
    }

    @Test
    void itSealsAsAnyOtherProgramDoesWithAesGcm() throws Exception {
        byte[] secret = new byte[AeadKey.KEY_BYTES];
        secret[0] = 7;
        byte[] derived = new Sha256().hkdf(secret, new byte[0], "omerta-aes-v4".getBytes(), 32);
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        byte[] nonce = HexFormat.of().parseHex("000000000500000000000000");
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(derived, "AES"), new GCMParameterSpec(128, nonce));
        cipher.updateAAD(associated);
        assertArrayEquals(cipher.doFinal(plain), key().seal(5, associated, plain));
    }

    @Test
    void whatItSealsOpensOnceMoreAfterAForgeryOfTheSameNumber() {
        byte[] sealed = key().seal(5, associated, plain);
        byte[] forged = sealed.clone();
        forged[3] ^= 1;
        AeadKey receiver = key();
        assertNull(receiver.open(5, associated, forged));
        assertArrayEquals(plain, receiver.open(5, associated, sealed));
        assertNull(receiver.open(6, associated, sealed));
        assertFalse(Arrays.equals(sealed, new AeadKey(new byte[AeadKey.KEY_BYTES]).seal(5, associated, plain)));
    }
}
