package io.omerta.protocol.peer.v3;

import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import org.jspecify.annotations.Nullable;

/** Pays each of the owner's requests once. The store commits a request together with its payment. */
final class PayRequests {
    private final LedgerNode node;
    private final Table<Hash, Hash> payments;

    PayRequests(LedgerNode node, Store store) {
        this.node = node;
        this.payments = store.history("account.requests", Codec.HASH, Codec.HASH);
    }

    /**
     * Returns the id of the payment, which is an earlier one if the request has been paid.
     *
     * @throws IllegalArgumentException if the account cannot pay that amount
     */
    Hash pay(LedgerCommand.Pay pay, long nowMillis) {
        Hash request = pay.request();
        Hash earlier = request == null ? null : payments.get(request);
        if (earlier != null) {
            return earlier;
        }
        Hash payment = node.pay(pay.payee(), pay.micros(), nowMillis);
        if (request != null) {
            payments.put(request, payment);
        }
        return payment;
    }

    @Nullable
    Hash payment(Hash request) {
        return payments.get(request);
    }
}
