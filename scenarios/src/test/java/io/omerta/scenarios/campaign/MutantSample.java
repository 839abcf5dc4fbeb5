package io.omerta.scenarios.campaign;

import io.omerta.sim.agents.llm.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.GregorMutater;
import org.pitest.mutationtest.engine.gregor.config.Mutator;
import org.pitest.reloc.asm.ClassReader;
import org.pitest.reloc.asm.ClassWriter;
import org.pitest.reloc.asm.Opcodes;
import org.pitest.reloc.asm.Type;
import org.pitest.reloc.asm.tree.AbstractInsnNode;
import org.pitest.reloc.asm.tree.ClassNode;
import org.pitest.reloc.asm.tree.LdcInsnNode;
import org.pitest.reloc.asm.tree.MethodInsnNode;
import org.pitest.reloc.asm.tree.MethodNode;

/** Mutants by PIT's default operators, in an order that follows from a seed. */
final class MutantSample {
    private static final List<String> GENERATED = List.of("<clinit>", "equals", "hashCode", "toString");

    /** PIT's engine also replaces a returned constant by itself. */
    private static final Map<String, Integer> RETURNED = Map.of(
            "boolean return with true",
            Opcodes.ICONST_1,
            "boolean return with false",
            Opcodes.ICONST_0,
            "int return with 0",
            Opcodes.ICONST_0,
            "long return with 0",
            Opcodes.LCONST_0,
            "value with null",
            Opcodes.ACONST_NULL);

    private final ClassloaderByteArraySource source = ClassloaderByteArraySource.fromContext();
    private final GregorMutater mutater =
            new GregorMutater(source, method -> !GENERATED.contains(method.getName()), Mutator.newDefaults());

    /** A mutant keeps its rank when other methods change. */
    List<MutationDetails> shuffled(List<String> classes, long seed) {
        SortedMap<String, MutationDetails> byRank = new TreeMap<>();
        for (String name : classes) {
            ClassNode type = read(name);
            mutater.findMutations(ClassName.fromString(name)).stream()
                    .filter(mutant -> !isTrivial(type, mutant))
                    .forEach(mutant -> byRank.put(Json.sha256(seed + " " + mutant.getId()), mutant));
        }
        return List.copyOf(byRank.values());
    }

    private static boolean isTrivial(ClassNode type, MutationDetails mutant) {
        AbstractInsnNode before = instruction(type, mutant).getPrevious();
        String change = mutant.getDescription();
        return (type.recordComponents != null
                        && type.recordComponents.stream()
                                .anyMatch(component -> component.name.equals(mutant.getMethod())))
                || RETURNED.entrySet().stream()
                        .anyMatch(constant ->
                                change.contains(constant.getKey()) && before.getOpcode() == constant.getValue())
                || (change.contains(".empty")
                        && before instanceof MethodInsnNode call
                        && call.desc.startsWith("()")
                        && call.name.matches("of|empty.*"));
    }

    static String describe(MutationDetails mutant) {
        return mutant.getFilename() + ":" + mutant.getLineNumber() + " " + mutant.getMethod() + ": "
                + mutant.getDescription().replaceAll(" for \\S+$|[a-z/]+/", "");
    }

    /** Writes the mutated class below a folder of the class path. */
    void writeMutated(MutationDetails mutant, Path folder) throws IOException {
        write(
                folder,
                mutant.getClassName().asInternalName(),
                mutater.getMutation(mutant.getId()).getBytes());
    }

    /** Writes the unchanged classes with a call of {@link MutantProbes#hit} before the instruction of each mutant. */
    void writeProbed(List<MutationDetails> mutants, Path folder) throws IOException {
        Map<String, ClassNode> types = new TreeMap<>();
        Function<MutationDetails, ClassNode> typeOf =
                mutant -> types.computeIfAbsent(mutant.getClassName().asJavaName(), this::read);
        List<AbstractInsnNode> sites = mutants.stream()
                .map(mutant -> instruction(typeOf.apply(mutant), mutant))
                .toList();
        for (int i = 0; i < mutants.size(); i++) {
            MethodNode method = method(typeOf.apply(mutants.get(i)), mutants.get(i));
            method.instructions.insertBefore(sites.get(i), new LdcInsnNode(i));
            method.instructions.insertBefore(
                    sites.get(i),
                    new MethodInsnNode(Opcodes.INVOKESTATIC, Type.getInternalName(MutantProbes.class), "hit", "(I)V"));
        }
        for (ClassNode type : types.values()) {
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            type.accept(writer);
            write(folder, type.name, writer.toByteArray());
        }
    }

    private ClassNode read(String name) {
        ClassNode type = new ClassNode();
        new ClassReader(source.getBytes(name).orElseThrow()).accept(type, ClassReader.EXPAND_FRAMES);
        return type;
    }

    private static MethodNode method(ClassNode type, MutationDetails mutant) {
        return type.methods.stream()
                .filter(method -> method.name.equals(mutant.getMethod())
                        && method.desc.equals(mutant.getId().getLocation().getMethodDesc()))
                .findFirst()
                .orElseThrow();
    }

    private static AbstractInsnNode instruction(ClassNode type, MutationDetails mutant) {
        return method(type, mutant).instructions.get(mutant.getInstructionIndex());
    }

    private static void write(Path folder, String name, byte[] bytes) throws IOException {
        Path file = folder.resolve(name + ".class");
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
    }
}
