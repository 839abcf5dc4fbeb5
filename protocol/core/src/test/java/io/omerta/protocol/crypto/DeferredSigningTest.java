package io.omerta.protocol.crypto;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import org.junit.jupiter.api.Test;

/** Nobody can tell a deferred signature from one that was made at once, nor use it for more. */
class DeferredSigningTest {
    private static final HashDomain DOMAIN = HashDomain.of("test");
    private static final StructShape UNSIGNED = StructShape.of("VOTE", "on");
    private static final StructShape SIGNED = StructShape.of("VOTE", "on", "signature");
    private static final Hash HASH = Hash.ofWords(1, 2, 3, 4);

    private final SimulatedIdentities identities = new SimulatedIdentities(5);
    private final DeferredSigning signing = new DeferredSigning(identities);
    private final Signer later = signing.signer(1);
    private final Signer atOnce = identities.signer(1);
    private final PeerId signer = later.peerId();
    private final PeerId other = signing.signer(2).peerId();
    private final Verifier verifier = signing.verifier();
    private final Verifier stranger = new DeferredSigning(new SimulatedIdentities(6)).verifier();
    private final Hasher hasher = new SimulatedHasher();

    private static Struct vote(Signer by, Hasher with, Value on) {
        Value[] fields = {on, Value.Absent.INSTANCE};
        fields[1] = by.sign(with, DOMAIN, UNSIGNED, fields);
        return Struct.ofOwned(SIGNED, fields);
    }

    /** Each signature covers another, which is made while the first one is. */
    private Struct nested(Signer by) {
        return vote(by, hasher, vote(by, hasher, ValueList.of(vote(by, hasher, HASH), by.sign(HASH))));
    }

    @Test
    void bytesHashesAndOrderAreThoseOfASignatureMadeAtOnce() {
        Struct expected = nested(atOnce);

        assertEquals(expected.get(1), nested(later).get(1));
        assertEquals(expected.hashCode(), nested(later).hashCode());
        assertEquals(0, expected.compareTo(nested(later)));
        assertEquals(hasher.hash(DOMAIN, expected), hasher.hash(DOMAIN, nested(later)));
        assertArrayEquals(CanonicalEncoder.encode(expected), CanonicalEncoder.encode(nested(later)));
        assertEquals(vote(atOnce, new Sha256Hasher(), HASH), vote(later, new Sha256Hasher(), HASH));
    }

    @Test
    void signingAndVerifyingLookAtNothingThatIsDeferred() {
        Signature unseen = new Signature.Deferred() {
            @Override
            protected Signature make() {
                throw new AssertionError("somebody looked");
            }
        };

        assertTrue(verifier.verify(signer, hasher, DOMAIN, vote(later, hasher, unseen), UNSIGNED));
    }

    @Test
    void aSignedHashHoldsForItsSignerAndItselfAlone() {
        assertTrue(verifier.verify(signer, HASH, later.sign(HASH)));
        assertTrue(verifier.verify(signer, HASH, atOnce.sign(HASH)));
        assertFalse(verifier.verify(other, HASH, later.sign(HASH)));
        assertFalse(verifier.verify(signer, Hash.ofWords(1, 2, 3, 5), later.sign(HASH)));
        assertFalse(stranger.verify(signer, HASH, later.sign(HASH)));
    }

    @Test
    void signedFieldsHoldInACopyAndForNothingElse() {
        Struct vote = vote(later, hasher, HASH);

        assertTrue(verifier.verify(signer, hasher, DOMAIN, Struct.of(SIGNED, vote.values()), UNSIGNED));
        assertFalse(verifier.verify(signer, hasher, DOMAIN, Struct.of(SIGNED, other, vote.get(1)), UNSIGNED));
        assertFalse(verifier.verify(other, hasher, DOMAIN, vote, UNSIGNED));
        assertFalse(verifier.verify(signer, new Sha256Hasher(), DOMAIN, vote, UNSIGNED));
        assertFalse(verifier.verify(signer, hasher, HashDomain.of("another"), vote, UNSIGNED));
        assertFalse(verifier.verify(signer, hasher, DOMAIN, vote, StructShape.of("VETO", "on")));
        assertFalse(stranger.verify(signer, hasher, DOMAIN, vote, UNSIGNED));
    }
}
