package io.omerta.importer;

import io.omerta.protocol.members.Membership;
import io.omerta.protocol.rules.Grace;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Takes the base from a steward's old books. Each chain is cut after its last lock that is confirmed there, and the base has exactly what
 * those locks have moved. So the books may be of any age: all that they lack comes later in some chain.
 */
final class Cut {
    /** For a network that had no grace period. */
    private static final int USUAL_GRACE_DAYS = 14;

    private Cut() {}

    /** Listed members get a row even without money, since only the accounts of the base can bring later locks. */
    static BaseDocument base(OldLedger ledger, Grants grants, Membership list, long takenSeconds) {
        Books books = ledger.books();
        Set<PeerId> accounts = new TreeSet<>(books.accounts());
        accounts.addAll(grants.members());
        accounts.addAll(list.listed());
        accounts.add(ledger.self().peerId());
        List<BaseDocument.Row> rows = new ArrayList<>();
        for (PeerId name : accounts) {
            // A jury's correction can leave an account below zero.
            long micros = Math.max(0, books.confirmedMicros(name));
            long reserve = Math.max(0, Math.min(micros, grants.reserveMicros(name)));
            long owed = list.expelled().contains(name) ? 0 : grants.owedMicros(name);
            rows.add(new BaseDocument.Row(
                    name, last(ledger, name), micros - reserve, reserve, grants.hadMicros(name), owed));
        }
        List<BaseDocument.Open> open = openLocks(ledger);
        int days = (int) (ledger.terms().graceSeconds() / OldTerms.DAY);
        BaseDocument base = new BaseDocument(
                ledger.self().peerId(),
                takenSeconds,
                days == 0 ? USUAL_GRACE_DAYS : Math.max(days, Grace.DAYS_MIN),
                rows,
                open);
        try {
            var unused = base.network(ledger.self().hasher());
            return base;
        } catch (IllegalArgumentException e) {
            throw new ImportException(
                    "a base of " + rows.size() + " accounts and " + open.size() + " open locks exceeds a limit", e);
        }
    }

    /** Those that still hold money, less what a jury has paid for {@linkplain LateLocks late ones}. */
    private static List<BaseDocument.Open> openLocks(OldLedger ledger) {
        Books books = ledger.books();
        List<HeardLock> holding = books.locks().stream()
                .filter(each -> each.confirmed.counts && heldMicros(each) > 0)
                .toList();
        long excess =
                books.accounts().stream().mapToLong(books::confirmedMicros).sum()
                        + holding.stream().mapToLong(Cut::heldMicros).sum()
                        - ledger.terms().totalMicros();
        LateLocks late = new LateLocks(
                holding.stream()
                        .filter(each -> each.confirmed.isOver)
                        .map(each -> new LateLocks.Late(each.lock.id(), each.lock.provider(), heldMicros(each)))
                        .toList(),
                excess,
                ledger.juryGainsMicros());
        List<BaseDocument.Open> open = new ArrayList<>();
        for (HeardLock each : holding) {
            long corrected = late.paidMicros(each.lock.id());
            if (corrected < heldMicros(each)) {
                open.add(new BaseDocument.Open(
                        each.lock.signed(), each.confirmed.paidMicros + corrected, each.confirmed.capMicros));
            }
        }
        return open;
    }

    private static long heldMicros(HeardLock lock) {
        return lock.confirmed.capMicros - lock.confirmed.paidMicros;
    }

    private static Hash last(OldLedger ledger, PeerId name) {
        Account account = ledger.books().lookUp(name);
        HeardLock last = account.confirmed.last;
        return last != null
                ? last.lock.id()
                : Objects.requireNonNullElseGet(
                        account.pruned, () -> ledger.reader().beginning(name));
    }
}
