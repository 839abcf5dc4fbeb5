package io.omerta.scenarios.program;

import io.omerta.sim.network.Lookahead;
import io.omerta.sim.network.Network;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the events that a program will get next, unless one of its own answers comes between. */
final class Forecast implements Lookahead.Visitor {
    /** More would not save time. */
    private static final int BYTES_MAX = 32 << 10;

    private final Network network;
    private final EventLines lines;
    private final ProgramTimers timers;
    private final int hosted;
    private List<byte[]> events = new ArrayList<>();
    private int receiver;
    private byte[] received = {};
    private int eventsMax;
    private int bytes;

    /** @param hosted the nodes from this one on are clients, whose steps may end the run */
    Forecast(Network network, EventLines lines, ProgramTimers timers, int hosted) {
        this.network = network;
        this.lines = lines;
        this.timers = timers;
        this.hosted = hosted;
    }

    /** Notes that an event is a node's message or timer. Others may share a step with further ones, and begin no batch. */
    void follow(int node, byte[] event) {
        receiver = node;
        received = event;
    }

    /** The present event, and those that follow it. */
    List<byte[]> from(byte[] event, int most) {
        events = new ArrayList<>();
        eventsMax = most;
        bytes = 0;
        if (add(event) && Arrays.equals(event, received)) {
            network.preview(receiver, this);
        }
        return events;
    }

    @Override
    public boolean onMessage(long timeNanos, int kind, int to, int from, @Nullable Object body) {
        return to < hosted && body instanceof Body own && add(lines.message(timeNanos, kind, to, from, own));
    }

    @Override
    public boolean onTimer(long timeNanos, int kind, int node, long id, @Nullable Object body) {
        return timers.wakes(kind, node, id, body) && add(lines.numbered("wake", node, timeNanos, id));
    }

    private boolean add(byte[] event) {
        events.add(event);
        bytes += event.length;
        return events.size() < eventsMax && bytes < BYTES_MAX;
    }
}
