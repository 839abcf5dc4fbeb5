package io.omerta.node.noise;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;

/** SHA-256, HMAC (RFC 2104) and HKDF (RFC 5869) over it. Not for use by several threads. */
public final class Sha256 {
    /** Length of a hash in bytes. */
    public static final int BYTES = 32;

    private final MessageDigest digest;
    private final Mac mac;

    public Sha256() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
            mac = Mac.getInstance("HmacSHA256");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java platform has no SHA-256", e);
        }
    }

    /** The hash of some byte strings, one after the other. */
    public byte[] hash(byte[]... parts) {
        for (byte[] part : parts) {
            digest.update(part);
        }
        return digest.digest();
    }

    /** The code of some byte strings, one after the other, under a key that is not empty. */
    public byte[] hmac(byte[] key, byte[]... parts) {
        useKey(key);
        for (byte[] part : parts) {
            mac.update(part);
        }
        return mac.doFinal();
    }

    /** The code of a part of an array. */
    public byte[] hmac(byte[] key, byte[] bytes, int from, int length) {
        useKey(key);
        mac.update(bytes, from, length);
        return mac.doFinal();
    }

    /**
     * HKDF: as many bytes as are asked for.
     *
     * @param salt may be empty
     * @param length at most 255 * {@link #BYTES}
     */
    public byte[] hkdf(byte[] secret, byte[] salt, byte[] info, int length) {
        HKDFBytesGenerator generator = new HKDFBytesGenerator(new SHA256Digest());
        generator.init(new HKDFParameters(secret, salt, info));
        byte[] output = new byte[length];
        generator.generateBytes(output, 0, length);
        return output;
    }

    private void useKey(byte[] key) {
        try {
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC takes every key", e);
        }
    }
}
