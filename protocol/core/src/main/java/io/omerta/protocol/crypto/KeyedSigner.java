package io.omerta.protocol.crypto;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Signs by SipHash-2-4 of 128 bits (Aumasson and Bernstein, 2012) under a secret. The first quarter of a signature is that,
 * the others follow from it: 128 bits are as hard to guess as the secret.
 */
final class KeyedSigner implements Signer {
    static final int SECRET_BYTES = 16;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

    private final PeerId peerId;
    private final long key0;
    private final long key1;

    /** @param secret its first {@link #SECRET_BYTES} bytes are used */
    KeyedSigner(PeerId peerId, byte[] secret) {
        this.peerId = peerId;
        this.key0 = (long) LONG.get(secret, 0);
        this.key1 = (long) LONG.get(secret, Long.BYTES);
    }

    @Override
    public PeerId peerId() {
        return peerId;
    }

    @Override
    public Signature sign(Hash hash) {
        return sign(hash, null);
    }

    /** @param claimed is the result if it is equal to it */
    private Signature sign(Hash hash, @Nullable Signature claimed) {
        long v0 = key0 ^ 0x736f6d6570736575L;
        long v1 = key1 ^ 0x646f72616e646f6dL ^ 0xee;
        long v2 = key0 ^ 0x6c7967656e657261L;
        long v3 = key1 ^ 0x7465646279746573L;
        long first = 0;
        long word = hash.word(0);
        long next = hash.word(1);
        long third = hash.word(2);
        long fourth = hash.word(3);
        // Two rounds a pass, so that the state stays in registers: four words, the length, then two passes for each
        // half of the result. The rounds are written out, as simulations run without the unrolling of loops.
        for (int pass = 0; pass < 9; pass++) {

            if (pass == 5) {
                v2 ^= 0xee;
            } else if (pass == 7) {
                first = v0 ^ v1 ^ v2 ^ v3;
                v1 ^= 0xdd;
            }
            v3 ^= word;
            v0 += v1;
            v2 += v3;
            v1 = Long.rotateLeft(v1, 13) ^ v0;
            v3 = Long.rotateLeft(v3, 16) ^ v2;
            v0 = Long.rotateLeft(v0, 32);
            v2 += v1;
            v0 += v3;
            v1 = Long.rotateLeft(v1, 17) ^ v2;
            v3 = Long.rotateLeft(v3, 21) ^ v0;
            v2 = Long.rotateLeft(v2, 32);

            v0 += v1;
            v2 += v3;
            v1 = Long.rotateLeft(v1, 13) ^ v0;
            v3 = Long.rotateLeft(v3, 16) ^ v2;
            v0 = Long.rotateLeft(v0, 32);
            v2 += v1;
            v0 += v3;
            v1 = Long.rotateLeft(v1, 17) ^ v2;
            v3 = Long.rotateLeft(v3, 21) ^ v0;
            v2 = Long.rotateLeft(v2, 32);
            v0 ^= word;
            word = next;
            next = third;
            third = fourth;
            fourth = pass == 0 ? (long) Hash.BYTES << 56 : 0;
        }
        return stretched(first, v0 ^ v1 ^ v2 ^ v3, claimed);
    }

    private static Signature stretched(long w0, long w1, @Nullable Signature claimed) {
        long w2 = even(w0, w1);
        long w3 = odd(w1, w2);
        long w4 = even(w2, w3);
        long w5 = odd(w3, w4);
        long w6 = even(w4, w5);
        long w7 = odd(w5, w6);
        return claimed != null && claimed.hasWords(w0, w1, w2, w3, w4, w5, w6, w7)
                ? claimed
                : Signature.ofWords(w0, w1, w2, w3, w4, w5, w6, w7);
    }

    private static long even(long beforeLast, long last) {
        return Long.rotateLeft(beforeLast * GOLDEN_RATIO, 29) ^ last;
    }

    private static long odd(long beforeLast, long last) {
        return Long.rotateLeft(beforeLast * GOLDEN_RATIO, 37) + last;
    }

    /** Whether it is what {@link #sign} gives. */
    boolean isSigned(Hash hash, Signature claimed) {
        return sign(hash, claimed).equals(claimed);
    }

    @Override
    public String toString() {
        return "KeyedSigner[" + peerId + ", secret hidden]";
    }
}
