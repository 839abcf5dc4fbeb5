package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** What a consumer believes of its own funds who does not look: that nothing is too much. */
final class BoundlessFunds implements UnaryOperator<NativeLibrary> {
    /** Far more than there is, and no sum of two overflows. */
    private static final Value BOUNDLESS = new Value.Int(Long.MAX_VALUE / 4);

    @Override
    public NativeLibrary apply(NativeLibrary honest) {
        return honest.changed(
                "omerta.money",
                "next_lock",
                nextLock -> (at, arguments) -> nextLock.call(at, arguments) instanceof Struct next
                        ? withBoundlessFunds(next)
                        : Value.Absent.INSTANCE);
    }

    private static Struct withBoundlessFunds(Struct next) {
        List<Value> fields = new ArrayList<>(next.values());
        fields.set(next.shape().indexOf("free"), BOUNDLESS);
        return Struct.of(next.shape(), fields);
    }
}
