package io.omerta.protocol.session;

import io.omerta.protocol.account.ChainStates;
import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.machine.Execution;
import io.omerta.protocol.machine.Surroundings;
import io.omerta.protocol.machine.TransactionSpec;
import java.util.Objects;

/**
 * A node that answers what one machine would ask of it, with no session running.
 *
 * @param natives what the node computes for machines
 */
public record AskedNode(NodeIdentity identity, Chain chain, NativeLibrary natives) {
    /** The answers that a machine of a transaction would get, apart from what its session has drawn. */
    public Surroundings answers(TransactionSpec transaction, SessionKey key, long nowNanos) {
        Program program = new Program(transaction, identity.hasher(), identity.verifier(), 1);
        NodeSurroundings.Shared shared = new NodeSurroundings.Shared(
                identity,
                new OwnChain(chain, identity.signer(), identity.hasher()),
                natives,
                new SegmentReader(identity.hasher(), identity.verifier(), Programs.SEGMENTS_OF_ONE_NODE),
                new ChainStates(ChainTrust.NONE, 1),
                SessionLimits.DEFAULT);
        return new Turn(Execution.ADAPTIVE, null, identity.hasher(), identity.verifier())
                .begin(nowNanos, Answers.live())
                .surroundings
                .of(
                        shared,
                        identity.signer(),
                        new Session(
                                key,
                                Objects.requireNonNull(program.part(key.role())),
                                identity.peerId(),
                                identity.peerId(),
                                SessionObserver.none(),
                                false));
    }
}
