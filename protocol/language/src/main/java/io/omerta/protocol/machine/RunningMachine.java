package io.omerta.protocol.machine;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.StateModel;
import io.omerta.protocol.wire.Value;
import org.jspecify.annotations.Nullable;

/**
 * A machine that a {@link Stepper} changes in place. Its variables are copied only if somebody has taken its {@link #configuration}
 * since they were last written. Not to be looked at during a step, and not for use by several threads. A host that keeps
 * more for each machine may extend it.
 */
public class RunningMachine implements MachineView {
    MachineSpec spec;
    int state;
    StateModel stateModel;
    Value[] store;
    long armed;
    long expired;
    long composed;
    Configuration.Waiting[] waiting;

    /** Whether a configuration has the same store, which must then not be written to. */
    boolean sharesStore;

    /** What it is now if {@link #isLast}; else an earlier one that knows hashes of its variables, or null. */
    private @Nullable Configuration last;

    private boolean isLast;

    /** One that has not taken its first input. */
    public RunningMachine(MachineSpec spec) {
        become(spec, spec.initial());
    }

    final void become(MachineSpec of, Configuration configuration) {
        spec = of;
        state = configuration.state;
        stateModel = configuration.state();
        store = configuration.store;
        armed = configuration.armed;
        expired = configuration.expired;
        composed = configuration.composed;
        waiting = configuration.waiting;
        sharesStore = true;
        last = configuration;
        isLast = true;
    }

    /** It is no longer the configuration that was last taken. */
    void hasChanged() {
        if (isLast) {
            isLast = false;
            last = last != null && last.knowsHashes() ? last : null;
        }
    }

    @Override
    public final ActorModel actor() {
        return spec.model();
    }

    @Override
    public final StateModel state() {
        return stateModel;
    }

    @Override
    public final int stateNumber() {
        return state;
    }

    @Override
    public final Value variable(int slot) {
        return store[slot];
    }

    /** Whether messages wait for a later state. */
    public final boolean hasWaiting() {
        return waiting.length > 0;
    }

    /** A configuration that shares nothing with it which a step could change. */
    Configuration copy() {
        return new Configuration(spec.model(), state, store.clone(), armed, expired, composed, waiting, null);
    }

    /** The same object until a step changes something. */
    @Override
    public final Configuration configuration() {
        if (last == null || !isLast) {
            last = new Configuration(spec.model(), state, store, armed, expired, composed, waiting, last);
            isLast = true;
            sharesStore = true;
        }
        return last;
    }
}
