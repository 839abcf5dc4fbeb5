package io.omerta.protocol.v3.fuzz;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.TopUp;
import io.omerta.protocol.v3.ledger.Item;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The payments and locks that were ever in a firm ledger, and the slots and income on which each has depended there. */
final class FirmPayments {
    /** @param chain its payer's firm chain from the entry that completes it, the newest first */
    private record Paid(Item item, long micros, List<Item> chain) {}

    private final Map<Hash, Paid> paid = new LinkedHashMap<>();

    void note(Ledger firm) {
        for (PeerId account : firm.accounts().keySet()) {
            List<Item> chain = firm.chain(account, Long.MAX_VALUE);
            for (int index = 0; index < chain.size(); index++) {
                Item item = chain.get(index);
                Hash id = item.entry() instanceof TopUp topUp
                        ? topUp.lock()
                        : item.entry().origin().id();
                Paid before = paid.get(id);
                boolean completes = item.entry() instanceof TopUp
                        ? item.paysMicros() > 0
                        : firm.link(id).equals(item.entry());
                if (completes
                        && firm.counts(item.entry().id())
                        && (before == null || before.micros() < firm.paidMicros(id))) {
                    paid.put(id, new Paid(item, firm.paidMicros(id), chain.subList(index, chain.size())));
                }
            }
        }
    }

    long count() {
        return paid.values().stream().filter(payment -> payment.micros() > 0).count();
    }

    /** Those that a ledger pays less. */
    List<Hash> lost(Ledger ledger) {
        return paid.keySet().stream().filter(id -> isLost(id, ledger)).toList();
    }

    /**
     * Those that overturned slots can have taken from a ledger. A payment falls with its own outcome, and with a slot that leads to it on
     * its chain. It can also wait, because an earlier lock of its payer has another outcome, or because its payer's income has fallen so.
     *
     * @param ungranted those whose admission was overturned
     */
    Set<Hash> dependentOn(Set<Slot> overturned, Set<PeerId> ungranted, Ledger ledger) {
        Set<Hash> dependent = new LinkedHashSet<>();
        Set<PeerId> poorer = new LinkedHashSet<>(ungranted);
        for (int known = -1; known < dependent.size(); ) {
            known = dependent.size();
            paid.forEach((id, payment) -> {
                boolean isPoorer = poorer.contains(payment.item().entry().account());
                if (payment.chain().stream().anyMatch(item -> depends(id, item.entry(), overturned, ledger))
                        || (isPoorer && waits(id, ledger))) {
                    dependent.add(id);
                    if (isLost(id, ledger)) {
                        poorer.add(payment.item().payee());
                    }
                }
            });
        }
        return dependent;
    }

    private static boolean depends(Hash id, Entry link, Set<Slot> overturned, Ledger ledger) {
        return overturned.contains(link.slot())
                || (link.origin() instanceof Lock lock
                        && overturned.contains(Slot.outcomeOf(lock))
                        && (lock.id().equals(id) || waits(id, ledger)));
    }

    private static boolean waits(Hash id, Ledger ledger) {
        return ledger.paidMicros(id) < ledger.promisedMicros(id);
    }

    private boolean isLost(Hash id, Ledger ledger) {
        return ledger.paidMicros(id) < requireNonNull(paid.get(id)).micros();
    }
}
