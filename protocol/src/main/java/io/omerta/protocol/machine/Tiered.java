package io.omerta.protocol.machine;

import org.jspecify.annotations.Nullable;

/**
 * A piece of a machine that is interpreted at first and gets a generated class when it is used often. Threads share it without a
 * lock: a count that is lost, or a class that is generated twice, changes no result.
 */
abstract class Tiered {
    /** Making a class, and the JVM's compiling it, cost about what so many uses gain. */
    private static final int USES_BEFORE_GENERATION = 500;

    /** What a generated class extends. It has no state. */
    abstract static class Routine {
        abstract @Nullable Object run(Frame frame);
    }

    private int uses;
    private boolean isTooLarge;
    private @Nullable Routine generated;

    /** Writes what does the same as the interpreter, and returns its result. */
    abstract void write(Code code);

    /** What runs in place of the interpreter, or null if nothing does. */
    final @Nullable Routine routine(Frame frame) {
        if (frame.execution == Execution.INTERPRETED) {
            return null;
        }
        Routine routine = generated;
        return routine != null ? routine : generatedIfDue(frame.execution);
    }

    private @Nullable Routine generatedIfDue(Execution execution) {
        if (!isTooLarge && (execution == Execution.GENERATED || ++uses >= USES_BEFORE_GENERATION)) {
            try {
                generated = GeneratedClass.routine(this::write);
            } catch (GeneratedClass.TooLargeException beyondTheJvm) {
                isTooLarge = true;
            }
        }
        return generated;
    }
}
