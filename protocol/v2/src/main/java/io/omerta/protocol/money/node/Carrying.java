package io.omerta.protocol.money.node;

import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Adds the balances of version 1 to the books when their time has come: once, however often the peer restarts or gets a new list. */
final class Carrying {

    private final MoneyNode node;
    private final Map<PeerId, Long> addedMicros = new TreeMap<>();
    private boolean isDone;

    Carrying(MoneyNode node) {
        this.node = node;
    }

    void look() {
        CarriedBalances list = node.setup().carried();
        if (isDone || list.equals(CarriedBalances.NONE) || node.nowSeconds() < list.fromSeconds()) {
            return;
        }
        isDone = true;
        Map<PeerId, Long> missing = new TreeMap<>(list.changesMicros());
        addedMicros.forEach((account, micros) -> missing.merge(account, -micros, Long::sum));
        missing.forEach((account, micros) -> {
            if (micros != 0) {
                MoneyEntry entry = entry(MoneyEntry.Kind.CARRIED, account, micros);
                node.write(entry);
                take(entry);
            }
        });
    }

    void take(MoneyEntry entry) {
        for (PeerId account : entry.names()) {
            addedMicros.merge(account, entry.micros(), Long::sum);
            if (entry.kind() == MoneyEntry.Kind.CARRIED) {
                node.corrections().make(account, entry);
            }
        }
    }

    List<MoneyEntry> checkpoint() {
        List<MoneyEntry> entries = new ArrayList<>();
        addedMicros.forEach((account, micros) -> entries.add(entry(MoneyEntry.Kind.WAS_CARRIED, account, micros)));
        return entries;
    }

    private MoneyEntry entry(MoneyEntry.Kind kind, PeerId account, long micros) {
        return new MoneyEntry(kind, node.nowSeconds(), MoneyEntry.NOTHING, micros, List.of(account));
    }
}
