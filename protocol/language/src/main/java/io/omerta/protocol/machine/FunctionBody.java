package io.omerta.protocol.machine;

import io.omerta.protocol.language.model.FunctionModel;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.wire.Value;
import java.util.Arrays;

/** A compiled function. */
final class FunctionBody {
    private final FunctionModel model;
    private final Instruction[] body;

    /** Nodes in each other, those of the functions it calls included. */
    final int height;

    /** Whether it verifies signatures or draws samples, itself or through others. */
    final boolean isCostly;

    /**
     * Whether a call looks among the {@link KnownResults} first. One that gives a record does: then the witnesses of a session hold the
     * same object, which is equal to itself at once.
     */
    private final boolean isRemembered;

    FunctionBody(FunctionModel model, Instruction[] body, int height, boolean isCostly) {
        this.isCostly = isCostly;
        this.isRemembered = isCostly || model.result() instanceof Type.RecordOf;
        this.model = model;
        this.body = body;
        this.height = height;
    }

    /** @param arguments not written to afterwards */
    Value call(Frame frame, Value[] arguments) {
        return isRemembered && frame.results != null
                ? frame.results.of(this, arguments, frame)
                : compute(frame, arguments);
    }

    String name() {
        return model.name();
    }

    Value compute(Frame frame, Value[] arguments) {
        frame.work(model.span());
        Value[] outer = frame.locals;
        frame.locals = Arrays.copyOf(arguments, model.locals());
        Arrays.fill(frame.locals, arguments.length, model.locals(), Value.Absent.INSTANCE);
        Value result = Instruction.runAll(body, frame);
        frame.locals = outer;
        return result == null ? Value.Absent.INSTANCE : result;
    }
}
