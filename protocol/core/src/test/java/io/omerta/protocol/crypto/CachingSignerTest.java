package io.omerta.protocol.crypto;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Signature;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class CachingSignerTest {
    private static final Verifier REFUSING = (peer, message, signature) -> false;

    private final Signer plain = new Ed25519Signer(KeyPair.ofPrivateKey(filled(1)));
    private final Signer stranger = new Ed25519Signer(KeyPair.ofPrivateKey(filled(2)));
    private final CachingSigner signer = new CachingSigner(plain, 2);
    private final Hash first = Hash.of(filled(3));
    private final Hash second = Hash.of(filled(4));

    private static byte[] filled(int with) {
        byte[] bytes = new byte[32];
        Arrays.fill(bytes, (byte) with);
        return bytes;
    }

    @Test
    void aHashIsSignedOnce() {
        Signature made = signer.sign(first);
        assertEquals(plain.sign(first), made);
        assertEquals(plain.sign(second), signer.sign(second));
        assertSame(made, signer.sign(first));
    }

    @Test
    void itVouchesOnlyForItsOwnNameWithTheVeryHashAndSignature() {
        Signature made = signer.sign(first);
        Signature other = signer.sign(second);
        Verifier verifier = signer.before(REFUSING);
        assertTrue(verifier.verify(plain.peerId(), first, made));
        assertFalse(verifier.verify(stranger.peerId(), first, made));
        assertFalse(verifier.verify(plain.peerId(), first, other));
    }

    @Test
    void whatIsForgottenOrOfOthersIsVerified() {
        Signature made = signer.sign(first);
        signer.sign(second);
        signer.sign(Hash.of(filled(5)));
        assertFalse(signer.before(REFUSING).verify(plain.peerId(), first, made));
        Verifier verifier = signer.before(new Ed25519Verifier(2));
        assertTrue(verifier.verify(plain.peerId(), first, made));
        assertTrue(verifier.verify(stranger.peerId(), first, stranger.sign(first)));
    }
}
