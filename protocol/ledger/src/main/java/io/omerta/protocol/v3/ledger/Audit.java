package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.PeerId;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The invariants of a ledger, checked by adding up its chains. This reads the whole history, so it is for tests and diagnosis.
 *
 * @param grantsMicros all money that was created: by admissions, the base and additions
 * @param withheldMicros the open locks and burnt fees of all counted entries
 */
public record Audit(BigInteger grantsMicros, BigInteger withheldMicros) {
    /** The sums of counted entries from the beginnings of chains. */
    static final class Tally {
        private final Map<PeerId, Sum> sums = new LinkedHashMap<>();
        private final Map<PeerId, Long> lengths = new LinkedHashMap<>();
        private Sum withheld = Sum.ZERO;

        void add(Item item, LedgerTerms terms) {
            PeerId account = item.entry().account();
            Audit.add(sums, account, -item.costMicros());
            Audit.add(sums, account, -terms.feeMicros());
            Audit.add(sums, item.payee(), item.paysMicros());
            withheld = withheld.plus(item.costMicros() - item.paysMicros()).plus(terms.feeMicros());
            lengths.merge(account, 1L, Long::sum);
        }
    }

    /**
     * Checks that each balance is its grant and the sum of the counted entries, that none is negative, and that balances, open locks
     * and fees add up to the grants.
     *
     * @throws IllegalStateException if not
     */
    public static Audit of(Ledger ledger, LedgerTerms terms) {
        return of(ledger, terms, new Tally());
    }

    /** @param pruned the entries that the ledger no longer has */
    static Audit of(Ledger ledger, LedgerTerms terms, Tally pruned) {
        Tally kept = new Tally();
        Map<PeerId, Sum> sums = kept.sums;
        sums.putAll(pruned.sums);
        kept.withheld = pruned.withheld;
        Sum grants = Sum.ZERO;
        for (Map.Entry<PeerId, Account> row : ledger.accounts().entrySet()) {
            PeerId id = row.getKey();
            grants = grants.plus(row.getValue().grantMicros())
                    .plus(row.getValue().carriedMicros());
            add(sums, id, row.getValue().grantMicros());
            add(sums, id, row.getValue().carriedMicros());
            for (Item item : ledger.chain(id, row.getValue().length() - pruned.lengths.getOrDefault(id, 0L))) {
                if (item.position() <= row.getValue().counted()) {
                    kept.add(item, terms);
                }
            }
        }
        Sum withheld = kept.withheld;
        for (Base.OpenLock open : terms.openLocks()) {
            Item item = ledger.item(open.lock().id());
            add(sums, open.lock().account(), -item.costMicros());
            add(sums, item.payee(), item.paysMicros());
            withheld = withheld.plus(item.costMicros() - item.paysMicros());
        }
        BigInteger total = withheld.exact();
        for (Map.Entry<PeerId, Sum> sum : sums.entrySet()) {
            Sum balance = ledger.account(sum.getKey()).balance();
            require(!balance.isNegative(), "the balance of " + sum.getKey() + " is negative");
            require(
                    balance.equals(sum.getValue()),
                    "the balance of " + sum.getKey() + " is not the sum of its entries");
            total = total.add(balance.exact());
        }
        require(total.equals(grants.exact()), "money was created or destroyed");
        return new Audit(grants.exact(), withheld.exact());
    }

    /**
     * Checks both ledgers of a history, and compares them with those that its statements give afresh.
     *
     * @param scratch an empty store
     * @throws IllegalStateException if an invariant is broken or they differ
     */
    public static void recompute(History history, Store scratch) {
        History fresh = history.emptyLike(scratch);
        history.forEach(fresh::add);
        compare(history.ledger(), fresh.ledger(), history.terms());
        compare(history.firm(), fresh.firm(), history.terms());
    }

    private static void compare(Ledger stored, Ledger fresh, LedgerTerms terms) {
        require(
                of(stored, terms).equals(of(fresh, terms)),
                "the stored grants, locks or fees differ from the statements'");
        for (PeerId id : Stream.concat(stored.accounts().keySet().stream(), fresh.accounts().keySet().stream())
                .toList()) {
            require(
                    stored.account(id).equals(fresh.account(id)),
                    "the stored account " + id + " differs from the statements'");
        }
    }

    private static void add(Map<PeerId, Sum> sums, PeerId id, long micros) {
        sums.put(id, sums.getOrDefault(id, Sum.ZERO).plus(micros));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
