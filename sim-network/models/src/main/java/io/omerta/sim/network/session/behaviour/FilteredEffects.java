package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Parcel;

/** Effects of which only some messages leave. */
class FilteredEffects extends ForwardedEffects {
    private final Effects effects;
    private final Filter filter;

    /** Says which messages leave. */
    interface Filter {
        boolean leaves(int to, Parcel payload);
    }

    FilteredEffects(Effects effects, Filter filter) {
        super(effects);
        this.effects = effects;
        this.filter = filter;
    }

    @Override
    public final void send(int to, byte[] payload) {
        send(to, new Parcel.Bytes(payload));
    }

    @Override
    public final void send(int to, Parcel payload) {
        if (filter.leaves(to, payload)) {
            effects.send(to, payload);
        }
    }
}
