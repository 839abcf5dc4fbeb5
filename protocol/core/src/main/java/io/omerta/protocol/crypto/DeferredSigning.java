package io.omerta.protocol.crypto;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import org.jspecify.annotations.Nullable;

/**
 * Signs for {@link SimulatedIdentities} when somebody looks at the bytes of a signature, which are then what they would have been at
 * once. Until then a signature is a note of who signed what. Only a signer can write such a note, so that it is verified by reading
 * it; whatever it does not answer is verified by the bytes. Not for use by several threads.
 */
public final class DeferredSigning {
    private final SimulatedIdentities identities;

    /** Null while it is in use: what it hashes may hold signatures that are still to be made. */
    private @Nullable SimulatedHasher spare;

    public DeferredSigning(SimulatedIdentities identities) {
        this.identities = identities;
    }

    /** See {@link SimulatedIdentities#signer}. */
    public Signer signer(long identity) {
        PeerId peer = identities.signer(identity).peerId();
        return new Signer() {
            @Override
            public PeerId peerId() {
                return peer;
            }

            @Override
            public Signature sign(Hash message) {
                return new OfHash(peer, message);
            }

            @Override
            public Signature sign(Hasher hasher, HashDomain domain, StructShape shape, Value[] values) {
                return hasher instanceof SimulatedHasher
                        ? new OfFields(peer, domain, shape, values)
                        : Signer.super.sign(hasher, domain, shape, values);
            }
        };
    }

    /** Answers as {@link SimulatedIdentities#verifier} does. */
    public Verifier verifier() {
        Verifier byBytes = identities.verifier();
        return new Verifier() {
            @Override
            public boolean verify(PeerId signer, Hash message, Signature signature) {
                return (signature instanceof OfHash note && note.says(identities, signer, message))
                        || byBytes.verify(signer, message, signature);
            }

            @Override
            public boolean verify(
                    PeerId signer, Hasher hasher, HashDomain domain, Struct signed, StructShape unsigned) {
                return (hasher instanceof SimulatedHasher
                                && signed.get(unsigned.size()) instanceof OfFields note
                                && note.says(identities, signer, domain, signed, unsigned))
                        || Verifier.super.verify(signer, hasher, domain, signed, unsigned);
            }
        };
    }

    private final class OfHash extends Signature.Deferred {
        private final PeerId peer;
        private final Hash hash;

        OfHash(PeerId peer, Hash hash) {
            this.peer = peer;
            this.hash = hash;
        }

        boolean says(SimulatedIdentities among, PeerId signer, Hash message) {
            return among == identities && peer.equals(signer) && hash.equals(message);
        }

        @Override
        protected Signature make() {
            return identities.signerOf(peer).sign(hash);
        }
    }

    private final class OfFields extends Signature.Deferred {
        private final PeerId peer;
        private final HashDomain domain;
        private final StructShape shape;
        private final Value[] values;

        OfFields(PeerId peer, HashDomain domain, StructShape shape, Value[] values) {
            this.peer = peer;
            this.domain = domain;
            this.shape = shape;
            this.values = values;
        }

        boolean says(
                SimulatedIdentities among, PeerId signer, HashDomain purpose, Struct signed, StructShape unsigned) {
            return among == identities
                    && peer.equals(signer)
                    && signed.isMadeOf(values)
                    && domain.equals(purpose)
                    && shape.equals(unsigned);
        }

        @Override
        protected Signature make() {
            SimulatedHasher hasher = spare == null ? new SimulatedHasher() : spare;
            spare = null;
            Hash hash = hasher.hash(domain, shape, values);
            spare = hasher;
            return identities.signerOf(peer).sign(hash);
        }
    }
}
