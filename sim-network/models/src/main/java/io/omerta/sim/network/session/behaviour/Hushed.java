package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.peer.V2Frames;
import java.util.concurrent.TimeUnit;

/** Takes part in sessions, and tells its neighbours that it is there, but nothing of what it knows of others. */
final class Hushed implements Machine {
    private final Machine machine;
    private final NodeParts parts;

    Hushed(NodeParts parts) {
        this.machine = parts.honest();
        this.parts = parts;
    }

    @Override
    public void on(long nowNanos, Input input, Effects effects) {
        machine.on(
                nowNanos,
                input,
                new FilteredEffects(
                        effects,
                        (to, payload) -> parts.mail(payload) != null
                                || V2Frames.isMoney(payload) && passes(parts, nowNanos, to, payload, effects)));
    }

    /** Lets a message pass that is not about money, and in protocol v2 sends a greeting in place of one that is. */
    static boolean passes(NodeParts parts, long nowNanos, int to, Parcel payload, Effects effects) {
        if (V2Frames.isMoney(payload)) {
            if (parts.version() < 3) {
                effects.send(to, V2Frames.greeting(TimeUnit.NANOSECONDS.toMillis(nowNanos)));
            }
            return false;
        }
        return true;
    }
}
