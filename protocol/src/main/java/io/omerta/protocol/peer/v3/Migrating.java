package io.omerta.protocol.peer.v3;

import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.Collections;
import java.util.EnumSet;

/** Gives a node the statements that it has carried over from protocol v2. */
record Migrating(Reader reader, NodeIdentity identity, LedgerNode node) {
    /** The node's duties rest meanwhile. Otherwise it would release an old lock for nothing, a moment before it takes the closing. */
    void carry(LedgerCommand.Carry command, long nowMillis) {
        StatementReader claims = new StatementReader(identity.hasher(), identity.verifier());
        node.abstain(EnumSet.allOf(Role.class), nowMillis);
        for (Struct signed : command.statements()) {
            if (signed.shape().equals(MoneyForms.RECEIPT.shape())
                    || signed.shape().equals(MoneyForms.METERED_RECEIPT.shape())) {
                Hash lock = StatementReader.lockOf(signed);
                if (node.history().fact(lock) instanceof Fact.Lock) {
                    claims.signedClaim(signed, node.archive().statement(lock).lock())
                            .ifPresent(receipt ->
                                    node.receiptSigned(lock, receipt.claim().totalMicros()));
                }
            } else if (reader.read(signed, refusal -> {})
                    .filter(read -> node.archive().holds(read.id()))
                    .isEmpty()) {
                var unused = node.submit(signed, nowMillis);
            }
        }
        node.abstain(Collections.emptySet(), nowMillis);
    }
}
