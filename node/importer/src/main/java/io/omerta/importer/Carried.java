package io.omerta.importer;

import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What one node brings from its ledger of protocol v2, besides the base.
 *
 * @param deals each after the one that it {@link Deal#needs}, if that is among them
 * @param old null if that ledger was never online, as a newcomer's
 */
public record Carried(List<Deal> deals, List<Limit> trust, @Nullable OldBalance old) {
    /**
     * The statements about one lock that the base may not have settled.
     *
     * @param needs the lock that a ledger must hold before it can take them; null for none
     * @param statements the lock unless it is pruned, its closings, and for an own lock the highest receipt
     * @param owedMicros what it has paid in the {@link OldBalance}, if this node is a party. Null if the old ledger had
     *     pruned it: what it pays in v3 is then part of the comparison.
     */
    public record Deal(Hash lock, @Nullable Hash needs, List<Struct> statements, @Nullable Long owedMicros) {}

    /** A trust limit. */
    public record Limit(PeerId peer, long micros) {}

    /**
     * The node's money in its own ledger of v2: free, locked and in deposits, without its reserve. What was signed for counts as paid.
     *
     * @param onlineSeconds when that ledger was last online
     * @param wasRestored whether the node was restored and may have forgotten payments that the base has
     */
    public record OldBalance(long micros, long onlineSeconds, boolean wasRestored) {}

    public SortedMap<PeerId, Long> trustMicros() {
        SortedMap<PeerId, Long> limits = new TreeMap<>();
        trust.forEach(limit -> limits.put(limit.peer(), limit.micros()));
        return limits;
    }

    /** Those of some deals that a ledger can take now, in their order. The others wait until somebody publishes what they need. */
    public static List<Deal> takeable(List<Deal> deals, Predicate<Hash> isHeld) {
        List<Deal> ready = new ArrayList<>();
        Set<Hash> coming = new LinkedHashSet<>();
        for (Deal deal : deals) {
            Hash needs = deal.needs();
            if (needs == null || coming.contains(needs) || isHeld.test(needs)) {
                ready.add(deal);
                coming.add(deal.lock());
            }
        }
        return ready;
    }

    /**
     * What has become of the {@link OldBalance}: the account's money in the base, what these deals have moved since, and additions. It
     * leaves out fees and all that the old ledger did not know, so only a disagreement makes the two differ.
     */
    public long newMicros(PeerId self, BaseDocument base, History history) {
        Ledger ledger = history.ledger();
        long micros = Objects.requireNonNull(history.terms().base()).moneyMicros(self) + history.addedMicros(self);
        for (BaseDocument.Row row : base.accounts()) {
            micros -= row.account().equals(self) ? row.grantRestMicros() : 0;
        }
        for (Deal deal : deals) {
            if (history.fact(deal.lock()) instanceof Fact.Lock lock) {
                Base.OpenLock open = history.terms().openLock(lock.id());
                long before = open == null ? 0 : open.paidMicros();
                long owed = Objects.requireNonNullElse(
                        deal.owedMicros(), Math.max(before, ledger.promisedMicros(lock.id())));
                if (lock.payee().equals(self)) {
                    micros += Math.min(owed, ledger.paidMicros(lock.id())) - before;
                }
                if (lock.account().equals(self)) {
                    micros -= owed - before;
                }
            }
        }
        return micros;
    }
}
