package io.omerta.sim.network.fault;

import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.SessionTable.Session;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.text.Span;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/**
 * Nodes that come and go as hosts once did: each follows one of them, by name or in order. A node without a host stays up.
 * Outside their host's sessions they are away; after its last one, for good.
 *
 * @param hosts the sessions of each, in the order of time; from the time of the fault
 * @param matching which node follows which of them
 */
public record RecordedChurn(
        long at,
        long duration,
        NodeSelector nodes,
        List<List<Session>> hosts,
        boolean loseDurableState,
        TraceHosts matching)
        implements ProcessFault {
    public RecordedChurn {
        Bounds.time(at, duration);
        hosts = hosts.stream().map(List::copyOf).toList();
    }

    /** The same for one replication, in which it is known which nodes are at which measured host. */
    public RecordedChurn on(NodePopulation population) {
        return new RecordedChurn(at, duration, nodes, hosts, loseDurableState, matching.on(population));
    }

    /**
     * The host that a node follows, or -1.
     *
     * @param place of the node among those of the fault
     */
    public int hostOf(int node, int place) {
        return matching.isByName() ? matching.byNode().getOrDefault(node, -1) : place % hosts.size();
    }

    /** Reports a trace whose sessions all begin after the fault or the run has ended. */
    public void checkWithin(long runNanos, Span span, Reading reading) {
        long window = at < runNanos ? Math.min(duration, runNanos - at) : duration;
        matching.histories().stream()
                .filter(host -> !host.sessions().isEmpty())
                .min(Comparator.comparingLong(host -> host.sessions().get(0).fromNanos()))
                .filter(host -> host.sessions().get(0).fromNanos() >= window)
                .ifPresent(host -> new DataError(
                                host.line(),
                                "the trace lies outside the run: its first session starts at "
                                        + VirtualTime.format(
                                                host.sessions().get(0).fromNanos()) + ", and the fault lasts "
                                        + VirtualTime.format(window),
                                "set origin: first, check unit, or run for longer")
                        .report(matching.file(), span, reading));
    }

    @Override
    public void run(BitSet where, Schedule schedule, NodeControl control) {
        long began = schedule.now();
        BitSet away = new BitSet();
        int[] members = where.stream().toArray();
        for (int i = 0; i < members.length; i++) {
            int node = members[i];
            int host = hostOf(node, i);
            if (host < 0) {
                continue;
            }
            List<Session> sessions = hosts.get(host);
            if (sessions.isEmpty() || sessions.get(0).fromNanos() > 0) {
                leave(node, away, control);
                comeAfter(sessions, 0, began, node, away, schedule, control);
            } else {
                leaveAfter(sessions, 0, began, node, away, schedule, control);
            }
        }
        schedule.atEnd(() -> away.stream().forEach(control::restart));
    }

    private void leave(int node, BitSet away, NodeControl control) {
        away.set(node);
        control.crash(node, loseDurableState);
    }

    private void comeAfter(
            List<Session> sessions,
            int session,
            long began,
            int node,
            BitSet away,
            Schedule schedule,
            NodeControl control) {
        if (session < sessions.size()) {
            schedule.after(began + sessions.get(session).fromNanos() - schedule.now(), () -> {
                away.clear(node);
                control.restart(node);
                leaveAfter(sessions, session, began, node, away, schedule, control);
            });
        }
    }

    private void leaveAfter(
            List<Session> sessions,
            int session,
            long began,
            int node,
            BitSet away,
            Schedule schedule,
            NodeControl control) {
        schedule.after(began + sessions.get(session).untilNanos() - schedule.now(), () -> {
            leave(node, away, control);
            comeAfter(sessions, session + 1, began, node, away, schedule, control);
        });
    }
}
