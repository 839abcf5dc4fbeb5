package io.omerta.node.noise;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.spec.AlgorithmParameterSpec;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * One key for one direction, for ChaCha20-Poly1305 (RFC 8439) as Noise demands it, or for AES-GCM, which processors are made for. The
 * nonce is 32 bits of zero and the 64-bit counter, least significant byte first. The key appears in no text. Not for use by several
 * threads.
 */
public final class AeadKey {
    public static final int KEY_BYTES = 32;

    /** By how much sealing makes bytes longer. */
    public static final int TAG_BYTES = 16;

    private static final int NONCE_BYTES = 12;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final String CHACHA = "ChaCha20-Poly1305";
    private static final String AES = "AES/GCM/NoPadding";
    private static final byte[] AES_LABEL = "omerta-aes-v4".getBytes(StandardCharsets.US_ASCII);

    private final String algorithm;
    private final SecretKeySpec key;
    private final byte[] nonce = new byte[NONCE_BYTES];
    private Cipher cipher;

    /** The lowest counter that may still encrypt, unsigned. The JDK remembers only its last nonce. */
    private long nextCounter;

    /** @param key {@link #KEY_BYTES} bytes; copied */
    public AeadKey(byte[] key) {
        if (key.length != KEY_BYTES) {
            throw new IllegalArgumentException("a key has " + KEY_BYTES + " bytes, but " + key.length + " were given");
        }
        this.algorithm = CHACHA;
        this.key = new SecretKeySpec(key, "ChaCha20");
        this.cipher = newCipher();
    }

    private AeadKey(SecretKeySpec key) {
        this.algorithm = AES;
        this.key = key;
        this.cipher = newCipher();
    }

    /** The key for AES-GCM that belongs to this one. Each has its own counters. */
    public AeadKey forAes() {
        byte[] derived = new Sha256().hkdf(key.getEncoded(), new byte[0], AES_LABEL, KEY_BYTES);
        return new AeadKey(new SecretKeySpec(derived, "AES"));
    }

    /**
     * Seals bytes. The two arrays may be the same one, and the places too.
     *
     * @param counter unsigned, above every counter that this key has encrypted with, and below 2^64 - 1
     * @param associated bytes that are authenticated with it, from {@code associatedFrom} on
     * @return length of what was written: {@code length} and {@link #TAG_BYTES}
     * @throws IllegalStateException if the counter could repeat a nonce
     */
    public int seal(
            long counter,
            byte[] associated,
            int associatedFrom,
            int associatedLength,
            byte[] plain,
            int from,
            int length,
            byte[] sealed,
            int at) {
        if (Long.compareUnsigned(counter, nextCounter) < 0 || counter == -1) {
            throw new IllegalStateException("refusing to encrypt with counter " + Long.toUnsignedString(counter)
                    + ": counters must increase, or a nonce could be used twice");
        }
        nextCounter = counter + 1;
        try {
            cipher.init(Cipher.ENCRYPT_MODE, key, nonceOf(counter));
            cipher.updateAAD(associated, associatedFrom, associatedLength);
            return cipher.doFinal(plain, from, length, sealed, at);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("encryption failed", e);
        }
    }

    /**
     * Opens what was sealed. The two arrays may be the same one, and the places too.
     *
     * @param length with the tag
     * @return length of what was written, or -1 if it was not sealed so
     */
    public int open(
            long counter,
            byte[] associated,
            int associatedFrom,
            int associatedLength,
            byte[] sealed,
            int from,
            int length,
            byte[] plain,
            int at) {
        if (length < TAG_BYTES) {
            return -1;
        }
        try {
            beginDecryption(nonceOf(counter));
            cipher.updateAAD(associated, associatedFrom, associatedLength);
            return cipher.doFinal(sealed, from, length, plain, at);
        } catch (AEADBadTagException forged) {
            return -1;
        } catch (ShortBufferException e) {
            throw new IllegalArgumentException("no room for " + (length - TAG_BYTES) + " bytes", e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("decryption failed", e);
        }
    }

    /** Seals a whole array, with associated bytes. */
    public byte[] seal(long counter, byte[] associated, byte[] plain) {
        byte[] sealed = new byte[plain.length + TAG_BYTES];
        seal(counter, associated, 0, associated.length, plain, 0, plain.length, sealed, 0);
        return sealed;
    }

    /** Opens a whole array, or gives null if it was not sealed so. */
    public byte @Nullable [] open(long counter, byte[] associated, byte[] sealed) {
        if (sealed.length < TAG_BYTES) {
            return null;
        }
        byte[] plain = new byte[sealed.length - TAG_BYTES];
        int length = open(counter, associated, 0, associated.length, sealed, 0, sealed.length, plain, 0);
        return length < 0 ? null : plain;
    }

    private AlgorithmParameterSpec nonceOf(long counter) {
        LONG.set(nonce, NONCE_BYTES - Long.BYTES, counter);
        return algorithm.equals(AES) ? new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce) : new IvParameterSpec(nonce);
    }

    private void beginDecryption(AlgorithmParameterSpec parameter) throws GeneralSecurityException {
        try {
            cipher.init(Cipher.DECRYPT_MODE, key, parameter);
        } catch (InvalidKeyException | InvalidAlgorithmParameterException repeated) {
            // Some JDKs refuse their last nonce even to decrypt, so a forgery would block the genuine datagram.
            cipher = newCipher();
            cipher.init(Cipher.DECRYPT_MODE, key, parameter);
        }
    }

    private Cipher newCipher() {
        try {
            return Cipher.getInstance(algorithm);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java platform has no " + algorithm, e);
        }
    }

    @Override
    public String toString() {
        return "AeadKey[hidden]";
    }
}
