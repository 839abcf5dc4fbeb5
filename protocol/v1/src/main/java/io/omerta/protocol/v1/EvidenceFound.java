package io.omerta.protocol.v1;

import io.omerta.protocol.audit.Discrepancy;
import io.omerta.protocol.audit.EvidenceSink;
import io.omerta.protocol.gossip.ConflictProof;
import java.util.function.Consumer;

/** Proofs that sessions have come upon. Gossip spreads those that others look out for; the rest is on the chain. */
public record EvidenceFound(Consumer<ConflictProof> conflicts) implements EvidenceSink {
    @Override
    public void conflict(ConflictProof proof) {
        conflicts.accept(proof);
    }

    @Override
    public void discrepancy(Discrepancy discrepancy) {}
}
