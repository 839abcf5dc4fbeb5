package io.omerta.protocol.machine;

import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Value;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.CodeSizeEvaluator;

/**
 * A class while it is written. It becomes a hidden class of this package, which is unloaded with the transaction that it belongs
 * to. No text of a protocol goes into it: names and values are objects that it holds as constants.
 */
final class GeneratedClass {
    /** What was to be generated is beyond what the JVM compiles, and stays with the interpreter. */
    static final class TooLargeException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    static final String NAME = "io/omerta/protocol/machine/Generated";

    /** HotSpot leaves longer methods to its own interpreter, which is slower than ours. */
    private static final int METHOD_BYTES_MAX = 8000;

    private static final int PARAMETERS_MAX = 200;

    /** So many are set by one initialiser within the 64 KiB of a method. */
    private static final int CONSTANTS_MAX = 4000;

    private static final String ROUTINE = Type.getInternalName(Tiered.Routine.class);

    private final ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES) {
        /** Only values of different classes ever meet. */
        @Override
        protected String getCommonSuperClass(String one, String other) {
            return Type.getInternalName(Value.class);
        }
    };

    private final List<Object> constants = new ArrayList<>();
    private int methods;

    private GeneratedClass() {
        writer.visit(Opcodes.V17, Opcodes.ACC_FINAL | Opcodes.ACC_SUPER, NAME, null, ROUTINE, null);
    }

    /** @throws TooLargeException if the body, or a function that it calls, is */
    static Tiered.Routine routine(Consumer<Code> body) {
        GeneratedClass made = new GeneratedClass();
        made.method(0, "run", MethodType.methodType(Object.class, Frame.class), body);
        try {
            return (Tiered.Routine)
                    made.define().lookupClass().getDeclaredConstructor().newInstance();
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException("a generated class cannot be used", impossible);
        }
    }

    /** A method of the type {@link #functionType}. */
    static MethodHandle function(int parameters, Consumer<Code> body) {
        GeneratedClass made = new GeneratedClass();
        MethodType type = functionType(parameters);
        String name = made.staticMethod(type, body);
        try {
            MethodHandles.Lookup lookup = made.define();
            return lookup.findStatic(lookup.lookupClass(), name, type);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException("a generated function cannot be used", impossible);
        }
    }

    /** From a frame and so many values to a value. */
    static MethodType functionType(int parameters) {
        if (parameters > PARAMETERS_MAX) {
            throw new TooLargeException();
        }
        return MethodType.methodType(Value.class, Frame.class)
                .appendParameterTypes(Collections.nCopies(parameters, Value.class));
    }

    /** Adds a method whose first parameter is the frame; gives its name. */
    String staticMethod(MethodType type, Consumer<Code> body) {
        String name = "part" + methods++;
        method(Opcodes.ACC_STATIC, name, type, body);
        return name;
    }

    private void method(int access, String name, MethodType type, Consumer<Code> body) {
        CodeSizeEvaluator method =
                new CodeSizeEvaluator(writer.visitMethod(access, name, type.toMethodDescriptorString(), null, null));
        method.visitCode();
        body.accept(new Code(this, method, access == Opcodes.ACC_STATIC ? 0 : 1, type.parameterCount() - 1));
        if (method.getMinSize() > METHOD_BYTES_MAX) {
            throw new TooLargeException();
        }
        end(method);
    }

    /** Pushes an object from a static final field, which the JVM's compilers take for a constant. */
    @SuppressWarnings("ReferenceEquality")
    void load(MethodVisitor method, Object constant) {
        int place = 0;
        while (place < constants.size() && constants.get(place) != constant) {
            place++;
        }
        if (place == CONSTANTS_MAX) {
            throw new TooLargeException();
        }
        if (place == constants.size()) {
            constants.add(constant);
        }
        method.visitFieldInsn(
                Opcodes.GETSTATIC, NAME, "constant" + place, typeOf(constant).getDescriptor());
    }

    /** Its class, or the public one that it extends where that is hidden in another package. */
    private static Type typeOf(Object constant) {
        if (constant instanceof Signature) {
            return Type.getType(Signature.class);
        }
        return Type.getType(constant instanceof MethodHandle ? MethodHandle.class : constant.getClass());
    }

    /** Called by a generated class when it is initialised. */
    static Object[] constantsOf(MethodHandles.Lookup generated) throws IllegalAccessException {
        return MethodHandles.classData(generated, "_", Object[].class);
    }

    private MethodHandles.Lookup define() throws IllegalAccessException {
        MethodVisitor constructor = writer.visitMethod(0, "<init>", "()V", null, null);
        constructor.visitVarInsn(Opcodes.ALOAD, 0);
        constructor.visitMethodInsn(Opcodes.INVOKESPECIAL, ROUTINE, "<init>", "()V", false);
        constructor.visitInsn(Opcodes.RETURN);
        end(constructor);

        MethodVisitor initialiser = writer.visitMethod(Opcodes.ACC_STATIC, "<clinit>", "()V", null, null);
        Code code = new Code(this, initialiser, 0, 0)
                .call(MethodHandles.class, "lookup")
                .call(GeneratedClass.class, "constantsOf");
        for (int place = 0; place < constants.size(); place++) {
            Type type = typeOf(constants.get(place));
            writer.visitField(
                    Opcodes.ACC_STATIC | Opcodes.ACC_FINAL, "constant" + place, type.getDescriptor(), null, null);
            code.op(Opcodes.DUP).push(place).op(Opcodes.AALOAD);
            initialiser.visitTypeInsn(Opcodes.CHECKCAST, type.getInternalName());
            initialiser.visitFieldInsn(Opcodes.PUTSTATIC, NAME, "constant" + place, type.getDescriptor());
        }
        code.op(Opcodes.RETURN);
        end(initialiser);
        return MethodHandles.lookup().defineHiddenClassWithClassData(writer.toByteArray(), constants.toArray(), true);
    }

    private static void end(MethodVisitor method) {
        method.visitMaxs(0, 0);
        method.visitEnd();
    }
}
