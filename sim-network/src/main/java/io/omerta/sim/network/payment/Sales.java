package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The sales of a run that have not been audited yet, numbered in the order in which they began. */
final class Sales {
    private final Map<Integer, Sale> byNumber = new LinkedHashMap<>();
    private final Map<Hash, Integer> numbers = new LinkedHashMap<>();
    private final Map<Place, List<Sale>> byPlace = new LinkedHashMap<>();
    private int begun;

    int nextNumber() {
        return begun;
    }

    void add(Sale sale) {
        numbers.put(sale.lock().id(), begun);
        byNumber.put(begun++, sale);
        byPlace.computeIfAbsent(Place.of(sale.lock()), first -> new ArrayList<>(1))
                .add(sale);
    }

    boolean has(MoneyLock lock) {
        return numbers.containsKey(lock.id());
    }

    Sale get(long number) {
        return Objects.requireNonNull(byNumber.get((int) number));
    }

    List<Sale> all() {
        return List.copyOf(byNumber.values());
    }

    /** Tells a provider's sales of a lock that conflicts with theirs. */
    void contest(PaymentPeer provider, MoneyLock rival, long seconds) {
        for (Sale sale : byPlace.getOrDefault(Place.of(rival), List.of())) {
            if (sale.seller() == provider && !sale.lock().id().equals(rival.id())) {
                sale.contested(seconds);
            }
        }
    }

    Sale remove(MoneyLock lock) {
        Sale sale = Objects.requireNonNull(byNumber.remove(numbers.remove(lock.id())));
        byPlace.computeIfPresent(
                Place.of(lock), (place, sales) -> sales.remove(sale) && sales.isEmpty() ? null : sales);
        return sale;
    }
}
