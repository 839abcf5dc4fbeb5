package io.omerta.protocol.peer.v3;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.ValueList;
import org.jspecify.annotations.Nullable;

/** Pays each of the owner's requests once. A payment names its request, so that holds after a restore too. */
final class PayRequests {
    private static final HashDomain DOMAIN = HashDomain.of("omerta.v3.request");

    private final NodeIdentity identity;
    private final LedgerNode node;

    /** The payments of release 0.5, which name none. */
    private final Table<Hash, Hash> earlier;

    PayRequests(NodeIdentity identity, LedgerNode node, Store store) {
        this.identity = identity;
        this.node = node;
        this.earlier = store.history(Rebuild.REQUESTS, Codec.HASH, Codec.HASH);
    }

    /**
     * Returns the id of the payment, which is an earlier one if the request has been paid.
     *
     * @throws IllegalArgumentException if the account cannot pay that amount
     */
    Hash pay(LedgerCommand.Pay pay, long nowMillis) {
        Hash request = pay.request();
        Hash paid = request == null ? null : payment(request);
        return paid != null
                ? paid
                : node.pay(pay.payee(), pay.micros(), request == null ? null : keyed(request), nowMillis);
    }

    @Nullable
    Hash payment(Hash request) {
        Hash paid = earlier.get(request);
        return paid != null ? paid : node.history().ledger().paymentFor(identity.peerId(), keyed(request));
    }

    /** Every member reads the history, and could guess an id such as "invoice-7". */
    private Hash keyed(Hash request) {
        return identity.hasher().hash(DOMAIN, ValueList.of(identity.secret(), request));
    }
}
