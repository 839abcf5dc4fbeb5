package io.omerta.node.identity;

import io.omerta.node.noise.StaticKey;
import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.wire.PeerId;

/** An identity on one machine: who signs, and the key with which the machine speaks for it. */
public final class Identity {
    private final Signer signer;
    private final StaticKey machineKey;

    public Identity(KeyPair keys, StaticKey machineKey) {
        this.signer = new Ed25519Signer(keys);
        this.machineKey = machineKey;
    }

    public PeerId peerId() {
        return signer.peerId();
    }

    public Signer signer() {
        return signer;
    }

    public StaticKey machineKey() {
        return machineKey;
    }

    /** States that this machine speaks for the identity until some time, in milliseconds since 1970. */
    public MachineCertificate certify(long notAfterMillis) {
        return MachineCertificate.issue(signer, machineKey.publicKey(), notAfterMillis);
    }

    @Override
    public String toString() {
        return "Identity[" + ShortPeerId.of(peerId()) + ", keys hidden]";
    }
}
