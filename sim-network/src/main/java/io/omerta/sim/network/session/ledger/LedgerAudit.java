package io.omerta.sim.network.session.ledger;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.session.check.Absences;
import io.omerta.sim.network.session.check.SessionCheck;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Audits the ledgers of one replication as it runs, and supplies their properties, metrics and charts. */
public final class LedgerAudit {
    /** Why {@code books-converge} judged nothing in a replication that had nothing to judge. */
    public static final String ALL_DISPUTED = "every account that traded is disputed";

    private static final long READ_EVERY_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** Younger payments are not in {@code books.accepted}: a laptop may have been suspended ever since. */
    private static final long ACCEPTED_AFTER_NANOS = TimeUnit.HOURS.toNanos(23);

    /** More would hide the curves. */
    private static final int MARKS_MAX = 3;

    private final EventKernel kernel;
    private final AuditedNodes nodes;
    private final Connectivity connectivity;
    private final TrueLedger truth;
    private final Sales sales;
    private final BoundedLosses losses;
    private final BooksConverge convergence;
    private final LedgerCharts charts = new LedgerCharts();
    private final int tick;
    private long blockedPeriods;

    public LedgerAudit(
            Network network, Overlay overlay, AuditedNodes nodes, Absences absences, StatementReader reader) {
        this.kernel = network.kernel();
        this.nodes = nodes;
        this.connectivity = new Connectivity(network, overlay, nodes, absences);
        this.truth = new TrueLedger(nodes, reader);
        this.sales = new Sales(nodes, reader, truth);
        this.losses = new BoundedLosses(nodes, connectivity, truth, sales);
        this.convergence = new BooksConverge(nodes, connectivity, truth);
        this.tick = kernel.eventType("sessions: audit", (target, source, a, b, c, body) -> tick());
        network.addObserver(connectivity);
    }

    /** Schedules the next audit. */
    public void schedule() {
        kernel.schedule(kernel.now() + Connectivity.PERIOD_NANOS, 0, tick, 0, 0, 0, 0, null);
    }

    /** A statement has entered the ledger of an honest node. */
    public void received(Struct statement, int node) {
        truth.received(node, statement, kernel.now());
    }

    private void tick() {
        connectivity.update();
        blockedPeriods +=
                truth.lastLocks().stream().filter(this::blocksItsAccount).count();
        if (kernel.now() % READ_EVERY_NANOS == 0) {
            readLedgers();
            convergence.update(kernel.now());
            charts.offer(() -> new LedgerCharts.Sample(
                    kernel.now(),
                    sales.toHonestConsumers().earnedCredits(),
                    sales.toHonestConsumers().confirmedCredits(),
                    sales.unpaidByAttackers(),
                    differing(LedgerCharts.LEDGERS_MAX)));
        }
        schedule();
    }

    /** To be called once more when the run ends, before the properties are asked. */
    public void readLedgers() {
        nodes.requireInvariants();
        sales.update(connectivity.online(), kernel.now());
        losses.update(kernel.now());
    }

    /** Whether its owner is running, and cannot reach the four witnesses that must sign its next lock. */
    private boolean blocksItsAccount(MoneyLock last) {
        if (last.witnesses().isEmpty() || nodes.clockSeconds(kernel.now()) >= last.aloneFromSeconds()) {
            return false;
        }
        int owner = nodes.node(last.account());
        return owner >= 0
                && connectivity.online().get(owner)
                && last.witnesses().stream()
                                .mapToInt(nodes::node)
                                .filter(witness -> witness >= 0 && connectivity.canTalk(owner, witness))
                                .count()
                        < MoneyLock.CABAL - 1;
    }

    private double differing(int ledgersMax) {
        List<Settled> ledgers = connectivity.online().stream()
                .limit(ledgersMax)
                .mapToObj(node -> nodes.ledger(node).counted())
                .toList();
        if (ledgers.size() < 2) {
            return Double.NaN;
        }
        List<PeerId> accounts = truth.active().stream().mapToObj(nodes::peer).toList();
        long[] first = accounts.stream().mapToLong(ledgers.get(0)::freeMicros).toArray();
        BitSet differing = new BitSet();
        // Ledger by ledger, so that each is in the CPU's cache while it is read.
        for (Settled ledger : ledgers) {
            for (int i = 0; i < first.length; i++) {
                if (ledger.freeMicros(accounts.get(i)) != first[i]) {
                    differing.set(i);
                }
            }
        }
        return differing.cardinality();
    }

    public SessionCheck boundedLosses() {
        return losses;
    }

    public SessionCheck booksConverge() {
        return convergence;
    }

    public List<Observation> observations() {
        Sales.Totals old = sales.earnedBy(kernel.now() - ACCEPTED_AFTER_NANOS);
        List<Observation> seen = new ArrayList<>(losses.observations());
        seen.add(new Observation(
                "books.accepted",
                "earnings older than a day that other ledgers confirm, offline ones included",
                "%",
                100 * old.accepted() / old.acceptable()));
        seen.add(new Observation(
                "books.confirmed",
                "honest earnings confirmed by every running node",
                "%",
                100
                        * (sales.toHonestConsumers().confirmedCredits()
                                / sales.toHonestConsumers().earnedCredits())));
        seen.add(new Observation(
                "books.differing", "accounts on which running nodes differ at the end", "", differing(nodes.count())));
        seen.addAll(convergence.observations());
        seen.add(new Observation(
                "books.attacker_gain", "VM time that attackers got without paying", "cr", sales.unpaidByAttackers()));
        seen.add(new Observation(
                "locks.blocked",
                "time in which absent witnesses blocked consumers, in total",
                "h",
                (double) blockedPeriods * Connectivity.PERIOD_NANOS / VirtualTime.HOUR));
        return seen;
    }

    public List<Panel> panels() {
        return charts.panels(!IntStream.range(0, nodes.count()).allMatch(nodes::isHonest));
    }

    /** The first double spends, to the minute, for charts over time. */
    public List<Highlights.Stretch> marks() {
        return truth.doubleSpends().stream()
                .map(twice -> TimeUnit.NANOSECONDS.toMinutes(twice.secondNanos()))
                .distinct()
                .limit(MARKS_MAX)
                .map(minute -> new Highlights.Stretch("double spend", 60.0 * minute, 60.0 * minute))
                .toList();
    }

    /** What the properties have left out, if it matters. To be called after they have ended. */
    public List<Notice> notices() {
        List<Notice> notices = new ArrayList<>();
        if (losses.notGuaranteedMicros() > 0) {
            notices.add(Notice.warning(
                    WarningId.NOT_GUARANTEED,
                    "books.not_guaranteed",
                    String.format(
                            Locale.ROOT,
                            "not guaranteed: money was spent twice in a partition of over half an hour; some ledgers refuse %.2f cr of earnings, and they differ on %.0f accounts",
                            losses.notGuaranteedMicros() / 1e6,
                            differing(nodes.count()))));
        }
        if (losses.hasUnjudged()) {
            notices.add(Notice.warning(
                    WarningId.NOT_GUARANTEED, losses.id(), "bounded-losses has no verdict: " + losses.idle()));
        }
        return notices;
    }

    /** Such as "the clock of node_0 is 90 s fast". */
    public static String clockError(Network network, int node) {
        long nanos = network.clockNanos(node) - network.kernel().now();
        return "the clock of " + network.population().id(node) + " is " + Math.round(Math.abs(nanos) / 1e9) + " s "
                + (nanos > 0 ? "fast" : "slow");
    }

    /** The parts of {@code books.attacker_gain}. */
    public List<String> losses() {
        return sales.unpaidTime().sentences();
    }
}
