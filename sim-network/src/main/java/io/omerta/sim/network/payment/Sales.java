package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The sales of a run that have not been audited yet, numbered in the order in which they began. */
final class Sales {
    private final Map<Integer, Sale> byNumber = new LinkedHashMap<>();
    private final Map<Hash, Integer> numbers = new LinkedHashMap<>();
    private final Map<PaymentPeer, List<Sale>> byProvider = new LinkedHashMap<>();
    private int begun;

    int nextNumber() {
        return begun;
    }

    void add(Sale sale) {
        numbers.put(sale.lock().id(), begun);
        byNumber.put(begun++, sale);
        open(sale.seller()).add(sale);
    }

    boolean has(MoneyLock lock) {
        return numbers.containsKey(lock.id());
    }

    Sale get(long number) {
        return Objects.requireNonNull(byNumber.get((int) number));
    }

    Sale of(MoneyLock lock) {
        return get(Objects.requireNonNull(numbers.get(lock.id())));
    }

    List<Sale> all() {
        return List.copyOf(byNumber.values());
    }

    /** A provider has learnt something about an account. */
    void reconsider(PaymentPeer provider, PeerId account, long seconds) {
        for (Sale sale : open(provider)) {
            if (sale.lock().account().equals(account)) {
                sale.reconsider(seconds);
            }
        }
        wakeWaiting(provider, seconds);
    }

    /** Lets a provider's waiting sales try again if it has less at risk, or more trust, than at the last call. */
    void wakeWaiting(PaymentPeer provider, long seconds) {
        if (provider.takeFreedTrust()) {
            open(provider).forEach(sale -> sale.trustFreed(seconds));
        }
    }

    private List<Sale> open(PaymentPeer provider) {
        List<Sale> sales = byProvider.computeIfAbsent(provider, first -> new ArrayList<>());
        sales.removeIf(Sale::isClosed);
        return sales;
    }

    Sale remove(MoneyLock lock) {
        return Objects.requireNonNull(byNumber.remove(numbers.remove(lock.id())));
    }
}
