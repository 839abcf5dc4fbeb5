package io.omerta.sim.network.session.ledger;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.session.check.Findings;
import io.omerta.sim.network.session.check.Interest;
import io.omerta.sim.network.session.check.SessionBook;
import io.omerta.sim.network.session.check.SessionCheck;
import io.omerta.sim.stats.Observation;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;

/** Eventual consistency: once the network is stable, every honest ledger holds the balances of the {@link TrueLedger}. */
final class BooksConverge implements SessionCheck {
    private static final double MICROS = 1e6;

    private final AuditedNodes nodes;
    private final Connectivity connectivity;
    private final TrueLedger truth;

    private final Findings findings = new Findings();
    private long judgedNanos;
    private double lostMicros = Double.NaN;
    private double notFirmMicros = Double.NaN;
    private double excessMicros = Double.NaN;

    BooksConverge(AuditedNodes nodes, Connectivity connectivity, TrueLedger truth) {
        this.nodes = nodes;
        this.connectivity = connectivity;
        this.truth = truth;
    }

    @Override
    public String id() {
        return "books-converge";
    }

    @Override
    public String statement() {
        return "after three stable hours, every honest ledger holds the true balance of every undisputed account";
    }

    @Override
    public Findings findings() {
        return findings;
    }

    @Override
    public String idle() {
        if (applies()) {
            return "";
        }
        return "no account was judged at the end of the run: " + whyNotJudged();
    }

    private String whyNotJudged() {
        if (!truth.active().isEmpty() && leftOut().equals(truth.active())) {
            return LedgerAudit.ALL_DISPUTED;
        }
        if (!connectivity.instability().isEmpty()) {
            return connectivity.instability();
        }
        return truth.active().isEmpty()
                ? "no lock was made; the sessions table has the reasons"
                : "that takes three hours after an account's last payment; increase \"duration\"";
    }

    /** An early check can show a violation, but not that the property holds. */
    @Override
    public boolean applies() {
        return findings.violations() > 0 || !Double.isNaN(lostMicros);
    }

    @Override
    public String measured() {
        int disputed = leftOut().cardinality();
        return findings
                + (disputed == 0
                        ? ""
                        : "; " + disputed + " of " + truth.active().cardinality() + " accounts left out as disputed");
    }

    /** The disputed accounts among those that have traded. */
    BitSet leftOut() {
        BitSet disputed = truth.disputed();
        disputed.and(truth.active());
        return disputed;
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return Interest.NONE;
    }

    /** Judges every three hours while the network is stable. */
    void update(long nowNanos) {
        if (nowNanos - judgedNanos >= TrueLedger.SETTLED_NANOS) {
            judge(nowNanos);
        }
    }

    @Override
    public void ended(SessionBook book) {
        // The metrics describe the end of the run, not an earlier stable time.
        lostMicros = Double.NaN;
        notFirmMicros = Double.NaN;
        judge(book.horizonNanos());
        if (connectivity.instability().isEmpty()) {
            excessMicros = 0;
            connectivity.online().stream().forEach(node -> checkSupply(node, book.horizonNanos()));
        }
    }

    /** Disputed accounts have no true balance, but their sum has a bound. */
    private void checkSupply(int node, long nowNanos) {
        long excess = truth.excessMicros(node, nowNanos);
        excessMicros = Math.max(excessMicros, (double) excess);
        if (excess > 0) {
            findings.expect(
                    false,
                    nowNanos,
                    () -> String.format(
                            Locale.ROOT,
                            "the ledger of %s holds %.6f cr more than the money supply",
                            nodes.name(node),
                            excess / MICROS));
        }
    }

    private void judge(long nowNanos) {
        if (connectivity.stableNanos() < TrueLedger.SETTLED_NANOS) {
            return;
        }
        judgedNanos = nowNanos;
        BitSet accounts = (BitSet) truth.active().clone();
        accounts.andNot(truth.unsettled(connectivity.online(), nowNanos));
        accounts.andNot(truth.disputed());
        if (!accounts.isEmpty()) {
            long[] free = truth.freeMicros(connectivity.online(), nowNanos);
            lostMicros = 0;
            notFirmMicros = 0;
            connectivity.online().stream().forEach(node -> compare(node, accounts, free, nowNanos));
        }
    }

    private void compare(int node, BitSet accounts, long[] trueMicros, long nowNanos) {
        PeerLedger ledger = nodes.ledger(node);
        long lost = 0;
        long notFirm = 0;
        for (int account : accounts.stream().toArray()) {
            long held = ledger.counted().freeMicros(nodes.peer(account));
            lost += Math.max(0, trueMicros[account] - held);
            notFirm += Math.max(0, held - ledger.firm().freeMicros(nodes.peer(account)));
            findings.expect(
                    held == trueMicros[account],
                    nowNanos,
                    () -> String.format(
                            Locale.ROOT,
                            "the ledger of %s gives %s %.6f cr instead of %.6f%s",
                            nodes.name(node),
                            nodes.name(account),
                            held / MICROS,
                            trueMicros[account] / MICROS,
                            exceededGrace(account)));
        }
        lostMicros = Math.max(lostMicros, (double) lost);
        notFirmMicros = Math.max(notFirmMicros, (double) notFirm);
    }

    private String exceededGrace(int account) {
        long graceDays = truth.shortestGraceDays(account);
        long outage = connectivity.longestOutageNanos();
        return outage <= graceDays * VirtualTime.DAY
                ? ""
                : String.format(
                        Locale.ROOT,
                        "; an outage of %.1f h outlasted the grace period of %d d of one of its locks",
                        (double) outage / VirtualTime.HOUR,
                        graceDays);
    }

    List<Observation> observations() {
        return List.of(
                new Observation(
                        "books.lost", "money that belongs to nobody, in the worst ledger", "cr", lostMicros / MICROS),
                new Observation(
                        "books.not_firm",
                        "settled money that is not firm, in the worst ledger",
                        "cr",
                        notFirmMicros / MICROS),
                new Observation(
                        "books.excess", "money beyond the supply, in the worst ledger", "cr", excessMicros / MICROS),
                Observation.count(
                        "books.disputed",
                        "accounts left out as disputed",
                        leftOut().cardinality()));
    }
}
