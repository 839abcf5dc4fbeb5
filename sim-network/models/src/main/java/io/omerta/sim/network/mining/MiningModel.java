package io.omerta.sim.network.mining;

import io.omerta.sim.network.DropReason;
import io.omerta.sim.network.MessageHandler;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.Traffic;
import io.omerta.sim.network.mining.MiningSpec.Pool;
import io.omerta.sim.network.mining.MiningSpec.Strategy;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.Tally;
import io.omerta.sim.study.CountPanel;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationModel;
import io.omerta.sim.study.Undone;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Every node mines on the longest chain that it knows, and passes on what is longer than that. Finding a block is memoryless, so
 * that a miner need not begin anew when its chain changes. Nodes that hear of a block are taken to know all before it.
 */
final class MiningModel implements ReplicationModel, NodeLifecycle, MessageHandler {
    private static final int DEEPEST_SHOWN = 10;

    private final MiningSpec spec;
    private final Network network;
    private final Overlay overlay;
    private final RandomStream[] finds;
    private final RandomStream[] ties;
    private final BlockTree tree = new BlockTree();
    private final double[] power;
    private final int[] heads;

    /** Height of the last tie that a node has decided. */
    private final int[] tied;

    private final @Nullable SelfishMiner[] selfish;

    /** Not where a miner tells everybody itself. */
    private final boolean relays;

    private final int block;
    private final int timer;
    private final Tally reorganisations = new Tally();
    private final double[] depths = new double[DEEPEST_SHOWN];
    private int best;

    // The highest published blocks of both sides: they tie while these are equal.
    private int selfishHeight;
    private int honestHeight;

    private long foundInTies;
    private long foundOnSelfish;

    MiningModel(MiningSpec spec, Network network, Overlay overlay, RandomStreams streams) {
        int nodes = network.nodes();
        this.spec = spec;
        this.network = network;
        network.promiseNoOwnFaults();
        this.overlay = overlay;
        this.finds = streams.streams("mining.find", nodes);
        this.ties = streams.streams("mining.tie", nodes);
        this.heads = new int[nodes];
        this.tied = new int[nodes];
        this.selfish = new SelfishMiner[nodes];
        this.power = new double[nodes];
        double left = 1 - spec.pools().stream().mapToDouble(Pool::power).sum();
        Arrays.fill(power, left / Math.max(1, nodes - spec.pools().size()));
        for (Pool pool : spec.pools()) {
            int node = network.population().indexOf(pool.node());
            power[node] = pool.power();
            selfish[node] = pool.strategy() == Strategy.SELFISH ? new SelfishMiner(tree) : null;
        }
        this.relays = !overlay.isComplete();
        this.block = network.messageKind("block", this);
        this.timer = network.timerKind("block found", (node, unused) -> found(node), (node, unused) -> mine(node));
        network.addLifecycle(this);
    }

    @Override
    public void start() {
        for (int node = 0; node < network.nodes(); node++) {
            mine(node);
        }
    }

    private void mine(int node) {
        if (power[node] > 0) {
            network.startTimer(
                    node, timer, (long) (finds[node].nextExponential() * spec.intervalNanos() / power[node]), 0);
        }
    }

    private void found(int node) {
        mine(node);
        SelfishMiner hidden = selfish[node];
        if (hidden == null) {
            if (selfishHeight > 0 && selfishHeight == honestHeight && tree.height(heads[node]) == honestHeight) {
                foundInTies++;
                foundOnSelfish += isSelfish(heads[node]) ? 1 : 0;
            }
            heads[node] = tree.add(heads[node], node);
            publish(node, heads[node], -1);
        } else {
            int last = hidden.found(tree.add(hidden.head(), node));
            if (last > 0) {
                publish(node, last, -1);
            }
        }
    }

    /** Tells the neighbours. */
    private void publish(int node, int last, int except) {
        best = tree.height(last) > tree.height(best) ? last : best;
        if (isSelfish(last)) {
            selfishHeight = Math.max(selfishHeight, tree.height(last));
        } else {
            honestHeight = Math.max(honestHeight, tree.height(last));
        }
        if (finished()) {
            network.kernel().stop();
        }
        for (int i = 0; i < overlay.degree(node); i++) {
            int peer = overlay.neighbour(node, i);
            if (peer != except) {
                network.send(node, peer, block, spec.blockBytes(), last, null);
            }
        }
    }

    @Override
    public void onMessage(int to, int from, long payload, int sizeBytes, @Nullable Object body) {
        int heard = (int) payload;
        SelfishMiner hidden = selfish[to];
        if (hidden != null) {
            int last = hidden.heard(heard);
            if (last > 0) {
                publish(to, last, -1);
            }
            return;
        }
        int longer = tree.height(heard) - tree.height(heads[to]);
        boolean tie = longer == 0 && heard != heads[to] && isNewTie(to, heard);
        if (tie) {
            tied[to] = tree.height(heard);
        }
        if (longer > 0 || (tie && ties[to].nextBernoulli(spec.gamma()) == isSelfish(heard))) {
            int depth = tree.abandoned(heads[to], heard);
            if (depth > 0) {
                reorganisations.add(depth);
                depths[Math.min(depth, DEEPEST_SHOWN) - 1]++;
            }
            heads[to] = heard;
        }
        // Both blocks of a tie must reach every node, or the overlay would decide it in place of gamma.
        if (relays && (longer > 0 || tie)) {
            publish(to, heard, from);
        }
    }

    /** Whether gamma decides between a node's block and another of the same height. It decides once for each height. */
    private boolean isNewTie(int node, int heard) {
        return !Double.isNaN(spec.gamma())
                && isSelfish(heard) != isSelfish(heads[node])
                && tied[node] != tree.height(heard);
    }

    private boolean isSelfish(int found) {
        return selfish[tree.miner(found)] != null;
    }

    @Override
    public List<Notice> notices() {
        List<Notice> notices = new ArrayList<>();
        Traffic blocks = network.traffic().get(block);
        if (network.transport() == null && blocks.dropped(DropReason.LOSS) > 0) {
            notices.add(
                    Notice.warning(
                            WarningId.BLOCKS_LOST,
                            "network.transport",
                            "blocks were lost and never sent again, which can raise mining.stale; set network.transport: reliable to retransmit them, or network.loss: off"));
        }
        if (!Double.isNaN(spec.gamma()) && Arrays.stream(selfish).allMatch(Objects::isNull)) {
            notices.add(Notice.unused("workload.gamma", "no pool is selfish"));
        }
        return notices;
    }

    @Override
    public void onRestart(int node) {
        mine(node);
    }

    @Override
    public boolean finished() {
        return tree.height(best) >= spec.blocks();
    }

    @Override
    public String undone() {
        return Undone.of(tree.height(best), spec.blocks(), "blocks");
    }

    @Override
    public List<Observation> observations() {
        int[] earned = new int[network.nodes()];
        for (int at = best; at > 0; at = tree.parent(at)) {
            earned[tree.miner(at)]++;
        }
        double height = tree.height(best);
        double selfishPower = 0;
        double selfishBlocks = 0;
        for (int node = 0; node < earned.length; node++) {
            selfishPower += selfish[node] == null ? 0 : power[node];
            selfishBlocks += selfish[node] == null ? 0 : earned[node];
        }
        double found = tree.size() - 1.0;
        return List.of(
                Observation.share("mining.selfish_power", "power of selfish miners", selfishPower),
                Observation.share(
                        "mining.selfish_revenue",
                        "selfish miners' share of the chain's blocks",
                        height == 0 ? Double.NaN : selfishBlocks / height),
                Observation.share(
                        "mining.selfish_revenue_theory",
                        "share of selfish miners' blocks by Eyal and Sirer (2014), for one selfish pool and the given gamma",
                        SelfishRevenue.of(selfishPower, spec.gamma())),
                Observation.share("mining.stale", "stale blocks", found == 0 ? Double.NaN : 1 - height / found),
                new Observation(
                        "mining.reorganisations",
                        "reorganisations per node and block",
                        "",
                        height == 0 ? Double.NaN : reorganisations.count() / height / network.nodes()),
                new Observation(
                        "mining.reorganisation_depth",
                        "mean depth of a reorganisation",
                        "blocks",
                        reorganisations.mean()),
                new Observation(
                        "mining.reorganisation_deepest",
                        "deepest reorganisation",
                        "blocks",
                        reorganisations.count() == 0 ? 0 : reorganisations.maximum()),
                Observation.share(
                        "mining.gamma",
                        "achieved gamma: honest blocks that extend the selfish side of a tie",
                        (double) foundOnSelfish / foundInTies));
    }

    @Override
    public List<Panel> panels() {
        String[] names = new String[DEEPEST_SHOWN];
        Arrays.setAll(names, i -> i + 1 == DEEPEST_SHOWN ? (i + 1) + " or more" : String.valueOf(i + 1));
        return List.of(new CountPanel(
                "reorganisations",
                "Depth of reorganisations",
                "Blocks that a node reverted when it switched to a longer chain; mean over replications.",
                "blocks reverted",
                Chart.Axis.linear("reorganisations", ""),
                List.of(names),
                "reorganisations",
                depths));
    }
}
