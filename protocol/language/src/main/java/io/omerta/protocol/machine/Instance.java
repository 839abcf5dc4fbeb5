package io.omerta.protocol.machine;

import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * One machine of a session, as properties see it. Whoever evaluates properties often keeps it as long as the machine is at
 * rest: the view of its variables is made once. Not for use by several threads.
 */
@API(status = API.Status.STABLE)
public final class Instance {
    private final PeerId peer;
    private final MachineView machine;
    private final boolean up;
    private @Nullable Struct view;
    private int @Nullable [] inView;

    /** On a node that is up. */
    public Instance(PeerId peer, MachineView machine) {
        this(peer, machine, true);
    }

    /** With the value that properties read as {@code .up}. */
    public Instance(PeerId peer, MachineView machine, boolean up) {
        this.up = up;
        this.peer = peer;
        this.machine = machine;
    }

    public Instance(PeerId peer, Configuration configuration) {
        this(peer, (MachineView) configuration);
    }

    public PeerId peer() {
        return peer;
    }

    public Configuration configuration() {
        return machine.configuration();
    }

    /**
     * The view that properties have of it.
     *
     * @param spec its own
     * @param visible the variables in it, null for all; the others seem to be {@code null}
     * @param at what a view that is too large for a value is a fault of
     */
    @SuppressWarnings("ReferenceEquality") // the cached view is of that very array
    Struct view(MachineSpec spec, int @Nullable [] visible, Node at) {
        if (view == null || inView != visible) {
            view = spec.view(peer, machine, up, visible, at);
            inView = visible;
        }
        return view;
    }
}
