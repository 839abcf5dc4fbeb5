package io.omerta.sim.network.plan.run;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.overlay.OverlaySpec;
import io.omerta.sim.network.session.history.Connections;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The attacker's splits and delays between honest nodes. {@link Connections} decides when the nodes notice a split or an absence. */
final class V3Links implements Connections.Listener {

    private final Arena arena;
    private final FullNodes full;
    private final List<BitSet> splits = new ArrayList<>();
    private final Connections connections;

    private long lagSeconds;

    V3Links(FullNodes full, Network network) {
        this.arena = full.arena;
        this.full = full;

        Overlay complete = Overlay.build(new OverlaySpec.Complete(), arena.nodes(), new RandomStreams(0));
        this.connections = new Connections(network, complete, this::areOnOneSide, false, this);
    }

    void start() {
        connections.start();
    }

    void split(BitSet side, long seconds) {
        splits.add(side);
        side.stream().forEach(connections::touch);
        arena.after(seconds, "split ends", () -> {
            splits.remove(side);
            side.stream().forEach(connections::touch);
        });
    }

    /** From now on messages of the ledger take this long between honest nodes; 0 ends that. */
    void delay(long seconds) {

        lagSeconds = seconds;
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
                } else if (areLinked(node, to) && lagSeconds > 0 && Frame.isMoney(payload)) {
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
        return arena.isOnline(one) && arena.isOnline(other) && areOnOneSide(one, other);
    }

    private boolean areOnOneSide(int one, int other) {
        return splits.stream().allMatch(side -> side.get(one) == side.get(other));
    }

    @Override
    public void changed() {}

    @Override
    public void linked(int node, int neighbour, boolean isLinked) {
        PeerId peer = arena.members.peer(neighbour);

        full.command(
                node,
                isLinked
                        ? new PeerCommand.NeighbourJoined(peer).toInput()
                        : new PeerCommand.NeighbourLeft(peer).toInput());
    }
}
