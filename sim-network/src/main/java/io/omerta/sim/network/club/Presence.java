package io.omerta.sim.network.club;

import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeFault;
import io.omerta.sim.network.fault.Triggers;
import io.omerta.sim.network.world.Connections;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * When each node has really run unhindered: it was awake, its clock kept its pace, no fault slowed or lost its work, and nothing that a fault had
 * delayed on its way to or from it was still under way. Only then can the audit hold it to a deadline. Partitions hinder no node; they
 * end connections.
 */
final class Presence implements Triggers.Observer {
    private static final long NEVER = Fault.FOREVER;

    /** @param clockErrorNanos what its node's clock showed too much */
    record Period(long fromNanos, long untilNanos, long clockErrorNanos) {
        /** The part of it between two times. */
        Period within(long from, long until) {
            return new Period(Math.max(fromNanos, from), Math.min(untilNanos, until), clockErrorNanos);
        }

        boolean lasts(long nanos) {
            return fromNanos <= untilNanos - nanos;
        }
    }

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
            boolean isFree = network.isAwake(node) && faults.stream().allMatch(Presence::isHarmless);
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

    private static boolean isHarmless(NodeFault fault) {
        return fault instanceof Fault.Duplicate || (fault instanceof Fault.Clock && fault.clockDrift() == 0);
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
            record.past.add(new Period(record.sinceNanos, network.kernel().now(), record.clockErrorNanos));
        }
        record.sinceNanos = NEVER;
    }

    private static long plus(long nanos, long more) {
        return nanos + Math.min(more, NEVER - nanos);
    }

    /** Whether a node has run unhindered for so long at a stretch, between two times. */
    boolean hasRun(int node, long nanos, long fromNanos, long untilNanos) {
        return periods(node)
                .anyMatch(period -> period.within(fromNanos, untilNanos).lasts(nanos));
    }

    /** The last period of at least a length, since a time, in which a node and another have both run unhindered. */
    Optional<Period> lastTogether(int node, int other, long nanos, long sinceNanos) {
        List<Period> others =
                periods(other).filter(period -> period.untilNanos > sinceNanos).toList();
        return periods(node)
                .filter(period -> period.untilNanos > sinceNanos)
                .flatMap(own ->
                        others.stream().map(its -> own.within(Math.max(sinceNanos, its.fromNanos), its.untilNanos)))
                .filter(period -> period.lasts(nanos))
                .reduce((earlier, later) -> later);
    }

    private Stream<Period> periods(int node) {
        Record record = records.get(node);
        return Stream.concat(
                record.past.stream(),
                Stream.of(new Period(record.sinceNanos, network.kernel().now(), record.clockErrorNanos)));
    }
}
