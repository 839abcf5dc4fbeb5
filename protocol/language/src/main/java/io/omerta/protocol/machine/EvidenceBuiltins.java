package io.omerta.protocol.machine;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.SeededSampling;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;

/** Built-in functions of hashes, signatures and samples. */
final class EvidenceBuiltins {
    private static final HashDomain TUPLE = HashDomain.of("omerta.tuple");
    private static final HashDomain STATEMENT = HashDomain.of("omerta.statement");

    private EvidenceBuiltins() {}

    static Value hash(BuiltinNode call, Frame frame) {
        Value[] values = new Value[call.count()];
        for (int i = 0; i < values.length; i++) {
            values[i] = call.argument(i).value(frame);
        }
        return hashOf(call, frame, values);
    }

    static Value hashOf(Node at, Frame frame, Value[] values) {
        KnownResults results = frame.results;
        if (results == null || values.length != 1 || !(values[0] instanceof Struct record)) {
            return asked(at, frame, values);
        }
        Hash hash = results.hashOf(record);
        if (hash == null) {
            hash = asked(at, frame, values);
            results.rememberHash(record, hash);
        }
        return hash;
    }

    private static Hash asked(Node at, Frame frame, Value[] values) {
        try {
            return frame.surroundings.hash(TUPLE, CompositeNode.list(at, values));
        } catch (UnanswerableException refusal) {
            throw AnswerType.unanswerable(at, refusal);
        }
    }

    static Value sign(BuiltinNode call, Frame frame) {
        return frame.surroundings.sign(
                frame.surroundings.hash(STATEMENT, CompositeNode.list(call, call.rest(frame, 0))));
    }

    static Value verify(BuiltinNode call, Frame frame) {
        return verified(call, frame, call.present(frame, 0), call.present(frame, 1), call.rest(frame, 2));
    }

    static Value verified(Node at, Frame frame, Value signer, Value signature, Value[] parts) {
        try {
            Hash statement = frame.surroundings.hash(STATEMENT, CompositeNode.list(at, parts));
            return TruthNode.boxed(frame.surroundings.verify((PeerId) signer, statement, (Signature) signature));
        } catch (UnanswerableException refusal) {
            throw AnswerType.unanswerable(at, refusal);
        }
    }

    /** @param signed the payload of the message that the first argument is */
    record SignedBy(SignedBody signed) implements BuiltinNode.Computation {
        @Override
        public Value compute(BuiltinNode call, Frame frame) {
            return of(call, frame, call.present(frame, 0), call.present(frame, 1));
        }

        Value of(Node at, Frame frame, Value body, Value signer) {
            if (!signed.hasSignature((Struct) body)) {
                throw PartNode.unsigned((Struct) body, at);
            }
            try {
                return TruthNode.boxed(signed.isSignedBy((PeerId) signer, (Struct) body, frame.surroundings));
            } catch (UnanswerableException refusal) {
                throw AnswerType.unanswerable(at, refusal);
            }
        }
    }

    static Value seed(BuiltinNode call, Frame frame) {
        return call.present(frame, 0);
    }

    static Value sample(BuiltinNode call, Frame frame) {
        Hash seed = (Hash) call.present(frame, 0);
        ValueList population = call.list(frame, 1);
        long count = call.number(frame, 2);
        if (count < 0 || count > population.size()) {
            throw call.fault(
                    Fault.Kind.OUT_OF_RANGE, "cannot draw " + count + " of " + population.size() + " elements");
        }
        return new SeededSampling(seed).sample(population, (int) count);
    }

    static Value abort(BuiltinNode call, Frame frame) {
        throw call.fault(Fault.Kind.ABORTED, ((Text) call.present(frame, 0)).text());
    }
}
