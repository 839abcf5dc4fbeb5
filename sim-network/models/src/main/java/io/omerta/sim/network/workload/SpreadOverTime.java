package io.omerta.sim.network.workload;

import io.omerta.sim.record.Chart;
import io.omerta.sim.study.LevelPanel;
import io.omerta.sim.study.LevelTimeline;
import io.omerta.sim.study.Panel;
import java.util.Arrays;

/** How far news and blocks had spread at each moment of a run, so that it is seen what a fault did to them. */
final class SpreadOverTime {
    private SpreadOverTime() {}

    /** How many of the nodes that should know a rumour do, over all rumours that have begun. */
    static Panel of(Rumours rumours, int nodes, long endNanos) {
        int total = 0;
        for (int rumour = 0; rumour < rumours.started(); rumour++) {
            total += rumours.reached(rumour);
        }
        long[] heard = new long[total];
        int n = 0;
        for (int rumour = 0; rumour < rumours.started(); rumour++) {
            for (int i = 1; i <= rumours.reached(rumour); i++) {
                heard[n++] = rumours.startedNanos(rumour) + rumours.arrivalNanos(rumour, i);
            }
        }
        Arrays.sort(heard);
        LevelTimeline level = new LevelTimeline(0);
        int begun = 0;
        for (int i = 0; i < total; i++) {
            while (begun < rumours.started() && rumours.startedNanos(begun) <= heard[i]) {
                begun++;
            }
            if (i + 1 == total || heard[i + 1] > heard[i]) {
                level.set(heard[i], (i + 1.0) / nodes / begun);
            }
        }
        return level.panel(
                new LevelPanel.Subject(
                        "coverage-over-time",
                        "Coverage over time",
                        "Of all nodes and all rumours that had begun, how many had received them; mean over the replications that had not ended.",
                        Chart.Axis.linear("heard", ""),
                        0,
                        1),
                endNanos);
    }

    /** How many nodes have the newest block. */
    static Panel of(BlockLedger ledger, int nodes, long endNanos) {
        LevelTimeline level = new LevelTimeline(1);
        for (int block = 1; block < ledger.count(); block++) {
            long next = block + 1 < ledger.count() ? ledger.createdNanos(block + 1) : Long.MAX_VALUE;
            for (int n = 1; n <= ledger.reached(block); n++) {
                long at = ledger.createdNanos(block) + ledger.arrivalNanos(block, n);
                if (at >= next) {
                    break;
                }
                level.set(at, (double) n / nodes);
            }
        }
        return level.panel(
                new LevelPanel.Subject(
                        "coverage-over-time",
                        "Coverage over time",
                        "Nodes that had the newest block; mean over each interval and over the replications that had not ended.",
                        Chart.Axis.linear("nodes with it", ""),
                        0,
                        1),
                endNanos);
    }

    /** How many blocks compete for the end of the longest chain. */
    static Panel forks(BlockLedger ledger, long endNanos) {
        LevelTimeline level = new LevelTimeline(1);
        int height = 0;
        int rivals = 1;
        for (int block = 1; block < ledger.count(); block++) {
            if (ledger.height(block) > height) {
                height = ledger.height(block);
                rivals = 1;
            } else if (ledger.height(block) == height) {
                rivals++;
            }
            level.set(ledger.createdNanos(block), rivals);
        }
        return level.panel(
                new LevelPanel.Subject(
                        "forks",
                        "Forks over time",
                        "Longest chains at one time: more than one is a fork; mean over the replications that had not ended.",
                        Chart.Axis.linear("longest chains", ""),
                        1,
                        Double.POSITIVE_INFINITY),
                endNanos);
    }
}
