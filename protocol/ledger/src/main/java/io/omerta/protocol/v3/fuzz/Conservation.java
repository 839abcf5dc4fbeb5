package io.omerta.protocol.v3.fuzz;

import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.ledger.Audit;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.store.HeapStore;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks {@link Claim#MONEY_CONSERVED} after every input that has changed a node's accounts. */
final class Conservation {
    private record Audited(List<Account> ledger, List<Account> firm) {}

    private final Log log;
    private final Map<Member, Audited> last = new LinkedHashMap<>();
    private long grantedMicros;

    Conservation(Log log) {
        this.log = log;
    }

    /** What the steward in office has granted. No ledger may ever hold more. */
    void granted(long micros) {
        grantedMicros += micros;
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

    /** Once all statements have spread, nothing may be missing either. */
    void end(Member member) {
        Claim.MONEY_CONSERVED.require(audit(member, member.ledger()) == grantedMicros, member + " lacks a grant");
        try {
            Audit.recompute(member.node().history(), new HeapStore());
        } catch (IllegalStateException broken) {
            throw new Violation(Claim.EQUAL_LEDGERS, "at " + member + ", " + broken.getMessage());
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
        if (grants.compareTo(BigInteger.valueOf(grantedMicros)) > 0) {
            throw new Violation(
                    Claim.MONEY_CONSERVED, member + " counts more money than a steward in office has granted");
        }
        return grants.longValueExact();
    }
}
