package io.omerta.protocol.peer.v3;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The locks of this node's sessions. Each belongs to one session, or a consumer could be served twice for it. */
final class Deals {
    /**
     * @param receipt the highest, by the consumer or its meters; null before the first
     * @param isServed whether this node has started a VM for it
     */
    record Deal(MoneyLock lock, Hash session, @Nullable Struct receipt, long totalMicros, boolean isServed) {}

    private final Map<Hash, Deal> byLock;
    private final Map<Hash, Hash> lockOfSession = new LinkedHashMap<>();

    Deals(Store store) {
        this.byLock = store.summary("host.deals", Codec.HASH, Codec.of(Deal.class));
        byLock.forEach((lock, deal) -> lockOfSession.put(deal.session(), lock));
    }

    @Nullable
    Deal of(Hash lock) {
        return byLock.get(lock);
    }

    Collection<Deal> all() {
        return Collections.unmodifiableCollection(byLock.values());
    }

    /** Whether neither belongs to another. */
    boolean fit(Hash lock, Hash session) {
        Deal deal = byLock.get(lock);
        return deal == null
                ? !lockOfSession.containsKey(session)
                : deal.session().equals(session);
    }

    void bind(MoneyLock lock, Hash session) {
        byLock.putIfAbsent(lock.id(), new Deal(lock, session, null, 0, false));
        lockOfSession.put(session, lock.id());
    }

    void keep(Deal deal, Struct receipt, long totalMicros) {
        if (totalMicros > deal.totalMicros()) {
            byLock.put(deal.lock().id(), new Deal(deal.lock(), deal.session(), receipt, totalMicros, deal.isServed()));
        }
    }

    void serve(Deal deal) {
        byLock.put(deal.lock().id(), new Deal(deal.lock(), deal.session(), deal.receipt(), deal.totalMicros(), true));
    }

    void forget(Predicate<Deal> isOver) {
        byLock.values().removeIf(isOver);
        lockOfSession.values().removeIf(lock -> !byLock.containsKey(lock));
    }
}
