package io.omerta.sim.network.session.ledger;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.money.LedgerSetup;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.session.check.Findings;
import io.omerta.sim.network.session.check.Interest;
import io.omerta.sim.network.session.check.SessionBook;
import io.omerta.sim.network.session.check.SessionCheck;
import io.omerta.sim.network.session.check.SessionStep;
import io.omerta.sim.network.session.ledger.Sales.Sale;
import io.omerta.sim.stats.Observation;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * An honest provider loses nothing to honest consumers or on a confirmed lock. To others it loses at most their trust limits and its
 * allowance. {@link Connectivity} decides whose ledgers must know of a payment.
 */
final class BoundedLosses implements SessionCheck {
    /** From the last statement on a lock until it is confirmed: an hour, and the time that gossip may take. */
    private static final long CONFIRMED_NANOS = TimeUnit.MINUTES.toNanos(95);

    /**
     * The latest judgement of a sale.
     *
     * @param violation why the loss is one, or "" if there is no loss or the guarantees allow it
     */
    private record Judgement(long atNanos, long missingMicros, String violation) {}

    private final AuditedNodes nodes;
    private final Connectivity connectivity;
    private final TrueLedger truth;
    private final Sales sales;
    private final Map<Sale, Judgement> judged = new LinkedHashMap<>();
    private final Set<Sale> paidInFull = new LinkedHashSet<>();
    private final Findings findings = new Findings();
    private long updatedNanos;
    private long notGuaranteedMicros;

    /** Payments between honest members that are overdue at the end, and that an unstable network kept from being judged. */
    private long unjudged;

    BoundedLosses(AuditedNodes nodes, Connectivity connectivity, TrueLedger truth, Sales sales) {
        this.nodes = nodes;
        this.connectivity = connectivity;
        this.truth = truth;
        this.sales = sales;
    }

    @Override
    public String id() {
        return "bounded-losses";
    }

    @Override
    public String statement() {
        return "no honest provider loses more than its trust limits for faulty nodes, plus its allowance";
    }

    @Override
    public Findings findings() {
        return findings;
    }

    /** Only once a payment is due to be confirmed. Early payments alone do not make it hold. */
    @Override
    public boolean applies() {
        if (unjudged > 0 && hasJudged()) {
            return findings.violations() > 0;
        }
        return sales.foldedCount() > 0
                || sales.all().anyMatch(sale -> updatedNanos >= sale.lastStepNanos + CONFIRMED_NANOS);
    }

    @Override
    public String idle() {
        if (unjudged > 0) {
            return (hasJudged()
                            ? unjudged + (unjudged == 1 ? " unconfirmed payment was" : " unconfirmed payments were")
                                    + " not judged"
                            : "no payment was judged")
                    + ": "
                    + (connectivity.instability().isEmpty()
                            ? "the network was not stable before the lock expired; see books.confirmed"
                            : connectivity.instability());
        }
        return hasJudged()
                ? ""
                : "no payment was judged: that takes 95 min after its session, or three stable hours after an outage; increase \"duration\"";
    }

    /** Whether early payments were judged, but unconfirmed later ones could not be. */
    boolean hasUnjudged() {
        return unjudged > 0 && hasJudged() && findings.violations() == 0;
    }

    private boolean hasJudged() {
        return !judged.isEmpty() || sales.foldedCount() > 0;
    }

    @Override
    public String measured() {
        return findings
                + (notGuaranteedMicros == 0
                        ? ""
                        : String.format(Locale.ROOT, "; not guaranteed: %.2f cr", notGuaranteedMicros / 1e6));
    }

    /** What providers lost through double spending in a partition of over half an hour. */
    long notGuaranteedMicros() {
        return notGuaranteedMicros;
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return transaction.equals("01@2") && role.name().equals("Provider") ? Interest.ALL : Interest.NONE;
    }

    @Override
    public void stepped(SessionStep step) {
        if (step.isOf("01@2") && step.key().role().equals("Provider")) {
            sales.stepped(step);
        }
    }

    void update(long nowNanos) {
        updatedNanos = nowNanos;
        sales.foldIf(sale -> paidInFull.contains(sale) && truth.fold(sale.lock.id(), nowNanos))
                .forEach(sale -> {
                    judged.remove(sale);
                    paidInFull.remove(sale);
                });
        boolean isStable = connectivity.stableNanos() >= TrueLedger.SETTLED_NANOS;
        BitSet disputed = isStable ? truth.disputed() : new BitSet();
        for (Sale sale : sales.open()) {
            PeerId consumer = sale.lock.account();
            boolean allMustKnow = isStable && nodes.isHonest(consumer) && !disputed.get(nodes.node(consumer));
            if (paidInFull.contains(sale) && sale.confirmedMicros == sale.earnedMicros) {
                continue;
            }
            if (nowNanos >= sale.lastStepNanos + CONFIRMED_NANOS) {
                judge(sale, sale.earnedMicros, allMustKnow, nowNanos);
            } else if (allMustKnow) {
                // A long session publishes a receipt every hour.
                long due = truth.claimedMicros(sale.lock.id(), nowNanos - CONFIRMED_NANOS, connectivity.online());
                if (due > 0) {
                    judge(sale, due, true, nowNanos);
                }
            }
        }
    }

    private void judge(Sale sale, long dueMicros, boolean allMustKnow, long nowNanos) {
        long since = allMustKnow ? nowNanos : sale.beganNanos;
        List<Integer> informed = connectivity.online().stream()
                .filter(node -> connectivity.isInCoreSince(node, since))
                .boxed()
                .toList();
        Optional<Integer> worst = informed.stream()
                .filter(node -> node != sale.provider)
                .min(Comparator.comparingLong(node -> sales.paidMicros(node, sale)));
        if (worst.isEmpty()) {
            return;
        }
        long missing = Math.max(0, dueMicros - sales.paidMicros(worst.get(), sale));
        if (sale.isExpired && missing > 0) {
            return; // the ledger may have forgotten what it paid
        }
        boolean isHonest = nodes.isHonest(sale.lock.account());
        // A faulty consumer can void its lock, but can take nothing back from one that is confirmed.
        boolean isViolation = missing > 0
                && informed.contains(sale.provider)
                && (isHonest
                        || informed.stream()
                                .allMatch(node -> nodes.ledger(node).counted().counts(sale.lock.id())));
        Judgement before = judged.get(sale);
        if (isViolation || missing == 0 || before == null || before.violation.isEmpty()) {
            judged.put(
                    sale,
                    new Judgement(
                            nowNanos,
                            missing,
                            !isViolation
                                    ? ""
                                    : "node " + sale.provider + " was not paid " + missing + " micro-credits of "
                                            + (isHonest ? "an honest consumer" : "a confirmed lock") + ": "
                                            + reason(worst.get(), sale.lock.id())));
        }
        if (missing == 0 && dueMicros == sale.earnedMicros) {
            paidInFull.add(sale);
        } else {
            paidInFull.remove(sale);
        }
    }

    private String reason(int node, Hash lock) {
        return "for node " + node + " " + V2Checks.whyUnpaid(nodes.ledger(node), lock);
    }

    @Override
    public void ended(SessionBook book) {
        judged.keySet().removeIf(sale -> !nodes.isHonest(sale.provider));
        Map<Integer, Long> lost = new TreeMap<>();
        findings.held(sales.foldedCount());
        sales.foldedPairs()
                .filter(pair -> !nodes.isHonest(pair.consumer()))
                .forEach(pair -> lost.put(pair.provider(), 0L));
        Predicate<PeerId> isExempt = paysWithSplitMoney();
        boolean isStable = connectivity.instability().isEmpty();
        unjudged = sales.all()
                .filter(sale -> isOverdue(sale)
                        && (!isStable || (expiredUnjudged(sale) && !isExempt.test(sale.lock.account()))))
                .count();
        judged.forEach((sale, judgement) -> {
            if (judgement.missingMicros > 0 && isExempt.test(sale.lock.account())) {
                notGuaranteedMicros += judgement.missingMicros;
                return;
            }
            findings.expect(judgement.violation.isEmpty(), judgement.atNanos, judgement::violation);
            if (!nodes.isHonest(sale.lock.account())) {
                lost.merge(sale.provider, judgement.missingMicros, Long::sum);
            }
        });
        lost.forEach((provider, micros) -> {
            LedgerSetup setup = nodes.setup(provider);
            long trusted = setup.introducedMicros().entrySet().stream()
                    .filter(limit -> !nodes.isHonest(limit.getKey()))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
            // A provider that starts at once serves a minute more before it knows that the hour is over.
            long allowance = setup.rateMicros() + setup.rateMicros() / 60;
            findings.expect(
                    micros <= trusted + allowance,
                    book.nowNanos(),
                    () -> "node " + provider + " has lost " + micros + " micro-credits, and trusted faulty nodes for "
                            + trusted);
        });
    }

    /** A provider that has left may have taken its claim with it; that loss is in {@code books.unpaid}. */
    private boolean expiredUnjudged(Sale sale) {
        return sale.isExpired
                && (!judged.containsKey(sale) || connectivity.online().get(sale.provider));
    }

    private boolean isOverdue(Sale sale) {
        return nodes.isHonest(sale.lock.account())
                && updatedNanos >= sale.lastStepNanos + CONFIRMED_NANOS
                && sale.confirmedMicros < sale.earnedMicros
                && !paidInFull.contains(sale);
    }

    /** The consumers that spent money twice in a long partition, and the honest ones that may pass such money on. */
    private Predicate<PeerId> paysWithSplitMoney() {
        List<PeerId> spenders = truth.doubleSpends().stream()
                .filter(twice ->
                        connectivity.wasSplitAt(twice.firstNanos()) || connectivity.wasSplitAt(twice.secondNanos()))
                .map(TrueLedger.DoubleSpend::account)
                .filter(account -> !nodes.isHonest(account))
                .distinct()
                .toList();
        BitSet disputed = spenders.isEmpty() ? new BitSet() : truth.disputed();
        return consumer ->
                spenders.contains(consumer) || (nodes.isHonest(consumer) && disputed.get(nodes.node(consumer)));
    }

    List<Observation> observations() {
        return List.of(
                new Observation(
                        "books.not_guaranteed",
                        "earnings lost to double spending in a long partition",
                        "cr",
                        notGuaranteedMicros / 1e6),
                Observation.count(
                        "books.compared", "sessions whose payment was judged", judged.size() + sales.foldedCount()),
                new Observation(
                        "books.unpaid",
                        "judged earnings that some honest ledger does not confirm",
                        "cr",
                        judged.values().stream()
                                        .mapToLong(Judgement::missingMicros)
                                        .sum()
                                / 1e6));
    }

    @Override
    public void retire(Hash session) {
        sales.retire(session);
    }
}
