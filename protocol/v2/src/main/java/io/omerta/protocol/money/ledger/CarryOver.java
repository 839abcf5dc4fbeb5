package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.LedgerEntry;
import io.omerta.protocol.wire.PeerId;
import java.util.Map;
import java.util.TreeMap;

/** Adds the balances of protocol v1 when their time has come: once, however often the node restarts or gets a new list. */
final class CarryOver {
    private final Map<PeerId, Long> addedMicros = new TreeMap<>();
    private boolean isDone;

    private final CarriedBalances list;
    private final Corrections corrections;
    private final Journal journal;

    CarryOver(CarriedBalances list, Corrections corrections, Journal journal) {
        this.list = list;
        this.corrections = corrections;
        this.journal = journal;
    }

    void applyIfDue(long nowSeconds) {
        if (isDone || list.equals(CarriedBalances.NONE) || nowSeconds < list.fromSeconds()) {
            return;
        }
        isDone = true;
        Map<PeerId, Long> missing = new TreeMap<>(list.changesMicros());
        addedMicros.forEach((account, micros) -> missing.merge(account, -micros, Long::sum));
        missing.forEach((account, micros) -> {
            if (micros != 0) {
                LedgerEntry.Carried entry = new LedgerEntry.Carried(nowSeconds, account, micros);
                journal.append(entry);
                apply(entry);
            }
        });
    }

    void apply(LedgerEntry.Carried entry) {
        addedMicros.merge(entry.account(), entry.micros(), Long::sum);
        corrections.apply(entry);
    }

    void replay(LedgerEntry.WasCarried entry) {
        addedMicros.merge(entry.account(), entry.micros(), Long::sum);
    }

    void checkpoint(Checkpoint out, long nowSeconds) {
        addedMicros.forEach((account, micros) -> out.add(new LedgerEntry.WasCarried(nowSeconds, account, micros)));
    }
}
