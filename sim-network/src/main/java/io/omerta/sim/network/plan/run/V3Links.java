package io.omerta.sim.network.plan.run;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.V2Frames;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.plan.Challenge;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Which honest nodes reach each other, after offline periods and the attacker's splits. Nodes of protocol v3 send no greetings, so
 * they are told when a link opens or closes, as a live node's mesh tells them.
 */
final class V3Links {
    /** Ample time for a statement to cross an open link. */
    static final long TRANSIT_SECONDS = 60;

    private final Arena arena;
    private final FullNodes full;
    private final List<BitSet> splits = new ArrayList<>();

    /** For each node, those that it has been told are its neighbours. */
    private final BitSet[] neighbours;

    /** When a node's links last changed, or its messages were last delayed. */
    private final long[] troubledSeconds;

    private long lagSeconds;

    V3Links(FullNodes full) {
        this.arena = full.arena;
        this.full = full;
        this.neighbours = Stream.generate(BitSet::new).limit(arena.nodes()).toArray(BitSet[]::new);
        this.troubledSeconds = new long[arena.nodes()];
    }

    void start() {
        for (Challenge.Offline period : arena.challenge.world().offline()) {
            arena.after(period.fromSeconds(), "links close", this::update);
            if (!period.isDeparture()) {
                arena.after(period.untilSeconds(), "links open", this::update);
            }
        }
    }

    /** A node has a new process, which knows no neighbours. */
    void started(int node) {
        neighbours[node].stream().forEach(other -> tell(other, node, false));
        neighbours[node].clear();
        update();
    }

    void split(BitSet side, long seconds) {
        splits.add(side);
        update();
        arena.after(seconds, "split ends", () -> {
            splits.remove(side);
            update();
        });
    }

    /** From now on messages of the ledger take this long between honest nodes; 0 ends that. */
    void delay(long seconds) {
        if (lagSeconds > 0) {
            Arrays.fill(troubledSeconds, arena.seconds() + lagSeconds);
        }
        lagSeconds = seconds;
    }

    /** Whether one node must by now have all that another had a minute ago. */
    boolean areInTouch(int one, int other) {
        return areLinked(one, other)
                && lagSeconds == 0
                && arena.seconds() - Math.max(troubledSeconds[one], troubledSeconds[other]) >= TRANSIT_SECONDS;
    }

    /** A node's effects, without the messages that would not arrive. */
    Effects of(int node, Effects wire) {
        return new ForwardedEffects(wire) {
            @Override
            public void send(int to, byte[] payload) {
                send(to, new Parcel.Bytes(payload));
            }

            @Override
            public void send(int to, Parcel payload) {
                if (to >= arena.nodes()) {
                    if (Frame.mail(payload) != null) {
                        wire.send(arena.nodes(), payload);
                    }
                } else if (areLinked(node, to) && lagSeconds > 0 && V2Frames.isMoney(payload)) {
                    arena.after(lagSeconds, "delayed message", () -> deliver(node, to, payload));
                } else if (areLinked(node, to)) {
                    wire.send(to, payload);
                }
            }
        };
    }

    private void deliver(int from, int to, Parcel payload) {
        if (areLinked(from, to)) {
            full.at(from, (nowNanos, input, effects) -> effects.send(to, payload));
        }
    }

    private boolean areLinked(int one, int other) {
        return arena.isOnline(one)
                && arena.isOnline(other)
                && splits.stream().allMatch(side -> side.get(one) == side.get(other));
    }

    private void update() {
        for (int node = 0; node < arena.nodes(); node++) {
            for (int other = 0; other < arena.nodes(); other++) {
                if (other != node && areLinked(node, other) != neighbours[node].get(other)) {
                    tell(node, other, !neighbours[node].get(other));
                }
            }
        }
    }

    private void tell(int node, int other, boolean isLinked) {
        PeerId peer = arena.members.peer(other);
        neighbours[node].set(other, isLinked);
        troubledSeconds[node] = Math.max(troubledSeconds[node], arena.seconds());
        full.command(
                node,
                isLinked
                        ? new PeerCommand.NeighbourJoined(peer).toInput()
                        : new PeerCommand.NeighbourLeft(peer).toInput());
    }
}
