package io.omerta.protocol.peer.v3;

import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;

/** Carries out the commands that only a network with a base has. */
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

    /** @throws IllegalStateException if this node is not the steward, or the member is not in the base */
    void add(LedgerCommand.Add command, long nowMillis) {
        Base base = reader.network().ledger().base();
        if (!node.history().members().steward().equals(identity.peerId())) {
            throw new IllegalStateException("only the steward signs additions; ask its owner to run this command");
        } else if (base == null || base.opening(command.member()) == null) {
            throw new IllegalStateException("only an account of the base has a difference to settle");
        }
        Hash head = node.history().heads(identity.peerId()).stream()
                .min(Comparator.comparingInt(node.archive()::rank))
                .orElse(null);
        Author author = new Author(reader, identity.signer());
        if (node.submit(
                        author.addition(head, command.member(), command.totalMicros())
                                .struct(),
                        nowMillis)
                .isEmpty()) {
            throw new IllegalStateException("an addition is at most 2^60 micro-credits");
        }
    }
}
