package io.omerta.sim.network.workload;

import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.Tally;
import io.omerta.sim.study.ArrivalPanel;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Records;
import java.util.BitSet;
import java.util.List;

/**
 * How blocks spread. The time to a fraction of the network is measured from the creation of a block to the moment when
 * that fraction of all nodes, rounded up, had it; a block that never gets so far is unfinished there, and lowers the
 * coverage.
 */
final class BlockStatistics {
    private final BlockLedger ledger;
    private final int nodes;

    BlockStatistics(BlockLedger ledger, int nodes) {
        this.ledger = ledger;
        this.nodes = nodes;
    }

    List<Observation> observations() {
        Tally coverage = new Tally();
        for (int block = 1; block < ledger.count(); block++) {
            coverage.add((double) ledger.reached(block) / nodes);
        }
        int found = ledger.count() - 1;
        double stale = found == 0 ? Double.NaN : 1 - (double) ledger.mainChain().cardinality() / found;
        return List.of(
                timeTo("propagation.t50", "half", 0.5),
                timeTo("propagation.t90", "90 %", 0.9),
                timeTo("propagation.t99", "99 %", 0.99),
                Observation.share("propagation.coverage", "nodes reached by a block", coverage.mean()),
                Observation.count("chain.blocks", "blocks found", found),
                Observation.share("chain.stale_rate", "blocks that left the longest chain", stale));
    }

    private Observation timeTo(String name, String share, double fraction) {
        int target = (int) Math.ceil(fraction * nodes);
        Tally millis = new Tally();
        for (int block = 1; block < ledger.count(); block++) {
            if (ledger.reached(block) >= target) {
                millis.add(ledger.arrivalNanos(block, target) / 1e6);
            }
        }
        return new Observation(name, "time to " + share + " of the nodes", "ms", millis.mean())
                .ofFinished(millis.count(), ledger.count() - 1L);
    }

    /** One row for each block; where a block stands is told by its own number and that of the one before it. */
    List<Records> records() {
        BitSet main = ledger.mainChain();
        double[][] rows = new double[ledger.count() - 1][];
        for (int block = 1; block < ledger.count(); block++) {
            rows[block - 1] = new double[] {
                block,
                ledger.parent(block),
                ledger.height(block),
                ledger.createdNanos(block) / 1e9,
                ledger.reached(block),
                millisTo(block, 0.5),
                millisTo(block, 0.9),
                main.get(block) ? 1 : 0
            };
        }
        return List.of(new Records(
                "blocks",
                List.of("block", "parent", "height", "found_s", "nodes", "t50_ms", "t90_ms", "on_longest_chain"),
                rows));
    }

    private double millisTo(int block, double fraction) {
        int target = (int) Math.ceil(fraction * nodes);
        return ledger.reached(block) < target ? Double.NaN : ledger.arrivalNanos(block, target) / 1e6;
    }

    List<Panel> panels(long endNanos) {
        int total = 0;
        for (int block = 1; block < ledger.count(); block++) {
            total += ledger.reached(block);
        }
        long[] times = new long[total];
        int n = 0;
        for (int block = 1; block < ledger.count(); block++) {
            for (int i = 1; i <= ledger.reached(block); i++) {
                times[n++] = ledger.arrivalNanos(block, i);
            }
        }
        return List.of(
                ArrivalPanel.of(
                        "propagation",
                        "Block propagation",
                        "Fraction of nodes that have a block, by the time since it was found; mean over the blocks"
                                + " of a replication, then over replications, with a pointwise confidence band if there are several."
                                + " Metrics of the"
                                + " time to a share of the nodes exclude blocks that never reached it.",
                        "nodes with the block",
                        "all blocks",
                        times,
                        (long) nodes * (ledger.count() - 1)),
                SpreadOverTime.of(ledger, nodes, endNanos),
                SpreadOverTime.forks(ledger, endNanos));
    }
}
