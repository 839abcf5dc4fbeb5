package io.omerta.sim.network;

import io.omerta.sim.network.fault.Conditions;
import io.omerta.sim.network.fault.NodeControl;
import java.util.BitSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets faults act on the nodes, links and messages of a network. */
final class FaultControl implements NodeControl {
    private final Conditions conditions;
    private final NodeStates states;
    private final Carrier carrier;
    private final Supplier<@Nullable PacketWire> packets;

    FaultControl(Conditions conditions, NodeStates states, Carrier carrier, Supplier<@Nullable PacketWire> packets) {
        this.conditions = conditions;
        this.states = states;
        this.carrier = carrier;
        this.packets = packets;
    }

    @Override
    public void crash(int node, boolean durableStateLost) {
        states.crash(node, durableStateLost);
        carrier.onCrash(node);
    }

    @Override
    public void crashAfterSending(int node, boolean durableStateLost) {
        states.crash(node, durableStateLost);
    }

    @Override
    public void crashDroppingInFlight(BitSet nodes, boolean durableStateLost) {
        nodes.stream().forEach(node -> states.crash(node, durableStateLost));
        dropCrashedInFlight(nodes);
    }

    @Override
    public void restart(int node) {
        states.restart(node);
        if (states.isUp(node)) {
            carrier.onRestart(node);
        }
    }

    @Override
    public void pause(int node) {
        states.pause(node);
    }

    @Override
    public void resume(int node) {
        states.resume(node);
    }

    @Override
    public void clog(int node) {
        states.clog(node);
    }

    @Override
    public void unclog(int node) {
        states.unclog(node);
    }

    @Override
    public void ratesChanged(int node) {
        carrier.setRates(node, conditions.rateFactor(node));
        PacketWire wire = packets.get();
        if (wire != null) {
            wire.transport().onRatesChanged(node);
        }
    }

    @Override
    public void cut(PathTest cut) {
        carrier.onCut(cut);
    }

    @Override
    public void dropCutInFlight(PathTest cut) {
        dropInFlight(cut, DropReason.CUT_IN_FLIGHT);
    }

    @Override
    public void dropCrashedInFlight(BitSet crashed) {
        dropInFlight((from, to) -> crashed.get(from) || crashed.get(to), DropReason.CRASHED_IN_FLIGHT);
        crashed.stream().forEach(carrier::onCrash);
    }

    private void dropInFlight(PathTest test, DropReason reason) {
        PacketWire wire = packets.get();
        carrier.dropInFlight(test, reason, wire == null ? null : wire.events());
    }
}
