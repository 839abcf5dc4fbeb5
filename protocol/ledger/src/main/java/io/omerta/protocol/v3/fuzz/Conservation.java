package io.omerta.protocol.v3.fuzz;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.ledger.Audit;
import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.TopUp;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Item;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.math.BigInteger;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Checks {@link Claim#MONEY_CONSERVED} after every input that has changed a node's accounts. */
final class Conservation {
    private record Audited(List<Account> ledger, List<Account> firm) {}

    private final Log log;
    private final Map<Member, Audited> last = new LinkedHashMap<>();
    private final Set<PeerId> granted = new LinkedHashSet<>();

    Conservation(Log log) {
        this.log = log;
    }

    /** Those whom a steward in office has admitted. No ledger may ever hold more than their grants. */
    void granted(Collection<PeerId> members) {
        granted.addAll(members);
    }

    /** Returns whether the member's accounts have changed. */
    boolean step(Member member) {
        Audited before = last.get(member);
        boolean isLedgerNew = before == null || differs(member.ledger(), before.ledger());
        boolean isFirmNew = before == null || differs(member.firm(), before.firm());
        if (!isLedgerNew && !isFirmNew) {
            return false;
        }
        log.count(Count.AUDITED_STEPS, 1);
        if (isLedgerNew) {
            audit(member, member.ledger());
        }
        if (isFirmNew) {
            audit(member, member.firm());
        }
        last.put(
                member,
                new Audited(
                        List.copyOf(member.ledger().accounts().values()),
                        List.copyOf(member.firm().accounts().values())));
        return true;
    }

    /** Once all statements have spread, nothing may be missing either: each member and each admission that counts has its grant. */
    void end(Member member) {
        History history = member.history();
        long owed = Stream.concat(
                        requireNonNull(history.offices().roster()).listed().stream(),
                        PlainSums.facts(history).stream()
                                .flatMap(fact -> fact instanceof Admission admission && history.counts(admission)
                                        ? Stream.of(admission.member())
                                        : Stream.empty()))
                .distinct()
                .filter(granted::contains)
                .count();
        Claim.MONEY_CONSERVED.require(
                audit(member, member.ledger()) == owed * Club.GRANT,
                member + " has other grants than its stewards have signed");
        requirePaidOnce(member.ledger());
        try {
            Audit.recompute(member.node().history(), new HeapStore());
        } catch (IllegalStateException broken) {
            throw new Violation(Claim.EQUAL_LEDGERS, "at " + member + ", " + broken.getMessage());
        }
    }

    /** The sums would still add up if a repeat paid what its original has paid. */
    private static void requirePaidOnce(Ledger ledger) {
        Set<Hash> paid = new LinkedHashSet<>();
        for (PeerId account : ledger.accounts().keySet()) {
            for (Item item : ledger.chain(account, Long.MAX_VALUE)) {
                Entry origin = item.entry().origin();
                Claim.MONEY_CONSERVED.require(
                        item.paysMicros() == 0 || origin instanceof TopUp || paid.add(origin.id()),
                        "a chain pays one payment or lock twice");
            }
        }
    }

    private static boolean differs(Ledger ledger, List<Account> before) {
        int index = 0;
        for (Account account : ledger.accounts().values()) {
            if (index == before.size() || !account.equals(before.get(index++))) {
                return true;
            }
        }
        return index != before.size();
    }

    private long audit(Member member, Ledger ledger) {
        BigInteger grants;
        try {
            grants = Audit.of(ledger, member.node().history().terms()).grantsMicros();
        } catch (IllegalStateException broken) {
            throw new Violation(Claim.MONEY_CONSERVED, "at " + member + ", " + broken.getMessage());
        }
        if (grants.compareTo(BigInteger.valueOf(granted.size() * Club.GRANT)) > 0) {
            throw new Violation(
                    Claim.MONEY_CONSERVED, member + " counts more money than a steward in office has granted");
        }
        return grants.longValueExact();
    }
}
