package io.omerta.sim.network.fault;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntConsumer;
import org.apiguardian.api.API;

/**
 * What is wrong right now, and what it does to a message. Most nodes are well most of the time, so the one question
 * asked for every message is {@link #clear}.
 */
@API(status = API.Status.STABLE)
public final class Conditions {
    /** Number of conditions that touch a node. */
    private final int[] troubles;

    /** Their sum: while it is 0, no message has to look its nodes up. */
    private long troublesOfAll;

    private final ByNode<ActivePartition> partitions;
    private final ByNode<Spell> spells;
    private final List<IntConsumer> watchers = new ArrayList<>(0);
    private final Triggers triggers = new Triggers();
    private long spellsBegun;
    private boolean expectsFaults;
    private boolean expectsThrottles;

    public Conditions(int nodes) {
        troubles = new int[nodes];
        partitions = new ByNode<>(nodes);
        spells = new ByNode<>(nodes);
    }

    /**
     * A fault while it lasts: the nodes it touches, and what it remembers of each.
     *
     * @param number how many began before it
     */
    private record Spell(long number, NodeFault fault, BitSet nodes, BitSet memory) {
        /** By identity: two faults of equal value may be active at once. */
        @SuppressWarnings("ReferenceEquality")
        boolean wasBegunWith(BitSet other) {
            return nodes == other;
        }

        void strike(int node, RandomStream stream, Fate fate) {
            fault.strike(node, memory, stream, fate);
        }
    }

    /** What the conditions do to one message. */
    public static final class Fate {
        int from;
        int to;
        boolean partitioned;
        boolean lost;
        boolean corrupted;
        boolean duplicated;
        long extraDelayNanos;
        long copyExtraDelayNanos;

        /** The message never arrives. */
        public void lose() {
            lost = true;
        }

        /** It arrives damaged, and is discarded there. */
        public void corrupt() {
            corrupted = true;
        }

        /** It arrives twice. */
        public void duplicate() {
            duplicated = true;
        }

        /** It takes longer, and so does its copy if there is one. */
        public void delay(long nanos) {
            delay(nanos, nanos);
        }

        void delay(long nanos, long copyNanos) {
            extraDelayNanos = plus(extraDelayNanos, nanos);
            copyExtraDelayNanos = plus(copyExtraDelayNanos, copyNanos);
        }

        /** A partition stands in its way. */
        public boolean partitioned() {
            return partitioned;
        }

        public boolean lost() {
            return lost;
        }

        public boolean corrupted() {
            return corrupted;
        }

        public boolean duplicated() {
            return duplicated;
        }

        /** Delay on the way on top of the usual, from reordering. */
        public long extraDelayNanos() {
            return extraDelayNanos;
        }

        /** The same for the copy. */
        public long copyExtraDelayNanos() {
            return copyExtraDelayNanos;
        }
    }

    /** Whether nothing at all is wrong with either node. */
    public boolean clear(int from, int to) {
        return troublesOfAll == 0 || (troubles[from] | troubles[to]) == 0;
    }

    /**
     * The nodes from this one on are ready-made clients. Their connections repeat nothing, so only a fault that names a type of message
     * duplicates what they send.
     */
    @API(status = API.Status.INTERNAL)
    public void setFirstClient(int node) {
        triggers.firstClient = node;
    }

    /** What counts messages and steps for the faults that strike chosen ones. */
    @API(status = API.Status.INTERNAL)
    public Triggers triggers() {
        return triggers;
    }

    void expect(Fault fault) {
        expectsFaults = true;
        expectsThrottles |= fault instanceof NodeFault atNodes && atNodes.rateFactor() != 1;
    }

    /** Whether any fault has been scheduled. Links do less bookkeeping without. */
    @API(status = API.Status.INTERNAL)
    public boolean expectsFaults() {
        return expectsFaults;
    }

    /** Whether a fault has been scheduled that changes the rate of links. */
    @API(status = API.Status.INTERNAL)
    public boolean expectsThrottles() {
        return expectsThrottles;
    }

    /** Marks a node as touched by one more condition, so that {@link #clear} no longer holds for it. */
    public void trouble(int node) {
        troubles[node]++;
        troublesOfAll++;
        watchers.forEach(watcher -> watcher.accept(node));
    }

    /** One condition of the node is over. */
    public void relieve(int node) {
        troubles[node]--;
        troublesOfAll--;
        watchers.forEach(watcher -> watcher.accept(node));
    }

    /** Tells a watcher of each node at which a condition begins or ends. The change may not be complete yet, so it must only take notes. */
    @API(status = API.Status.INTERNAL)
    public void watch(IntConsumer watcher) {
        watchers.add(watcher);
    }

    /** Decides the fate of one message, with draws from the stream of its sender. */
    public void decide(int from, int to, RandomStream stream, Fate fate) {
        fate.from = from;
        fate.to = to;
        fate.partitioned = blocked(from, to);
        fate.lost = false;
        fate.corrupted = false;
        fate.duplicated = false;
        fate.extraDelayNanos = 0;
        fate.copyExtraDelayNanos = 0;
        // In the order in which they began, and one that touches both ends at the sender alone.
        List<Spell> ofRecipient = spells.of(to);
        int next = 0;
        for (Spell spell : spells.of(from)) {
            for (; next < ofRecipient.size() && ofRecipient.get(next).number <= spell.number; next++) {
                if (ofRecipient.get(next).number < spell.number) {
                    ofRecipient.get(next).strike(to, stream, fate);
                }
            }
            spell.strike(from, stream, fate);
        }
        for (; next < ofRecipient.size(); next++) {
            ofRecipient.get(next).strike(to, stream, fate);
        }
        fate.duplicated &= from < triggers.firstClient;
    }

    /** Whether a partition stands between two nodes, in this direction. */
    public boolean blocked(int from, int to) {
        for (ActivePartition partition : partitions.of(from)) {
            if (partition.blocks(from, to)) {
                return true;
            }
        }
        return false;
    }

    /** Whether every message from one node to the other is stopped, lost or damaged. */
    public boolean stopsAll(int from, int to) {
        return stopsAllAt(from, from, to) || stopsAllAt(to, from, to) || blocked(from, to);
    }

    private boolean stopsAllAt(int node, int from, int to) {
        return spells.of(node).stream().anyMatch(spell -> spell.fault.stopsAll(from, to));
    }

    /** Time that a node takes before each send, nanoseconds. */
    public long processingDelayNanos(int node) {
        long delay = 0;
        for (Spell spell : spells.of(node)) {
            delay = plus(delay, spell.fault.processingDelayNanos());
        }
        return delay;
    }

    /** Stops just beyond the kernel's last time, which the kernel refuses. A sum that wrapped round could seem short. */
    private static long plus(long sumNanos, long nanos) {
        return sumNanos + Math.min(nanos, EventKernel.MAX_TIME_NANOS + 1 - sumNanos);
    }

    /** Fraction of their rate at which a node's links run; exactly 1 if nothing slows them. */
    public double rateFactor(int node) {
        double factor = 1;
        for (Spell spell : spells.of(node)) {
            factor *= spell.fault.rateFactor();
        }
        return factor;
    }

    /** What a node's clock shows when it is {@code now}, nanoseconds; negative if it was set back to before the start. */
    public long clockNanos(int node, long now) {
        double error = 0;
        for (Spell spell : spells.of(node)) {
            error += spell.fault.clockErrorNanos(now);
        }
        return now + Math.round(error);
    }

    /** The faults that last at a node, in the order in which they began. */
    public List<NodeFault> faultsAt(int node) {
        return spells.of(node).stream().map(Spell::fault).toList();
    }

    /** What a node's clock gains in each unit of time: 0 for a good one. */
    public double clockDrift(int node) {
        double drift = 0;
        for (Spell spell : spells.of(node)) {
            drift += spell.fault.clockDrift();
        }
        return drift;
    }

    void begin(ActivePartition partition) {
        partitions.begin(partition, partition.nodes());
        partition.nodes().forEach(this::trouble);
    }

    void end(ActivePartition partition) {
        partitions.end(partition, partition.nodes());
        partition.nodes().forEach(this::relieve);
    }

    void begin(NodeFault fault, BitSet nodes) {
        spells.begin(new Spell(spellsBegun++, fault, nodes, new BitSet()), nodes.stream());
        nodes.stream().forEach(this::trouble);
    }

    /** Ends the fault that was begun with the very same set of nodes. */
    void end(BitSet nodes) {
        if (nodes.isEmpty()) {
            return;
        }
        Spell ended = spells.of(nodes.nextSetBit(0)).stream()
                .filter(spell -> spell.wasBegunWith(nodes))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("a fault ends that never began"));
        spells.end(ended, nodes.stream());
        nodes.stream().forEach(this::relieve);
    }
}
