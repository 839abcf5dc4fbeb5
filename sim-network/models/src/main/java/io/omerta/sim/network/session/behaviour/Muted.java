package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Parcel;
import java.util.function.Predicate;

/** Does what another machine does, but for some of its messages, which are never sent. */
final class Muted implements Machine {
    private final Machine machine;
    private final Predicate<Parcel> unsent;

    /** @param unsent says of a message whether it is never sent */
    Muted(Machine machine, Predicate<Parcel> unsent) {
        this.machine = machine;
        this.unsent = unsent;
    }

    /** The machine of an honest node but for some messages of its sessions. */
    static Muted of(NodeParts parts, Predicate<Mail> unsent) {
        return new Muted(parts.honest(), payload -> {
            Mail envelope = parts.mail(payload);
            boolean isWithheld = envelope != null && unsent.test(envelope);
            if (isWithheld) {
                parts.deviated();
            }
            return isWithheld;
        });
    }

    @Override
    public void on(long nowNanos, Input input, Effects effects) {
        machine.on(nowNanos, input, new FilteredEffects(effects, (to, payload) -> !unsent.test(payload)));
    }
}
