package io.omerta.sim.network.session.check;

import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.wire.Value;

/** Finds variables of a machine by name. */
public final class Variables {
    private Variables() {}

    /** The value of a variable, absent if it has none or there is no such variable. */
    public static Value of(MachineView machine, String name) {
        return machine.variable(name);
    }
}
