package io.omerta.protocol.machine;

import io.omerta.protocol.language.model.Builtin;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;

/**
 * Writes a call of a built-in function. Those that apply a lambda become loops, the frequent ones direct calls; any other is given
 * its arguments and computes as it does in the interpreter.
 */
record BuiltinCode(BuiltinNode call, Code code) {
    /** Pushes the result unboxed; false, with nothing written, if there is no way without a value. */
    boolean number() {
        switch (call.builtin) {
            case NOW -> code.constant(call).frame().call(HostBuiltins.class, "nowMillis");
            case LENGTH -> code.present(call.argument(0)).call(NumberBuiltins.class, "lengthOf");
            case MILLISECONDS -> code.number(call.argument(0));
            case DIV -> numbers().call(Arithmetic.class, "quotient");
            case MUL_DIV -> numbers().call(Arithmetic.class, "productQuotient");
            case FLOOR -> numbers().pushLong(Arithmetic.ONE).call(Arithmetic.class, "quotient");
            case SECONDS -> numbers().pushLong(NumberBuiltins.MILLIS_PER_SECOND).call(Arithmetic.class, "quotient");
            case DURATION -> numbers()
                    .pushLong(NumberBuiltins.MILLIS_PER_SECOND)
                    .call(Arithmetic.class, "product");
            case COUNT -> sum(body -> code.truth(body).op(Opcodes.I2L));
            case SUM, MIN, MAX -> {
                if (call.count() == 1) {
                    return false;
                }
                if (call.builtin == Builtin.SUM) {
                    sum(code::number);
                } else {
                    code.number(call.argument(0))
                            .number(call.argument(1))
                            .call(Long.class, call.builtin == Builtin.MIN ? "min" : "max");
                }
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Jumps if the result is that truth; false, with nothing written, if there is no way without a value. */
    boolean jump(boolean when, Label target) {
        switch (call.builtin) {
            case CONTAINS -> code.list(call.argument(0))
                    .present(call.argument(1))
                    .call(ValueList.class, "contains")
                    .jumpIf(when, target);
            case ANY, ALL -> {
                boolean decisive = call.builtin == Builtin.ANY;
                Label end = new Label();
                each(list(), (body, element) -> body.writeJump(code, decisive, decisive == when ? target : end));
                if (decisive != when) {
                    code.jump(Opcodes.GOTO, target).mark(end);
                }
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    void value() {
        if (call.builtin != Builtin.NOW && number()) {
            NumberNode.writeBoxing(code, call.type);
            return;
        }
        switch (call.builtin) {
            case NOW -> code.constant(call).frame().call(HostBuiltins.class, "now");
            case LOAD -> code.value(call.argument(0));
            case CONTAINS, ANY, ALL -> code.truth(call).call(TruthNode.class, "boxed");
            case DISTINCT -> code.list(call.argument(0)).call(ListBuiltins.class, "firsts");
            case HASH -> code.constant(call)
                    .frame()
                    .array(call.count(), i -> code.value(call.argument(i)))
                    .call(EvidenceBuiltins.class, "hashOf");
            case VERIFY -> code.constant(call)
                    .frame()
                    .present(call.argument(0))
                    .present(call.argument(1))
                    .array(call.count() - 2, i -> code.present(call.argument(i + 2)))
                    .call(EvidenceBuiltins.class, "verified");
            case SIGNED_BY -> code.constant(call.computation)
                    .constant(call)
                    .frame()
                    .present(call.argument(0))
                    .present(call.argument(1))
                    .call(EvidenceBuiltins.SignedBy.class, "of");
            case FIND -> find();
            case FILTER -> filter();
            case REDUCE -> reduce();
            case MAP -> {
                int results = mapped(list());
                code.constant(call).load(results).call(CompositeNode.class, "list");
            }
            case SORT -> sort();
            case RANDOM_BYTES -> numbers().frame().call(HostBuiltins.class, "drawn");
            case TAKE -> code.constant(call)
                    .list(call.argument(0))
                    .number(call.argument(1))
                    .call(ListBuiltins.class, "taken");
            default -> applied();
        }
    }

    private void applied() {
        code.constant(call.ofLocals()).frame().array(call.count(), i -> {
            Node argument = call.argument(i);
            if (argument instanceof HostBuiltins.OwnChain) {
                code.value(argument);
            } else if (isReadAsNumber(i)) {
                code.number(argument).call(NumberNode.class, "integer");
            } else {
                code.present(argument);
            }
        });
        code.call(BuiltinNode.class, "applyTo");
    }

    /** It matters for the place at which a {@code null} within the argument is a fault. */
    private boolean isReadAsNumber(int place) {
        return switch (call.builtin) {
            case ABS, MOD -> true;
            case SEEDED_SAMPLE -> place == call.count() - 1;
            default -> false;
        };
    }

    /** Pushes the call, as the place of faults, and all arguments. */
    private Code numbers() {
        code.constant(call);
        for (int i = 0; i < call.count(); i++) {
            code.number(call.argument(i));
        }
        return code;
    }

    private int list() {
        return code.list(call.argument(0)).store(ValueList.class);
    }

    /** @param use is given the body of the lambda, and the variable of the element that is bound in it */
    private void each(int list, ObjIntConsumer<Node> use) {
        LambdaNode lambda = call.lambda(1);
        code.each(
                list,
                lambda.span,
                element -> code.binding(lambda.parameter, element, () -> use.accept(lambda.body, element)));
    }

    private void sum(Consumer<Node> term) {
        int sum = code.pushLong(0).store(long.class);
        each(list(), (body, element) -> {
            code.constant(call).load(sum);
            term.accept(body);
            code.call(Arithmetic.class, "sum").storeIn(sum);
        });
        code.load(sum);
    }

    private void find() {
        Label next = new Label();
        Label end = new Label();
        each(list(), (body, element) -> {
            body.writeJump(code, false, next);
            code.load(element).jump(Opcodes.GOTO, end).mark(next);
        });
        code.constant(Value.Absent.INSTANCE).mark(end);
    }

    private int arrayFor(int list) {
        return code.load(list).call(ValueList.class, "size").newArray().store(Value[].class);
    }

    private void filter() {
        int list = list();
        int kept = arrayFor(list);
        int count = code.push(0).store(int.class);
        Label next = new Label();
        each(list, (body, element) -> {
            body.writeJump(code, false, next);
            code.load(kept)
                    .load(count)
                    .load(element)
                    .op(Opcodes.AASTORE)
                    .increment(count)
                    .mark(next);
        });
        code.load(list).load(kept).load(count).call(ListBuiltins.class, "part");
    }

    /** The variable of an array of what the lambda gives. */
    private int mapped(int list) {
        int results = arrayFor(list);
        int count = code.push(0).store(int.class);
        each(list, (body, element) -> code.load(results)
                .load(count)
                .present(body)
                .op(Opcodes.AASTORE)
                .increment(count));
        return results;
    }

    private void sort() {
        if (call.count() == 1) {
            applied();
        } else {
            int list = list();
            int keys = mapped(list);
            code.load(list).load(keys).call(ListBuiltins.class, "sortedBy");
        }
    }

    private void reduce() {
        int list = list();
        int folded = code.present(call.argument(1)).store(Value.class);
        LambdaNode outer = call.lambda(2);
        LambdaNode inner = (LambdaNode) outer.body;
        IntConsumer fold = element -> code.binding(
                inner.parameter, element, () -> code.present(inner.body).storeIn(folded));
        code.binding(outer.parameter, folded, () -> code.each(list, outer.span, fold));
        code.load(folded);
    }
}
