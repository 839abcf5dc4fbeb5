package io.omerta.protocol.machine;

import io.omerta.protocol.language.source.Span;
import io.omerta.protocol.language.tree.BinaryOperator;
import io.omerta.protocol.wire.Value;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;

/** An expression whose result is computed as a truth value. */
abstract class TruthNode extends Node {
    TruthNode(Span span) {
        super(span);
    }

    @Override
    abstract boolean truth(Frame frame);

    @Override
    final Value value(Frame frame) {
        return boxed(truth(frame));
    }

    @Override
    abstract void writeJump(Code code, boolean when, Label target);

    @Override
    void writeValue(Code code) {
        code.truth(this).call(TruthNode.class, "boxed");
    }

    /** @param decisive the truth of the left operand that makes the right one needless */
    private static void writeShortCircuit(
            Code code, Node left, Node right, boolean decisive, boolean when, Label target) {
        Label end = new Label();
        left.writeJump(code, decisive, decisive == when ? target : end);
        right.writeJump(code, when, target);
        code.mark(end);
    }

    static Value boxed(boolean truth) {
        return truth ? Value.Bool.TRUE : Value.Bool.FALSE;
    }

    /** Whether two values of one type are equal; {@code null} equals itself alone. */
    static final class Equality extends TruthNode {
        private final Node left;
        private final Node right;
        private final boolean expected;

        /** @param expected true for {@code ==}, false for {@code !=} */
        Equality(Node left, Node right, boolean expected, Span span) {
            super(span);
            this.left = left;
            this.right = right;
            this.expected = expected;
        }

        @Override
        boolean truth(Frame frame) {
            Value value = left.value(frame);
            return Value.areEqual(value, right.value(frame)) == expected;
        }

        @Override
        void writeJump(Code code, boolean when, Label target) {
            code.value(left);
            if (right instanceof NameNode.Constant constant && constant.value instanceof Value.Absent) {
                code.isAbsent();
            } else {
                code.value(right).call(Value.class, "areEqual");
            }
            code.jumpIf(when == expected, target);
        }
    }

    /** Whether two numbers or times of one unit are in an order. */
    static final class Order extends TruthNode {
        private final Node left;
        private final Node right;
        private final boolean less;
        private final boolean equal;
        private final boolean greater;

        Order(BinaryOperator operator, Node left, Node right, Span span) {
            super(span);
            this.left = left;
            this.right = right;
            this.less = operator == BinaryOperator.LESS || operator == BinaryOperator.LESS_EQUAL;
            this.equal = operator == BinaryOperator.LESS_EQUAL || operator == BinaryOperator.GREATER_EQUAL;
            this.greater = operator == BinaryOperator.GREATER || operator == BinaryOperator.GREATER_EQUAL;
        }

        @Override
        boolean truth(Frame frame) {
            long a = left.number(frame);
            long b = right.number(frame);
            return a < b ? less : a > b ? greater : equal;
        }

        @Override
        void writeJump(Code code, boolean when, Label target) {
            boolean orEqual = equal == when;
            int jump = less == when ? (orEqual ? Opcodes.IFLE : Opcodes.IFLT) : (orEqual ? Opcodes.IFGE : Opcodes.IFGT);
            code.number(left).number(right).op(Opcodes.LCMP).jump(jump, target);
        }
    }

    static final class And extends TruthNode {
        private final Node left;
        private final Node right;

        And(Node left, Node right, Span span) {
            super(span);
            this.left = left;
            this.right = right;
        }

        @Override
        boolean truth(Frame frame) {
            return left.truth(frame) && right.truth(frame);
        }

        @Override
        void writeJump(Code code, boolean when, Label target) {
            writeShortCircuit(code, left, right, false, when, target);
        }
    }

    static final class Or extends TruthNode {
        private final Node left;
        private final Node right;

        Or(Node left, Node right, Span span) {
            super(span);
            this.left = left;
            this.right = right;
        }

        @Override
        boolean truth(Frame frame) {
            return left.truth(frame) || right.truth(frame);
        }

        @Override
        void writeJump(Code code, boolean when, Label target) {
            writeShortCircuit(code, left, right, true, when, target);
        }
    }

    static final class Not extends TruthNode {
        private final Node operand;

        Not(Node operand, Span span) {
            super(span);
            this.operand = operand;
        }

        @Override
        boolean truth(Frame frame) {
            return !operand.truth(frame);
        }

        @Override
        void writeJump(Code code, boolean when, Label target) {
            operand.writeJump(code, !when, target);
        }
    }
}
