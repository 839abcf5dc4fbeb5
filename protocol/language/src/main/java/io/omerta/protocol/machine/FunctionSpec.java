package io.omerta.protocol.machine;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.wire.Value;
import java.util.List;
import org.apiguardian.api.API;

/** A compiled function of a transaction, for those who verify what its machines have computed with it. */
@API(status = API.Status.STABLE)
public final class FunctionSpec {
    private final FunctionBody body;

    FunctionSpec(FunctionBody body) {
        this.body = body;
    }

    /**
     * What it gives.
     *
     * @param arguments of the declared types
     * @param hasher for {@code HASH}, as the machines use it
     * @param verifier for {@code VERIFY} and {@code SIGNED_BY}
     * @throws IllegalArgumentException if it gives nothing for them: a division by zero, too much work
     */
    public Value call(List<Value> arguments, Hasher hasher, Verifier verifier) {

        try {
            return body.call(
                    new Frame(new Evidence(hasher, verifier), new Value[0], new Value[0], List.of()),
                    arguments.toArray(Value[]::new));
        } catch (EvaluationFault evaluation) {
            throw new IllegalArgumentException(evaluation.fault().toString(), evaluation);
        }
    }
}
