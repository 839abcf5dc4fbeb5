package io.omerta.sim.network.club;

import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.Network;
import java.util.BitSet;

/** Switches the computers of a club on and off, and tells their nodes of connections. */
final class Computers {
    /** Is told, for both directions, that a connection ends. The disks are still as they were. */
    interface Partings {
        void parted(int from, int to, long sinceNanos);
    }

    private final Club club;
    private final Network network;
    private final ClubTrade.Commands commands;
    private final BitSet off = new BitSet();
    private final BitSet suspended = new BitSet();
    private final long[][] connectedNanos;
    private Partings partings = (from, to, sinceNanos) -> {};

    Computers(Club club, ClubTrade.Commands commands) {
        this.club = club;
        this.network = club.network;
        this.commands = commands;
        this.connectedNanos = new long[club.count()][club.count()];
    }

    void observe(Partings observer) {
        partings = observer;
    }

    void followPlan(int node, int minute) {
        if (club.plan.isOnline(node, minute)) {
            switchOn(node);
        } else if (club.plan.habit(node).shutsDown()) {
            switchOff(node);
        } else if (!off.get(node) && !suspended.get(node)) {
            suspended.set(node);
            network.control().pause(node);
        }
    }

    private void switchOn(int node) {
        if (suspended.get(node)) {
            suspended.clear(node);
            network.control().resume(node);
        }
        if (off.get(node)) {
            off.clear(node);
            network.control().restart(node);
        }
    }

    void switchOff(int node) {
        if (!off.get(node)) {
            off.set(node);
            network.control().crash(node, false);
        }
    }

    boolean reachEachOther(int one, int other) {
        return network.isAwake(one)
                && network.isAwake(other)
                && network.getsThrough(one, other)
                && network.getsThrough(other, one);
    }

    void connect(int one, int other, boolean isConnected) {
        if (club.member(one).neighbours.get(other) != isConnected) {
            tell(one, other, isConnected);
            tell(other, one, isConnected);
        }
    }

    private void tell(int node, int other, boolean isConnected) {
        club.member(node).neighbours.set(other, isConnected);
        if (isConnected) {
            connectedNanos[node][other] = club.nowNanos();
        } else {
            partings.parted(node, other, connectedNanos[node][other]);
        }
        PeerId peer = club.peer(other);
        commands.give(
                node,
                (isConnected ? new PeerCommand.NeighbourJoined(peer) : new PeerCommand.NeighbourLeft(peer)).toInput(),
                0);
    }
}
