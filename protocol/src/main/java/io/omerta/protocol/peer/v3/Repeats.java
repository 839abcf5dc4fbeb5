package io.omerta.protocol.peer.v3;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.node.Watcher;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import java.util.List;
import java.util.Map;

/** Remembers for two weeks which payments and locks this node has repeated, since its owner may not know of the fork. */
final class Repeats implements Watcher {
    private static final long KEPT_MILLIS = 14_000L * MoneyTerms.DAY;

    /** By the id of the payment or lock. */
    private final Map<Hash, Long> repeatedMillis;

    Repeats(Store store) {
        this.repeatedMillis = store.summary("account.repeats", Codec.HASH, Codec.LONG);
    }

    @Override
    public void taken(Fact fact, boolean isSignedHere, long nowMillis) {
        if (isSignedHere && fact instanceof Fact.Repeat repeat) {
            repeatedMillis.values().removeIf(millis -> millis < nowMillis - KEPT_MILLIS);
            repeatedMillis.put(repeat.origin().id(), nowMillis);
        }
    }

    List<Hash> recent(long nowMillis) {
        return repeatedMillis.entrySet().stream()
                .filter(repeat -> repeat.getValue() >= nowMillis - KEPT_MILLIS)
                .map(Map.Entry::getKey)
                .toList();
    }
}
