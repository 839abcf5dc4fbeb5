package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/**
 * An entry on a winning chain, with what it takes from its account and gives to its payee.
 *
 * @param position on the chain, from 1; 0 for an open lock of the base, which comes before it
 * @param payee the account itself if the entry can never pay anything
 * @param costMicros without the fee
 * @param topUps of a lock, in the order of the chain
 */
public record Item(Entry entry, long position, PeerId payee, long costMicros, long paysMicros, List<Hash> topUps) {
    public Item {
        topUps = List.copyOf(topUps);
        if (paysMicros < 0 || paysMicros > costMicros) {
            throw new IllegalArgumentException(
                    "entry " + entry.id() + " would pay " + paysMicros + " micro-credits and cost " + costMicros);
        }
    }

    Item priced(long cost, long pays) {
        return new Item(entry, position, payee, cost, pays, topUps);
    }

    Item withTopUps(List<Hash> ids) {
        return new Item(entry, position, payee, costMicros, paysMicros, ids);
    }
}
