package io.omerta.protocol.crypto;

class CraftedSignaturesTest extends CraftedSignatures {
    @Override
    protected Check newVerifier() {
        return new Ed25519Verifier(1)::verify;
    }
}
