package io.omerta.sim.network.session;

import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.MachineFactory;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Runs the nodes that are not always online as {@link Laptop}s.
 *
 * @param lids is told whether such a node is on, at least whenever that changes
 */
record ScheduledNodes(
        MachineFactory peers, Membership members, LongSupplier virtualNanos, BiConsumer<Integer, Boolean> lids)
        implements MachineFactory {
    @Override
    public Machine create(int node) {
        OnlineHours hours = members.hours(node);
        return hours.equals(OnlineHours.ALWAYS)
                ? peers.create(node)
                : new Laptop(peers.create(node), hours, virtualNanos, isOn -> lids.accept(node, isOn));
    }

    @Override
    public List<byte[]> compacted(int node, long nowNanos, List<byte[]> journal) {
        return peers.compacted(node, nowNanos, journal);
    }
}
