package io.omerta.protocol.money.node;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.MoneyTerms.HOUR;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;

/** The balances that follow from a history by double entry. It shares no arithmetic with the ledger. */
final class TrueBalances {
    static final long DEPOSIT = 10_000;
    private static final long FEE = 200;

    /** A lock that all ledgers must confirm. */
    static final class Entry {
        final MoneyLock lock;
        long paid;

        /** The most that it can cost before its release. */
        long cap;

        /** What it costs afterwards. */
        long claimed;

        Entry(MoneyLock lock) {
            this.lock = lock;
            this.cap = lock.amountMicros();
        }

        void closed(long total) {
            paid = total;
            cap = total;
            claimed = total;
        }

        void claimedByReceipt(long total) {
            paid = total * 64 / lock.amountMicros() * lock.amountMicros() / 64;
            claimed = paid;
        }
    }

    final List<Entry> entries = new ArrayList<>();
    private final PeerId founder;

    TrueBalances(PeerId founder) {
        this.founder = founder;
    }

    Entry add(MoneyLock lock) {
        Entry entry = new Entry(lock);
        entries.add(entry);
        return entry;
    }

    long free(PeerId account, long nowSeconds) {
        long free = account.equals(founder) ? MoneyMesh.FUNDS : 0;
        for (Entry entry : entries) {
            MoneyLock lock = entry.lock;
            long length = lock.serveUntilSeconds() - lock.startSeconds();
            long grace = (length - 1) / DAY * DAY;
            long meterFee = FEE * ((length - grace + HOUR - 1) / HOUR);
            free += lock.provider().equals(account) ? entry.paid : 0;
            free += lock.witnesses().contains(account) ? FEE : 0;
            free += lock.meters().contains(account) ? meterFee : 0;
            if (lock.account().equals(account)) {
                free -= nowSeconds < lock.serveUntilSeconds() + 3L * HOUR ? entry.cap : entry.claimed;
                free -= FEE * lock.witnesses().size() + meterFee * lock.meters().size();
                free -= nowSeconds / DAY < (lock.startSeconds() + grace) / DAY + 30 ? DEPOSIT : 0;
            }
        }
        return free;
    }

    long paid(PeerId from, PeerId to) {
        return entries.stream()
                .filter(entry -> entry.lock.account().equals(from)
                        && entry.lock.provider().equals(to))
                .mapToLong(entry -> entry.paid)
                .sum();
    }
}
