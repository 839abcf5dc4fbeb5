package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Records;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** What honest peers wanted to buy, what they could pay for, and where their money is, day by day. */
final class HonestTrade {
    private static final double MICROS = 1e6;
    private static final long DAY = AwakeTimes.DAY;

    /** Rows of the table of wishes, which would otherwise fill the heap of a long run. */
    private static final int WISHES_MAX = 1_000_000;

    private final PaymentsSpec spec;
    private final Society society;
    private final List<double[]> wishes = new ArrayList<>();

    /** Locks whose deposits are not free yet, and that the first peer has not confirmed. */
    private final List<MoneyLock> unconfirmed = new ArrayList<>();

    /** How many deposits of confirmed locks become free on each day. */
    private final TreeMap<Long, Long> deposits = new TreeMap<>();

    private final double[] wanted;
    private final double[] noMoney;
    private final double[] sold;
    private final double[] poorest;
    private final double[] median;
    private final double[] richest;
    private final double[] deposited;
    private double[][] balances = new double[0][];
    private int days;
    private long wished;

    HonestTrade(PaymentsSpec spec, Society society) {
        this.spec = spec;
        this.society = society;
        this.wanted = new double[spec.days()];
        this.noMoney = new double[spec.days()];
        this.sold = new double[spec.days()];
        this.poorest = new double[spec.days()];
        this.median = new double[spec.days()];
        this.richest = new double[spec.days()];
        this.deposited = new double[spec.days()];
    }

    /** A peer wanted a VM and made no lock. */
    void unmet(long seconds, int consumer, boolean lacksMoney) {
        wish(seconds, consumer, Double.NaN);
        noMoney[(int) (seconds / DAY)] += lacksMoney ? 1 : 0;
    }

    void locked(long seconds, int consumer, int provider, MoneyLock lock) {
        wish(seconds, consumer, provider);
        unconfirmed.add(lock);
    }

    private void wish(long seconds, int consumer, double provider) {
        if (++wished <= WISHES_MAX) {
            wishes.add(new double[] {(double) seconds, consumer, provider});
        }
        wanted[(int) (seconds / DAY)]++;
    }

    /** Samples a day at its last second. */
    void sample(long end) {
        if (days < spec.days()) {
            double[] free = society.peers().stream()
                    .mapToDouble(peer -> freeMicros(peer, end) / MICROS)
                    .sorted()
                    .toArray();
            poorest[days] = free[0];
            median[days] = (free[(free.length - 1) / 2] + free[free.length / 2]) / 2;
            richest[days] = free[free.length - 1];
            deposited[days++] = heldDeposits(end) * spec.stampMicros() / MICROS / free.length;
        }
    }

    /** In the ledger of the first peer. A lock is forgotten only after everybody has confirmed it. */
    private long heldDeposits(long seconds) {
        long clock = Society.EPOCH_SECONDS + seconds;
        PaymentPeer first = society.peers().get(0);
        unconfirmed.removeIf(lock -> {
            boolean isConfirmed = !society.isTrade(lock)
                    || society.ledgers().isFinal(first, lock)
                    || society.ledgers().ofLock(first, lock, seconds).own().counts(lock.id());
            if (isConfirmed) {
                deposits.merge(lock.stampDay(), 1L, Long::sum);
            }
            return isConfirmed || !lock.holdsStamp(clock);
        });
        deposits.headMap(clock / DAY, true).clear();
        return deposits.values().stream().mapToLong(Long::longValue).sum();
    }

    private long freeMicros(PaymentPeer peer, long seconds) {
        return society.ledgers().freeMicros(peer, seconds);
    }

    /** A lock of an honest consumer was served. */
    void sold(MoneyLock lock) {
        sold[(int) Math.min(spec.days() - 1L, (lock.startSeconds() - Society.EPOCH_SECONDS) / DAY)]++;
    }

    void end(long seconds) {
        balances = society.peers().stream()
                .map(peer -> new double[] {peer.number(), (double) freeMicros(peer, seconds)})
                .toArray(double[][]::new);
    }

    List<Observation> observations() {
        double unaffordable = Arrays.stream(noMoney).sum();
        double inDeposits = Arrays.stream(deposited, 0, days).average().orElse(Double.NaN) * MICROS;
        List<Observation> seen = new ArrayList<>(List.of(
                Observation.count("payments.wanted", "VMs that honest peers wanted to rent", (double) wished),
                Observation.count("payments.no_money", "of those, VMs for which they had no money", unaffordable)));
        if (spec.purchases().perDay() > 0) {
            seen.add(
                    Observation.count("payments.expired", "locks that expired and were audited during the run", (double)
                            society.forgottenLocks()));
        }
        if (spec.purchases().perDay() > 0 && spec.peers().balanceMicros() > 0) {
            seen.add(new Observation(
                    "payments.no_money_share",
                    "demand for which there was no money",
                    "%",
                    100 * unaffordable / (double) wished));
            seen.add(new Observation(
                    "payments.in_stamps",
                    "honest peers' money held in deposits, mean over days",
                    "%",
                    100 * inDeposits / spec.peers().balanceMicros()));
        }
        return seen;
    }

    List<Panel> panels() {
        if (wishes.isEmpty() || balances.length == 0) {
            return List.of();
        }
        return List.of(
                panel(
                        "payments-sales",
                        "Demand and sales by day",
                        "VMs that honest peers wanted, rented, and could not pay for.",
                        Chart.Axis.linear("VMs a day", ""),
                        List.of(curve("wanted", wanted), curve("sold", sold), curve("no money", noMoney))),
                panel(
                        "payments-balances",
                        "Balances by day",
                        "Free money of honest peers in their own ledgers, and the deposits of the average peer.",
                        Chart.Axis.linear("money", "cr"),
                        List.of(
                                curve("richest", richest),
                                curve("median", median),
                                curve("poorest", poorest),
                                curve("deposits", deposited))));
    }

    private static CurvePanel.Curve curve(String name, double[] values) {
        return new CurvePanel.Curve(name, values, false);
    }

    private Panel panel(String id, String title, String caption, Chart.Axis y, List<CurvePanel.Curve> curves) {
        double[] at = IntStream.rangeClosed(1, spec.days()).asDoubleStream().toArray();
        return new CurvePanel(
                id, title, caption, Chart.Axis.linear("time", "d"), y, at, curves, 0, Double.POSITIVE_INFINITY, false);
    }

    List<Notice> notices() {
        return wished <= WISHES_MAX
                ? List.of()
                : List.of(Notice.warning(
                        WarningId.TABLE_TRUNCATED,
                        "wishes",
                        "the table \"wishes\" has only the first " + WISHES_MAX
                                + " rows; metrics and charts cover the whole run"));
    }

    List<Records> records() {
        return wishes.isEmpty()
                ? List.of()
                : List.of(
                        new Records(
                                "wishes", List.of("time_s", "consumer", "provider"), wishes.toArray(double[][]::new)),
                        new Records("balances", List.of("peer", "free_ucr"), balances));
    }
}
