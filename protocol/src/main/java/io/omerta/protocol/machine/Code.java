package io.omerta.protocol.machine;

import io.omerta.protocol.language.source.Span;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.InstructionAdapter;

/**
 * A method of a {@link GeneratedClass} while it is written. Each node writes its own instructions, next to the lines that
 * interpret it. Numbers and truth values stay on the JVM's stack unboxed, and the locals of functions and lambdas are the JVM's.
 */
final class Code {
    /** Reflection would copy them all for each call that is written. */
    private static final ClassValue<Method[]> METHODS = new ClassValue<>() {
        @Override
        protected Method[] computeValue(Class<?> type) {
            return type.getDeclaredMethods();
        }
    };

    private final GeneratedClass owner;
    private final InstructionAdapter method;
    private final int frame;

    /** What is kept in the JVM's variables, by their numbers. */
    private final Map<Integer, Type> variables = new TreeMap<>();

    /** The variables of the protocol's locals; the other locals are in the frame. */
    private final Map<Integer, Integer> locals = new TreeMap<>();

    private int nextVariable;

    /** @param frame its variable; the parameters follow it, and are the first locals */
    Code(GeneratedClass owner, MethodVisitor method, int frame, int parameters) {
        this.owner = owner;
        this.method = new InstructionAdapter(method);
        this.frame = frame;
        this.nextVariable = frame + 1;
        for (int local = 0; local < parameters; local++) {
            locals.put(local, declare(Value.class));
        }
    }

    Code value(Node node) {
        node.writeValue(this);
        return this;
    }

    Code present(Node node) {
        return value(node).constant(node).call(Node.class, "required");
    }

    Code list(Node node) {
        return value(node).constant(node).call(Node.class, "asList");
    }

    Code number(Node node) {
        node.writeNumber(this);
        return this;
    }

    Code truth(Node node) {
        return either(node, () -> push(1), () -> push(0));
    }

    Code either(Node condition, Runnable whenTrue, Runnable whenFalse) {
        Label otherwise = new Label();
        Label end = new Label();
        condition.writeJump(this, false, otherwise);
        whenTrue.run();
        jump(Opcodes.GOTO, end).mark(otherwise);
        whenFalse.run();
        return mark(end);
    }

    /** Pushes an array of values, each of which is pushed by its place. */
    Code array(int length, IntConsumer element) {
        return array(length, 0, element);
    }

    /** The same with so many empty places after them. */
    Code array(int length, int spare, IntConsumer element) {
        push(length + spare).newArray();
        for (int place = 0; place < length; place++) {
            op(Opcodes.DUP).push(place);
            element.accept(place);
            op(Opcodes.AASTORE);
        }
        return this;
    }

    Code newArray() {
        method.newarray(Type.getType(Value.class));
        return this;
    }

    /**
     * A loop over the list in a variable, at one unit of work for each element.
     *
     * @param body is given the variable of the element
     */
    Code each(int list, Span span, IntConsumer body) {
        Label again = new Label();
        Label end = new Label();
        int place = push(0).store(int.class);
        mark(again).load(place).load(list).call(ValueList.class, "size").jump(Opcodes.IF_ICMPGE, end);
        body.accept(
                work(span).load(list).load(place).call(ValueList.class, "get").store(Value.class));
        return increment(place).jump(Opcodes.GOTO, again).mark(end);
    }

    Code work(Span span) {
        return frame().constant(span).call(Frame.class, "work");
    }

    /** Calls a method of its own, so that the JVM compiles what is rare apart from what is frequent; pushes its result. */
    Code apart(Consumer<Code> body) {
        MethodType type = MethodType.methodType(Object.class, Frame.class);
        frame().method
                .invokestatic(
                        GeneratedClass.NAME, owner.staticMethod(type, body), type.toMethodDescriptorString(), false);
        return this;
    }

    Code function(MethodHandle function, Node[] arguments) {
        constant(function).frame();
        for (Node argument : arguments) {
            value(argument);
        }
        method.invokevirtual(
                Type.getInternalName(MethodHandle.class),
                "invokeExact",
                function.type().toMethodDescriptorString(),
                false);
        return this;
    }

    Code local(int local) {
        Integer variable = locals.get(local);
        return variable == null ? frame().push(local).call(Frame.class, "local") : load(variable);
    }

    /** Sets a local of a function to what is on the stack. */
    Code setLocal(int local) {
        return storeIn(locals.computeIfAbsent(local, any -> declare(Value.class)));
    }

    /** Writes the body of a lambda, in which a local is a variable. */
    void binding(int local, int variable, Runnable body) {
        Integer outer = locals.put(local, variable);
        body.run();
        locals.compute(local, (same, inner) -> outer);
    }

    /** Takes what is on the stack into a new variable, and gives its number. */
    int store(Class<?> type) {
        int variable = declare(type);
        storeIn(variable);
        return variable;
    }

    private int declare(Class<?> of) {
        Type type = Type.getType(of);
        int variable = nextVariable;
        variables.put(variable, type);
        nextVariable += type.getSize();
        return variable;
    }

    Code storeIn(int variable) {
        method.store(variable, variables.get(variable));
        return this;
    }

    Code load(int variable) {
        method.load(variable, variables.get(variable));
        return this;
    }

    Code increment(int variable) {
        method.iinc(variable, 1);
        return this;
    }

    Code frame() {
        method.visitVarInsn(Opcodes.ALOAD, frame);
        return this;
    }

    Code constant(Object constant) {
        owner.load(method, constant);
        return this;
    }

    Code push(int number) {
        method.iconst(number);
        return this;
    }

    Code pushLong(long number) {
        method.lconst(number);
        return this;
    }

    Code isAbsent() {
        return call(Node.class, "isAbsent");
    }

    /** Calls the one method of that name which a class declares. */
    Code call(Class<?> type, String name) {
        Method found = null;
        for (Method declared : METHODS.get(type)) {
            if (declared.getName().equals(name)
                    && !declared.isBridge()
                    && !Modifier.isPrivate(declared.getModifiers())) {
                if (found != null) {
                    throw new IllegalStateException(type + " has several methods " + name);
                }
                found = declared;
            }
        }
        if (found == null) {
            throw new IllegalStateException(type + " has no method " + name);
        }
        method.visitMethodInsn(
                Modifier.isStatic(found.getModifiers()) ? Opcodes.INVOKESTATIC : Opcodes.INVOKEVIRTUAL,
                Type.getInternalName(type),
                name,
                Type.getMethodDescriptor(found),
                type.isInterface());
        return this;
    }

    Code op(int opcode) {
        method.visitInsn(opcode);
        return this;
    }

    Code jump(int opcode, Label target) {
        method.visitJumpInsn(opcode, target);
        return this;
    }

    /** Jumps if the truth value on the stack is that one. */
    Code jumpIf(boolean truth, Label target) {
        return jump(truth ? Opcodes.IFNE : Opcodes.IFEQ, target);
    }

    Code mark(Label label) {
        method.mark(label);
        return this;
    }

    /** Returns what is on the stack. */
    Code leave() {
        return op(Opcodes.ARETURN);
    }
}
