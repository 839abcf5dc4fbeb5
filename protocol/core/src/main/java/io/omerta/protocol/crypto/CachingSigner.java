package io.omerta.protocol.crypto;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.util.Objects;

/**
 * Remembers the signatures that it has made most recently: a witness signs one statement for several purposes, and hears it back
 * from others.
 */
public final class CachingSigner implements Signer {
    private final Signer signer;
    private final RecentlyUsed<Hash, Signature> made;

    /** @param signaturesMax how many to remember, about 200 bytes each */
    public CachingSigner(Signer signer, int signaturesMax) {
        this.signer = signer;
        this.made = new RecentlyUsed<>(signaturesMax);
    }

    @Override
    public PeerId peerId() {
        return signer.peerId();
    }

    @Override
    public synchronized Signature sign(Hash message) {
        return made.computeIfAbsent(message, signer::sign);
    }

    /** A verifier that asks another about all but what is remembered here. */
    public Verifier before(Verifier others) {
        return (peer, message, signature) ->
                (peer.equals(peerId()) && hasMade(message, signature)) || others.verify(peer, message, signature);
    }

    private synchronized boolean hasMade(Hash message, Signature signature) {
        return Objects.equals(made.get(message), signature);
    }
}
