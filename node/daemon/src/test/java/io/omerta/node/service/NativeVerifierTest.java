package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.protocol.crypto.CraftedSignatures;
import io.omerta.protocol.crypto.Ed25519Verifier;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeVerifierTest extends CraftedSignatures {
    @TempDir
    Path folder;

    @Override
    protected Check newVerifier() {
        return new NativeVerifier(folder, 1)::verify;
    }

    @Test
    void aNodeUsesItUnlessItsOwnerChoosesJava() {
        NodeConfig config = NodeConfig.initial();
        NodeFolder node = new NodeFolder(folder);

        assertInstanceOf(NativeVerifier.class, node.verifier(config));
        assertInstanceOf(
                Ed25519Verifier.class, node.verifier(config.with(ConfigKey.SIGNATURES, ConfigKey.Signatures.JAVA)));
    }
}
