package io.omerta.sim.network.world;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.peer.Frame;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.FaultInjector;
import io.omerta.sim.network.fault.NodeControl;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.host.SimHost;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Brings about {@link Mishap}s at their times, and decides which messages they let through. */
final class Mishaps implements SimHost.Route {
    private final Network network;
    private final EventKernel kernel;
    private final Participants participants;
    private final SimHost host;
    private final FullNodes nodes;
    private final int[] absences;
    private final List<BitSet> splits = new ArrayList<>();
    private long lagNanos;

    Mishaps(Network network, Participants participants, SimHost host, FullNodes nodes) {
        this.network = network;
        this.kernel = network.kernel();
        this.participants = participants;
        this.host = host;
        this.nodes = nodes;
        this.absences = new int[network.nodes()];
    }

    void schedule(Mishap mishap) {
        at(mishap.atNanos(), () -> begin(mishap));
    }

    private void at(long nanos, Runnable action) {
        if (nanos <= kernel.now()) {
            action.run();
        } else if (nanos != Mishap.NEVER) {
            kernel.scheduleControl(nanos, "mishap", action);
        }
    }

    private void begin(Mishap mishap) {
        switch (mishap) {
            case Mishap.Absence absence -> {
                setAway(absence.node(), absence.shutsDown(), true);
                at(absence.untilNanos(), () -> setAway(absence.node(), absence.shutsDown(), false));
            }
            case Mishap.Split split -> {
                setApart(split.side(), true);
                at(split.untilNanos(), () -> setApart(split.side(), false));
            }
            case Mishap.Lag lag -> lagNanos = lag.lagNanos();
            case Mishap.WrongClock clock -> setClock(clock);
            case Mishap.Backup backup -> nodes.backUp(backup.node());
            case Mishap.Restore restore -> nodes.restore(restore.node(), restore.backupNanos());
        }
    }

    void setAway(int node, boolean shutsDown, boolean isAway) {
        NodeControl control = network.control();
        absences[node] += isAway ? 1 : -1;
        if (shutsDown && isAway) {
            control.crash(node, false);
        } else if (shutsDown) {
            control.restart(node);
        } else if (isAway) {
            control.pause(node);
        } else {
            control.resume(node);
        }
        nodes.connections().touch(node);
    }

    private void setApart(BitSet side, boolean isApart) {
        if (isApart) {
            splits.add(side);
        } else {
            splits.remove(side);
        }
        side.stream().forEach(nodes.connections()::touch);
    }

    private void setClock(Mishap.WrongClock clock) {
        NodeSelector node = new NodeSelector.Ids(List.of(network.population().id(clock.node())));
        new FaultInjector(kernel, network.conditions(), network.control(), network.population(), new RandomStreams(0))
                .schedule(List.of(new Fault.Clock(
                        kernel.now(), clock.untilNanos() - kernel.now(), node, clock.offsetNanos(), 0)));
    }

    /** Whether no mishap keeps two participants apart. */
    boolean areTogether(int one, int other) {
        if (absences[one] > 0 || absences[other] > 0) {
            return false;
        }
        return splits.isEmpty() || splits.stream().allMatch(side -> side.get(one) == side.get(other));
    }

    /** The same, and whether they accept each other. */
    boolean areLinked(int one, int other) {
        return areTogether(one, other) && participants.accept(one, other);
    }

    @Override
    public void send(int from, int to, Parcel payload) {
        if (to >= participants.count()) {
            if (Frame.mail(payload) != null) {
                host.transmit(from, to, payload);
            }
        } else if (from >= participants.count() ? absences[to] == 0 : areLinked(from, to)) {
            if (lagNanos > 0 && Frame.isMoney(payload)) {
                at(kernel.now() + lagNanos, () -> sendLate(from, to, payload));
            } else {
                host.transmit(from, to, payload);
            }
        }
    }

    private void sendLate(int from, int to, Parcel payload) {
        if (areLinked(from, to) && network.isAwake(from)) {
            host.transmit(from, to, payload);
        }
    }
}
