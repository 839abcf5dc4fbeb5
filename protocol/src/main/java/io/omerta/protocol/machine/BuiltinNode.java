package io.omerta.protocol.machine;

import io.omerta.protocol.language.model.Builtin;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.language.source.Span;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.protocol.wire.ValueMap;
import java.util.Arrays;
import org.objectweb.asm.Label;

/** A call of a built-in function. Arguments are evaluated in order, by what the function computes. */
final class BuiltinNode extends Node {
    /** What a built-in function computes. */
    @FunctionalInterface
    interface Computation {
        Value compute(BuiltinNode call, Frame frame);
    }

    final Builtin builtin;

    /** Of the result. */
    final Type type;

    private final Node[] arguments;
    final Computation computation;

    BuiltinNode(Builtin builtin, Computation computation, Node[] arguments, Type type, Span span) {
        super(span);
        this.builtin = builtin;
        this.computation = computation;
        this.arguments = arguments;
        this.type = type;
    }

    @Override
    Value value(Frame frame) {
        try {
            return computation.compute(this, frame);
        } catch (UnanswerableException refusal) {
            throw AnswerType.unanswerable(this, refusal);
        }
    }

    @Override
    void writeValue(Code code) {
        new BuiltinCode(this, code).value();
    }

    @Override
    void writeNumber(Code code) {
        if (!new BuiltinCode(this, code).number()) {
            super.writeNumber(code);
        }
    }

    @Override
    void writeJump(Code code, boolean when, Label target) {
        if (!new BuiltinCode(this, code).jump(when, target)) {
            super.writeJump(code, when, target);
        }
    }

    /** The same call of arguments that are the first locals, see {@link #applyTo}. */
    BuiltinNode ofLocals() {
        Node[] locals = new Node[arguments.length];
        Arrays.setAll(
                locals,
                i -> arguments[i] instanceof HostBuiltins.OwnChain
                        ? arguments[i]
                        : new NameNode.Local(i, arguments[i].span));
        return new BuiltinNode(builtin, computation, locals, type, span);
    }

    /** Its value if these are the locals. */
    Value applyTo(Frame frame, Value[] locals) {
        Value[] outer = frame.locals;
        frame.locals = locals;
        Value result = value(frame);
        frame.locals = outer;
        return result;
    }

    int count() {
        return arguments.length;
    }

    Node argument(int place) {
        return arguments[place];
    }

    LambdaNode lambda(int place) {
        return (LambdaNode) arguments[place];
    }

    Value present(Frame frame, int place) {
        return arguments[place].present(frame);
    }

    long number(Frame frame, int place) {
        return arguments[place].number(frame);
    }

    ValueList list(Frame frame, int place) {
        return (ValueList) arguments[place].present(frame);
    }

    ValueMap map(Frame frame, int place) {
        return (ValueMap) arguments[place].present(frame);
    }

    /** The arguments from a place on, none of them {@code null}. */
    Value[] rest(Frame frame, int from) {
        Value[] values = new Value[arguments.length - from];
        for (int i = 0; i < values.length; i++) {
            values[i] = arguments[from + i].present(frame);
        }
        return values;
    }

    /** A number as a value of the type of the result. */
    Value result(long number) {
        return NumberNode.boxed(type, number);
    }
}
