package io.omerta.node.folder;

import io.omerta.node.database.NativeCode;
import io.omerta.protocol.crypto.Ed25519Verifier;
import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Provider;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.Supplier;
import org.conscrypt.Conscrypt;
import org.jspecify.annotations.Nullable;
import org.rocksdb.util.Environment;

/**
 * Gives the verdicts of {@link Ed25519Verifier} with one verification, by BoringSSL. That encodes {@code S B - k A}, without the cofactor,
 * and compares it with R. If the key A is in the subgroup, only a canonical R of the subgroup can pass. So a key is tested once, and of
 * R it is enough to know that it is not the neutral element. Not for use by several threads.
 */
final class NativeVerifier implements Verifier {
    private static final String ALGORITHM = "Ed25519";
    private static final byte[] NEUTRAL = Arrays.copyOf(new byte[] {1}, PeerId.BYTES);

    /** What precedes a key in its X.509 form (RFC 8410, 4). */
    private static final String KEY_HEADER = "302a300506032b6570032100";

    private final Provider provider;

    /** Only valid keys are kept, so that invalid ones displace nothing. */
    private final RecentlyUsed<PeerId, java.security.Signature> keys;

    NativeVerifier(Provider provider, int keysMax) {
        this.provider = provider;
        this.keys = new RecentlyUsed<>(keysMax);
    }

    /** This verifier where its library runs, and {@link Ed25519Verifier} elsewhere. Only the speed differs. */
    static Verifier orJava(Supplier<Provider> library, int keysMax) {
        try {
            // The library is built for glibc. Under musl it may load all the same, and crash the process later.
            return Environment.isMuslLibc() ? new Ed25519Verifier(keysMax) : new NativeVerifier(library.get(), keysMax);
        } catch (LinkageError | UncheckedIOException unavailable) {
            return new Ed25519Verifier(keysMax);
        }
    }

    /** The library tries only once in a process, so it gets a private folder in a place that has just worked. */
    static Provider load(Path nodeFolder) {
        return NativeCode.load(nodeFolder, folder -> {
            System.setProperty("org.conscrypt.native.workdir", folder.toString());
            return Conscrypt.newProvider();
        });
    }

    @Override
    public boolean verify(PeerId signer, Hash message, Signature signature) {
        return verify(signer, message.toByteArray(), signature);
    }

    boolean verify(PeerId signer, byte[] message, Signature signature) {
        byte[] octets = signature.toByteArray();
        try {
            java.security.Signature ofKey = key(signer);
            if (ofKey == null || Arrays.equals(octets, 0, NEUTRAL.length, NEUTRAL, 0, NEUTRAL.length)) {
                return false;
            }
            ofKey.update(message);
            return ofKey.verify(octets);
        } catch (GeneralSecurityException e) {
            // A failure of the library is no verdict: another node would give a different one.
            throw new IllegalStateException("the library for signatures has failed on the key " + signer, e);
        }
    }

    private java.security.@Nullable Signature key(PeerId signer) throws GeneralSecurityException {
        java.security.Signature ofKey = keys.get(signer);
        if (ofKey == null && Ed25519Verifier.isKey(signer)) {
            ofKey = java.security.Signature.getInstance(ALGORITHM, provider);
            ofKey.initVerify(KeyFactory.getInstance(ALGORITHM, provider)
                    .generatePublic(new X509EncodedKeySpec(HexFormat.of().parseHex(KEY_HEADER + signer.toHex()))));
            keys.put(signer, ofKey);
        }
        return ofKey;
    }
}
