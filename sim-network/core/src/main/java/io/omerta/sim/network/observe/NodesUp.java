package io.omerta.sim.network.observe;

import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.record.Chart;
import io.omerta.sim.study.LevelPanel;
import io.omerta.sim.study.LevelTimeline;
import io.omerta.sim.study.Panel;
import java.util.BitSet;

/** How many nodes are up while faults and churn take them down and bring them back. */
final class NodesUp implements NodeLifecycle {
    private final Network network;
    private final LevelTimeline level;
    private final BitSet down = new BitSet();

    NodesUp(Network network) {
        this.network = network;
        this.level = new LevelTimeline(network.nodes());
        network.addLifecycle(this);
    }

    @Override
    public void onCrash(int node, boolean durableStateLost) {
        down.set(node);
        changed();
    }

    @Override
    public void onRestart(int node) {
        down.clear(node);
        changed();
    }

    private void changed() {
        level.set(network.kernel().now(), network.nodes() - down.cardinality());
    }

    Panel panel() {
        return level.panel(
                new LevelPanel.Subject(
                        "nodes-up",
                        "Nodes that are up",
                        "Running nodes over virtual time; mean over the replications that had not ended.",
                        Chart.Axis.linear("nodes", ""),
                        0,
                        network.nodes()),
                network.kernel().now());
    }
}
