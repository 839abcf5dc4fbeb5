package io.omerta.sim.network.shared;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.wire.StructuralHash;
import org.jspecify.annotations.Nullable;

/** Lets the machine of a node talk with guests, as if each had a node. Their messages use the links of the shared ledger. */
final class Gateway implements Machine {
    /** A message between a full node and a guest. It is as long as its content, since an address is part of the header. */
    record Routed(int guest, Parcel content) implements Parcel {
        @Override
        public int length() {
            return content.length();
        }

        @Override
        public byte[] bytes() {
            return content.bytes();
        }

        @Override
        public void addValueTo(StructuralHash hash) {
            content.addValueTo(hash.add(guest));
        }
    }

    private final Machine machine;
    private final int shared;
    private final @Nullable Guests guests;

    /** @param guests null unless this is the node of the shared ledger */
    Gateway(Machine machine, int shared, @Nullable Guests guests) {
        this.machine = machine;
        this.shared = shared;
        this.guests = guests;
    }

    @Override
    public void on(long nowNanos, Input input, Effects effects) {
        if (!(input instanceof Input.MessageReceived(int from, Routed(int guest, Parcel content)))) {
            machine.on(nowNanos, input, new Routing(effects));
        } else if (guests == null) {
            machine.on(nowNanos, new Input.MessageReceived(guest, content), new Routing(effects));
        } else {
            guests.receive(guest, new Input.MessageReceived(from, content));
        }
    }

    private final class Routing extends ForwardedEffects {
        private final Effects effects;

        Routing(Effects effects) {
            super(effects);
            this.effects = effects;
        }

        @Override
        public void send(int to, byte[] payload) {
            send(to, new Parcel.Bytes(payload.clone()));
        }

        @Override
        public void send(int to, Parcel payload) {
            effects.send(Math.min(to, shared), to > shared ? new Routed(to, payload) : payload);
        }

        @Override
        public void append(Parcel entry) {
            effects.append(entry);
        }
    }
}
