package io.omerta.protocol.machine;

import io.omerta.protocol.language.source.Span;
import io.omerta.protocol.wire.Value;

/** A conversion that happens unasked. {@code null} passes as a value, because any variable may be assigned it. */
abstract class ConversionNode extends Node {
    private final Node operand;

    ConversionNode(Node operand, Span span) {
        super(span);
        this.operand = operand;
    }

    abstract Value ofValue(Value value);

    abstract long ofNumber(long number);

    @Override
    final Value value(Frame frame) {
        return ofValue(operand.value(frame));
    }

    @Override
    final long number(Frame frame) {
        return ofNumber(operand.number(frame));
    }

    /** An integer as a fraction. */
    static final class Widen extends ConversionNode {
        Widen(Node operand, Span span) {
            super(operand, span);
        }

        @Override
        Value ofValue(Value value) {
            return value instanceof Value.Int integer
                    ? new Value.Fixed(ofNumber(integer.value()))
                    : Value.Absent.INSTANCE;
        }

        @Override
        long ofNumber(long number) {
            return Arithmetic.product(this, number, Arithmetic.ONE);
        }
    }

    /** An integer that must not be negative. */
    static final class NotNegative extends ConversionNode {
        NotNegative(Node operand, Span span) {
            super(operand, span);
        }

        @Override
        Value ofValue(Value value) {
            if (value instanceof Value.Int integer) {
                ofNumber(integer.value());
            }
            return value;
        }

        @Override
        long ofNumber(long number) {
            if (number < 0) {
                throw fault(Fault.Kind.NEGATIVE, number + " is negative, but uint is at least 0");
            }
            return number;
        }
    }
}
