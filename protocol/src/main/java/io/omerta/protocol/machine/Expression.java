package io.omerta.protocol.machine;

import io.omerta.protocol.wire.Value;
import java.util.Objects;

/** An expression that stands by itself, outside of a transition: in a collect or a property. */
final class Expression extends Tiered {
    final Node node;
    private final boolean isCondition;

    private Expression(Node node, boolean isCondition) {
        this.node = node;
        this.isCondition = isCondition;
    }

    static Expression of(Node node) {
        return new Expression(node, false);
    }

    /** One that is asked for its {@link #truth}. */
    static Expression condition(Node node) {
        return new Expression(node, true);
    }

    Value value(Frame frame) {
        Routine routine = routine(frame);
        return routine == null ? node.value(frame) : (Value) Objects.requireNonNull(routine.run(frame));
    }

    boolean truth(Frame frame) {
        Routine routine = routine(frame);
        return routine == null ? node.truth(frame) : ((Value.Bool) Objects.requireNonNull(routine.run(frame))).value();
    }

    @Override
    void write(Code code) {
        if (isCondition) {
            code.truth(node).call(TruthNode.class, "boxed");
        } else {
            code.value(node);
        }
        code.leave();
    }
}
