package io.omerta.sim.network.session.history;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.network.world.FirmPayment;
import io.omerta.sim.stats.Tally;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The payments and locks to one honest payee, with the most of each that was ever firm in its own ledger. */
final class FirmPayments {

    private static final class Income {
        final Fact.Entry entry;
        final long arrivedNanos;

        @Nullable
        FirmPayment firm;

        Income(Fact.Entry entry, long arrivedNanos) {
            this.entry = entry;
            this.arrivedNanos = arrivedNanos;
        }
    }

    private final Map<Hash, Income> all = new LinkedHashMap<>();
    private final List<Income> pending = new ArrayList<>();

    void add(Fact.Entry entry, long nowNanos) {
        Income income = new Income(entry, nowNanos);
        if (all.putIfAbsent(entry.id(), income) == null) {
            pending.add(income);
        }
    }

    /** @param secondsToFirm takes the time from the arrival of each payment or lock until it was firm */
    void follow(History history, long nowNanos, Tally secondsToFirm) {
        Ledger firm = history.firm();
        pending.removeIf(income -> {
            FirmPayment raised = FirmPayment.ifRaised(income.firm, firm, income.entry.id());
            if (raised != null) {
                if (income.firm == null) {
                    secondsToFirm.add((nowNanos - income.arrivedNanos) / 1e9);
                }
                income.firm = raised;
            }
            if (!firm.counts(income.entry.id())) {
                return false;
            }
            return !(income.entry instanceof Fact.Lock lock) || history.slots().decided(Slot.outcomeOf(lock)) != null;
        });
    }

    boolean wasFirm(Hash id) {
        Income income = all.get(id);
        return income != null && income.firm != null;
    }

    void forEachFirm(BiConsumer<Fact.Entry, FirmPayment> action) {
        for (Income income : all.values()) {
            if (income.firm != null) {
                action.accept(income.entry, income.firm);
            }
        }
    }
}
