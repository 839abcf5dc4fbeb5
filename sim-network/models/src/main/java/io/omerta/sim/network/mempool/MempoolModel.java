package io.omerta.sim.network.mempool;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.workload.Initiators;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Chart;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.Tally;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationModel;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Every node hears of every transaction, by flooding; who finds a block takes those that pay most of what it has heard of. A
 * fee is given by its rank, uniform in [0, 1): only the order counts.
 */
final class MempoolModel implements ReplicationModel, NodeLifecycle {
    private static final int CLASSES = 10;

    private final MempoolSpec spec;
    private final Network network;
    private final Overlay overlay;
    private final RandomStream arrivals;
    private final RandomStream fees;
    private final RandomStream blocks;
    private final Initiators initiators;
    private final int announce;
    private final Tally[] waits = new Tally[CLASSES];
    private final TreeSet<Transaction> waiting = new TreeSet<>(
            Comparator.comparingDouble(Transaction::fee).reversed().thenComparingLong(Transaction::number));
    private long arrived;
    private long mined;

    private record Transaction(long number, double fee, long atNanos, BitSet knownTo) {
        int feeClass() {
            return (int) (fee * CLASSES);
        }
    }

    MempoolModel(MempoolSpec spec, Network network, Overlay overlay, RandomStreams streams) {
        this.spec = spec;
        this.network = network;
        network.promiseNoOwnFaults();
        this.overlay = overlay;
        this.arrivals = streams.stream("mempool.arrival");
        this.fees = streams.stream("mempool.fee");
        this.blocks = streams.stream("mempool.block");
        this.initiators = new Initiators(network, streams.stream("mempool.substitute"));
        this.announce = network.messageKind("transaction", this::heard);
        network.addLifecycle(this);
        clear();
    }

    private void clear() {
        for (int i = 0; i < CLASSES; i++) {
            waits[i] = new Tally();
        }
        mined = 0;
    }

    @Override
    public void start() {
        next(arrivals, spec.intervalNanos() / (spec.load() * spec.capacity()), "transaction", this::arrive);
        next(blocks, spec.intervalNanos(), "block", this::mine);
    }

    private void next(RandomStream stream, double meanNanos, String label, Runnable action) {
        long now = network.kernel().now();
        long gap = (long) (stream.nextExponential() * meanNanos);
        if (gap > EventKernel.MAX_TIME_NANOS - now) {
            return;
        }
        network.kernel().scheduleControl(now + gap, label, () -> {
            next(stream, meanNanos, label, action);
            action.run();
        });
    }

    private void arrive() {
        int node = initiators.of(arrivals.nextInt(network.nodes()));
        Transaction transaction =
                new Transaction(arrived++, fees.nextDouble(), network.kernel().now(), new BitSet());
        if (node != Initiators.NOBODY) {
            transaction.knownTo().set(node);
            waiting.add(transaction);
            tell(node, transaction, -1);
        }
    }

    private void tell(int node, Transaction transaction, int except) {
        for (int i = 0; i < overlay.degree(node); i++) {
            int peer = overlay.neighbour(node, i);
            if (peer != except && !transaction.knownTo().get(peer)) {
                network.send(node, peer, announce, spec.transactionBytes(), transaction.number(), transaction);
            }
        }
    }

    private void heard(int to, int from, long number, int size, @Nullable Object body) {
        if (body instanceof Transaction transaction && !transaction.knownTo().get(to)) {
            transaction.knownTo().set(to);
            if (!overlay.isComplete()) { // else the first has told everybody
                tell(to, transaction, from);
            }
        }
    }

    private void mine() {
        int miner = blocks.nextInt(network.nodes());
        if (!network.isAwake(miner)) {
            return;
        }
        List<Transaction> taken = waiting.stream()
                .filter(transaction -> transaction.knownTo().get(miner))
                .limit(spec.capacity())
                .toList();
        for (Transaction transaction : taken) {
            waiting.remove(transaction);
            mined++;
            waits[transaction.feeClass()].add(
                    (double) (network.kernel().now() - transaction.atNanos()) / spec.intervalNanos());
        }
    }

    @Override
    public void onCrash(int node, boolean durableStateLost) {
        if (durableStateLost) {
            waiting.forEach(transaction -> transaction.knownTo().clear(node));
        }
    }

    @Override
    public void warmUpEnded() {
        clear();
    }

    @Override
    public boolean finished() {
        return false;
    }

    /** Mean of the formula over a class of fees. */
    private double theory(int feeClass) {
        double sum = 0;
        int steps = 50;
        for (int i = 0; i < steps; i++) {
            double above = 1 - (feeClass + (i + 0.5) / steps) / CLASSES;
            double load = spec.load() * above;
            sum += load < 1 ? BatchDelay.of(load, spec.capacity()) : Double.NaN;
        }
        return sum / steps;
    }

    @Override
    public List<Observation> observations() {
        return List.of(
                Observation.count("mempool.mined", "transactions in blocks", mined),
                Observation.count("mempool.waiting", "transactions pending at the end", waiting.size()),
                meanWait("mempool.wait_highest", "that pays most", CLASSES - 1),
                new Observation(
                        "mempool.wait_highest_theory",
                        "mean wait at the highest fees by Huberman et al. (2021)",
                        "blocks",
                        theory(CLASSES - 1)),
                meanWait("mempool.wait_median", "above the median fee", 5),
                new Observation(
                        "mempool.wait_median_theory",
                        "mean wait above the median fee by Huberman et al. (2021)",
                        "blocks",
                        theory(5)));
    }

    private Observation meanWait(String name, String which, int feeClass) {
        Tally served = waits[feeClass];
        long left = waiting.stream()
                .filter(transaction -> transaction.feeClass() == feeClass)
                .count();
        return new Observation(name, "mean wait of the decile " + which, "blocks", served.mean())
                .ofFinished(served.count(), served.count() + left);
    }

    @Override
    public List<Panel> panels() {
        double[] rank = new double[CLASSES];
        double[] measured = new double[CLASSES];
        double[] expected = new double[CLASSES];
        for (int i = 0; i < CLASSES; i++) {
            rank[i] = (i + 0.5) / CLASSES;
            measured[i] = waits[i].mean();
            expected[i] = theory(i);
        }
        return List.of(new CurvePanel(
                "mempool-wait",
                "Wait by fee",
                "Mean time until a transaction is in a block, by the share of transactions that pay less.",
                Chart.Axis.linear("rank of the fee", ""),
                Chart.Axis.logarithmic("wait", "blocks"),
                rank,
                List.of(
                        new CurvePanel.Curve("measured", measured, false),
                        new CurvePanel.Curve("Huberman et al. (2021)", expected, true)),
                0,
                Double.POSITIVE_INFINITY,
                false));
    }
}
