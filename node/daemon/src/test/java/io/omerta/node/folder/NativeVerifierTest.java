package io.omerta.node.folder;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.omerta.protocol.crypto.CraftedSignatures;
import io.omerta.protocol.crypto.Ed25519Verifier;
import java.nio.file.Path;
import java.security.Provider;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeVerifierTest extends CraftedSignatures {
    @TempDir
    Path folder;

    @Override
    protected Check newVerifier() {
        return new NativeVerifier(NativeVerifier.load(folder), 1)::verify;
    }

    @Test
    void aNodeUsesItWhereItsLibraryLoads() {
        assertInstanceOf(NativeVerifier.class, new NodeFolder(folder).verifier());
    }

    @Test
    void javaVerifiesWhereItDoesNot() {
        Supplier<Provider> missing = () -> {
            throw new UnsatisfiedLinkError("no conscrypt_openjdk_jni-linux-riscv64 in java.library.path");
        };
        assertInstanceOf(Ed25519Verifier.class, NativeVerifier.orJava(missing, 1));
    }
}
