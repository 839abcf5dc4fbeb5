package io.omerta.sim.network.session;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.sim.network.workload.SessionsSpec;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Money of version 2 that no lock has set aside, and that cannot be spent all the same: stamps, fees, and what closings have freed
 * or paid within the last hour. It is reckoned by the rules and not read from books, so that books which keep money back show as
 * locks that fail.
 */
final class WithheldFunds {
    private static final MoneyTerms TERMS = MoneyTerms.of(Collections.emptyMap());

    /** An hour, and a minute for books to be settled. */
    private static final long COUNTS_MILLIS = TimeUnit.SECONDS.toMillis(MoneyTerms.HOUR + 60);

    /** In protocol v3 a closing counts when it arrives, and an account keeps a few fees for repeats and top-ups. */
    private static final long ARRIVES_MILLIS = 10_000;

    private static final int FEES_KEPT = 10;

    private static final long STAMP_MILLIS = TimeUnit.DAYS.toMillis(MoneyTerms.STAMP_DAYS + 1);

    private record Due(long atMillis, int node, long micros) {}

    private final long chargeMicros;
    private final long keptMicros;
    private final long stampMicros;
    private final long countsMillis;
    private final long graceMillis;
    private final LongSupplier nowMillis;
    private final Map<Integer, Long> withheldMicros = new LinkedHashMap<>();
    private final Queue<Due> due = new PriorityQueue<>(Comparator.comparingLong(Due::atMillis));

    WithheldFunds(SessionsSpec spec, LongSupplier nowMillis) {
        SessionsSpec.Metered metered = spec.metered();
        boolean isThird = spec.version() == 3;
        long meteredHours = metered.absence() == null ? 0 : TimeUnit.NANOSECONDS.toHours(metered.lockNanos()) + 1;
        long feeMicros = LedgerTerms.STANDARD.feeMicros();
        this.stampMicros = isThird ? 0 : TERMS.stampMicros();
        this.chargeMicros =
                isThird ? feeMicros : stampMicros + TERMS.feeMicros() * MoneyLock.CABAL * (1 + meteredHours);
        this.keptMicros = isThird ? FEES_KEPT * feeMicros : 0;
        this.countsMillis = isThird ? ARRIVES_MILLIS : COUNTS_MILLIS;
        this.nowMillis = nowMillis;
        this.graceMillis = TimeUnit.DAYS.toMillis(metered.graceDays());
    }

    /** The most that a lock costs besides its amount. */
    long chargeMicros() {
        return chargeMicros;
    }

    /** Of a node, now. */
    long micros(int node) {
        release();
        return keptMicros + withheldMicros.getOrDefault(node, 0L);
    }

    /** A node asks for a lock. */
    void charge(int node) {
        withheldMicros.merge(node, chargeMicros, Long::sum);
    }

    /** It has signed none. */
    void refund(int node) {
        withheldMicros.merge(node, -chargeMicros, Long::sum);
    }

    /** One that it has signed is over, and some of its amount was not claimed. */
    void closed(int node, long restMicros) {
        received(node, restMicros);
        due.add(new Due(nowMillis.getAsLong() + graceMillis + STAMP_MILLIS, node, stampMicros));
    }

    /** A closing gives money to a node. */
    void received(int node, long micros) {
        release();
        withheldMicros.merge(node, micros, Long::sum);
        due.add(new Due(nowMillis.getAsLong() + countsMillis, node, micros));
    }

    private void release() {
        while (!due.isEmpty() && due.element().atMillis() <= nowMillis.getAsLong()) {
            Due next = due.remove();
            withheldMicros.merge(next.node(), -next.micros(), Long::sum);
        }
    }
}
