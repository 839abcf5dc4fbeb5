package io.omerta.node.container;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Hashes and counts the bytes that pass, to compare them with an OCI digest. */
final class DigestStream extends InputStream {
    static final String DIGEST = "sha256:[0-9a-f]{64}|sha512:[0-9a-f]{128}";

    private final InputStream in;
    private final String expected;
    private final String algorithm;
    private final MessageDigest hash;
    private final long bytesMax;
    private long bytes;

    /** @param expected empty if the image states no digest */
    DigestStream(InputStream in, String expected, long bytesMax) {
        this.in = in;
        this.expected = expected;
        this.bytesMax = bytesMax;
        this.algorithm = expected.startsWith("sha512:") ? "sha512" : "sha256";
        try {
            this.hash = MessageDigest.getInstance(algorithm.replace("sha", "SHA-"));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = in.read(buffer, offset, length);
        if (count > 0) {
            hash.update(buffer, offset, count);
            bytes += count;
        }
        if (bytes > bytesMax) {
            throw new IOException("a file of the image is larger than its limit of " + bytesMax + " bytes");
        }
        return count;
    }

    /** Reads the rest and returns the digest, if it is the expected one. */
    String verify() throws IOException {
        transferTo(OutputStream.nullOutputStream());
        String actual = algorithm + ":" + HexFormat.of().formatHex(hash.digest());
        if (!expected.isEmpty() && !actual.equals(expected)) {
            throw new IOException(
                    "wrong digest: expected " + expected + " but read " + actual + "; save or pull the image again");
        }
        return actual;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
