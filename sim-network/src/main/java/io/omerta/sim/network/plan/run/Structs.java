package io.omerta.sim.network.plan.run;

import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.Objects;

/** Reads fields of protocol messages by name. */
final class Structs {
    private Structs() {}

    static Value field(Struct struct, String name) {
        return Objects.requireNonNull(struct.get(name), name);
    }

    static Struct struct(Struct struct, String name) {
        return (Struct) field(struct, name);
    }

    static long number(Struct struct, String name) {
        return ((Value.Int) field(struct, name)).value();
    }
}
