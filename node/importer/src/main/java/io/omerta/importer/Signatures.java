package io.omerta.importer;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;

/** Verifies signatures of protocol v2 on statements that the node has stored unverified, or without their lock. */
record Signatures(NodeIdentity checker) {
    private static final HashDomain STATEMENT = HashDomain.of("omerta.statement");

    /** @param statement the lock with the signatures of its witnesses */
    boolean isGenuine(Lock lock, Struct statement) {
        List<Struct> witnessed = ((ValueList) statement.get(2)).elements(Struct.class);
        return isSigned(lock.account(), statement.get(1), new Text("lock"), lock.id())
                && witnessed.size() <= Lock.CABAL
                && witnessed.stream().map(each -> each.get(0)).distinct().count() == witnessed.size()
                && witnessed.stream()
                        .allMatch(each ->
                                isSigned((PeerId) each.get(0), each.get(1), new Text("witnessed lock"), lock.id()));
    }

    /** Whether a peer has signed the receipt in a closing, or has let its meters sign. A closing does not name its payer. */
    boolean isPaidBy(PeerId payer, Struct closing) {
        if (closing.get(2) instanceof Struct receipt) {
            return isSigned(payer, receipt.get(2), new Text("receipt"), receipt.get(0), receipt.get(1));
        }
        return closing.get(3) instanceof Struct metered
                && metered.get(0) instanceof Struct away
                && isSigned(
                        payer,
                        away.get(5),
                        new Text("away"),
                        away.get(0),
                        away.get(1),
                        away.get(2),
                        away.get(3),
                        away.get(4));
    }

    private boolean isSigned(PeerId signer, Value signature, Value... parts) {
        return checker.verifier()
                .verify(signer, checker.hasher().hash(STATEMENT, ValueList.of(parts)), (Signature) signature);
    }
}
