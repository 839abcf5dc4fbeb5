package io.omerta.protocol.machine;

import io.omerta.protocol.language.model.FunctionModel;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.wire.Value;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A compiled function. */
final class FunctionBody extends Tiered {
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
    final boolean isRemembered;

    private volatile @Nullable MethodHandle generated;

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
        Value[] outer = frame.locals;
        frame.locals = arguments;
        Routine routine = routine(frame);
        Value result = routine == null ? interpret(frame) : (Value) routine.run(frame);
        frame.locals = outer;
        return result == null ? Value.Absent.INSTANCE : result;
    }

    /** The arguments are the frame's locals; the function's variables follow them. */
    private @Nullable Value interpret(Frame frame) {
        frame.work(model.span());
        int parameters = frame.locals.length;
        frame.locals = Arrays.copyOf(frame.locals, model.locals());
        Arrays.fill(frame.locals, parameters, model.locals(), Value.Absent.INSTANCE);
        return Instruction.runAll(body, frame);
    }

    /** The same function for generated code to call, with a frame and the arguments. */
    MethodHandle generated() {
        MethodHandle handle = generated;
        if (handle == null) {
            handle = GeneratedClass.function(model.parameters().size(), this::writeBody);
            generated = handle;
        }
        return handle;
    }

    @Override
    void write(Code code) {
        Node[] arguments = new Node[model.parameters().size()];
        Arrays.setAll(arguments, i -> new NameNode.Local(i, model.span()));
        code.function(generated(), arguments).leave();
    }

    private void writeBody(Code code) {
        code.work(model.span());
        for (int local = model.parameters().size(); local < model.locals(); local++) {
            code.constant(Value.Absent.INSTANCE).setLocal(local);
        }
        Instruction.writeAll(body, code);
        code.constant(Value.Absent.INSTANCE).leave();
    }
}
