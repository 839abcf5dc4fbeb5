package io.omerta.sim.network.club;

import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeFault;
import io.omerta.sim.network.fault.Triggers;
import io.omerta.sim.network.world.Connections;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * When each node has really run unhindered: it was awake, its clock kept its pace, no other fault acted on it, and nothing that a fault had
 * delayed on its way to or from it was still under way. Only then can the audit hold it to a deadline. Partitions hinder no node; they
 * end connections.
 */
final class Presence implements Triggers.Observer {
    private static final long NEVER = Fault.FOREVER;

    private record Period(long fromNanos, long untilNanos) {}

    private static final class Record {
        final List<Period> past = new ArrayList<>();

        /** When the present period began or will begin. */
        long sinceNanos = NEVER;

        /** Until when delayed messages and flushes may be under way. */
        long delayedNanos;

        /** By how much the faults that act now will outlast their end. */
        long lingerNanos;

        long clockErrorNanos;
    }

    private final Network network;
    private final List<Record> records;
    private int sender;
    private int receiver;

    Presence(Network network, int nodes, List<Fault> faults) {
        this.network = network;
        this.records = IntStream.range(0, nodes).mapToObj(node -> new Record()).toList();
        if (!faults.isEmpty()) {
            network.conditions().triggers().observe(this);
        }
    }

    /** To be called when a fault has begun or ended, and when a node has stopped or started. */
    void review() {
        long now = network.kernel().now();
        for (int node = 0; node < records.size(); node++) {
            Record record = records.get(node);
            List<NodeFault> faults = network.conditions().faultsAt(node);
            long clockErrorNanos = network.clockNanos(node) - now;
            boolean isFree = network.isAwake(node) && faults.stream().allMatch(Presence::onlySetsClock);
            delay(record, record.lingerNanos);
            if (!isFree || clockErrorNanos != record.clockErrorNanos) {
                interrupt(record);
            }
            if (isFree && record.sinceNanos == NEVER) {
                record.sinceNanos = Math.max(now, record.delayedNanos);
            }
            record.clockErrorNanos = clockErrorNanos;
            record.lingerNanos = faults.stream().mapToLong(Fault::lingerNanos).reduce(0, Presence::plus);
        }
    }

    private static boolean onlySetsClock(NodeFault fault) {
        return fault instanceof Fault.Clock && fault.clockDrift() == 0;
    }

    @Override
    public void onArrival(int from, int to, String type, long sentNanos) {
        sender = from;
        receiver = to;
    }

    @Override
    public void onStrike(int number, ChosenFault fault, long delayNanos) {
        if (fault instanceof ChosenFault.DelayMessage) {
            delayBoth(delayNanos);
        } else if (fault instanceof ChosenFault.DropMessage) {
            // By then it has been sent again, or its connection has ended.
            delayBoth(Connections.TIMEOUT_NANOS);
        }
    }

    @Override
    public void onKept(long untilNanos) {
        delayBoth(untilNanos - network.kernel().now());
    }

    private void delayBoth(long nanos) {
        delay(records.get(sender), nanos);
        delay(records.get(receiver), nanos);
    }

    private void delay(Record record, long nanos) {
        if (nanos > 0) {
            record.delayedNanos =
                    Math.max(record.delayedNanos, plus(network.kernel().now(), nanos));
            if (record.sinceNanos != NEVER) {
                interrupt(record);
                record.sinceNanos = record.delayedNanos;
            }
        }
    }

    private void interrupt(Record record) {
        if (record.sinceNanos < network.kernel().now()) {
            record.past.add(new Period(record.sinceNanos, network.kernel().now()));
        }
        record.sinceNanos = NEVER;
    }

    private static long plus(long nanos, long more) {
        return nanos + Math.min(more, NEVER - nanos);
    }

    /** Whether a node has run unhindered for so long at a stretch, between two times that are not in the future. */
    boolean hasRun(int node, long nanos, long fromNanos, long untilNanos) {
        Record record = records.get(node);
        return untilNanos - Math.max(fromNanos, record.sinceNanos) >= nanos
                || record.past.stream()
                        .anyMatch(period ->
                                Math.min(untilNanos, period.untilNanos) - Math.max(fromNanos, period.fromNanos)
                                        >= nanos);
    }
}
