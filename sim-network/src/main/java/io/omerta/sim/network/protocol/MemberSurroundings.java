package io.omerta.sim.network.protocol;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.language.model.Builtin;
import io.omerta.protocol.language.model.NativeModel;
import io.omerta.protocol.machine.Surroundings;
import io.omerta.protocol.machine.UnanswerableException;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.random.RandomStream;
import java.util.List;

/**
 * What a machine can ask its node in one step.
 *
 * @param clockNanos the node's own clock
 */
record MemberSurroundings(Member member, Parties parties, long clockNanos, RandomStream stream)
        implements Surroundings {
    @Override
    public PeerId self() {
        return member.peer;
    }

    @Override
    public Hash session() {
        return member.session.id;
    }

    @Override
    public long nowMillis() {
        return Math.max(0, clockNanos / 1_000_000);
    }

    @Override
    public ByteString randomBytes(int count) {
        byte[] bytes = new byte[count];
        for (int i = 0; i < count; i++) {
            bytes[i] = (byte) stream.nextInt();
        }
        return ByteString.of(bytes);
    }

    @Override
    public Hash hash(HashDomain domain, Value value) {
        return parties.hasher().hash(domain, value);
    }

    @Override
    public Signature sign(Hash hash) {
        return parties.signer(member.node).sign(hash);
    }

    @Override
    public boolean verify(PeerId signer, Hash hash, Signature signature) {
        return parties.verifier().verify(signer, hash, signature);
    }

    @Override
    public Value ask(Builtin builtin, List<Value> arguments) {
        throw new UnanswerableException(
                "nodes of this workload have no chains, and learn about each other only through messages; " + builtin
                        + " has no answer");
    }

    @Override
    public Value call(NativeModel function, List<Value> arguments) {
        Value answer = parties.answers().get(function.name());
        if (answer == null) {
            throw new UnanswerableException("workload.answers has none for " + function.name());
        }
        return answer;
    }
}
