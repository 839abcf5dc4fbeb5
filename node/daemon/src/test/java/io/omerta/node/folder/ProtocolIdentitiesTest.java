package io.omerta.node.folder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Text;
import org.junit.jupiter.api.Test;

class ProtocolIdentitiesTest {
    private static final HashDomain DOMAIN = HashDomain.of("omerta.test");

    @Test
    void aNodeSignsAStatementOnceAndTakesThatSignatureForNoOther() {
        Signer key = new Ed25519Signer(KeyPair.ofPrivateKey(new byte[KeyPair.PRIVATE_KEY_BYTES]));
        NodeIdentity node = NodeFolder.inProtocol(key);
        Hash signed = node.hasher().hash(DOMAIN, new Text("signed"));
        Hash other = node.hasher().hash(DOMAIN, new Text("other"));

        Signature signature = node.signer().sign(signed);

        assertEquals(key.sign(signed), signature);
        assertSame(signature, node.signer().sign(signed));
        assertTrue(node.verifier().verify(node.peerId(), signed, signature));
        assertFalse(node.verifier().verify(node.peerId(), other, signature));
    }
}
