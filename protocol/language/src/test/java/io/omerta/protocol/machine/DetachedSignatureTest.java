package io.omerta.protocol.machine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.crypto.DeferredSigning;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.language.source.Span;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import org.junit.jupiter.api.Test;

class DetachedSignatureTest {
    private static final StructShape SHAPE = StructShape.of("REPLY", "to", "signature");

    @Test
    void aLongConversationInWhichEachMessageNamesTheSignatureOfTheLastCanBeLookedAt() {
        SimulatedIdentities identities = new SimulatedIdentities(1);
        Signer signer = new DeferredSigning(identities).signer(0);
        Hasher hasher = new SimulatedHasher();
        SignedBody signed = new SignedBody(SHAPE);
        Node at = new NameNode.Local(0, new Span(Source.of("reply.omt", ""), 0, 0));
        Struct last = Struct.of(SHAPE, Value.Absent.INSTANCE, Value.Absent.INSTANCE);
        for (int i = 0; i < 50_000; i++) {
            Value[] fields = {PartNode.Field.of(last, at, 1), Value.Absent.INSTANCE};
            fields[1] = signer.sign(hasher, SignedBody.DOMAIN, signed.unsigned(), fields);
            last = Struct.ofOwned(SHAPE, fields);
        }

        assertTrue(signed.isSignedBy(signer.peerId(), last, hasher, identities.verifier()));
    }
}
