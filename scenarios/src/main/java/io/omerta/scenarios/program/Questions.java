package io.omerta.scenarios.program;

import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Asks a program questions that each stand alone, a line for a line. A program that fails is started again for the next. */
public final class Questions implements AutoCloseable {
    /** The program has exited, hung, or written an endless line. */
    public static final class Unanswered extends Exception {
        private static final long serialVersionUID = 1;

        private Unanswered(String message) {
            super(message);
        }
    }

    private final ProgramCommand program;
    private final BooleanSupplier showsErrors;
    private @Nullable ProgramProcess process;
    private boolean wasLate;

    /** @param showsErrors whether its standard error is passed on to ours */
    public Questions(ProgramCommand program, BooleanSupplier showsErrors) {
        this.program = program;
        this.showsErrors = showsErrors;
    }

    /** @throws io.omerta.scenarios.model.InvalidInputException if the program cannot be started */
    public String ask(String line) throws Unanswered {
        // Never one from the pool: nothing would reset its state.
        ProgramProcess asked = process == null ? ProcessPool.SHARED.start(program.launch()) : process;
        process = asked;
        wasLate = false;
        try {
            byte[] answer = asked.askPlainly((line + "\n").getBytes(StandardCharsets.UTF_8), program.timeoutNanos());
            return new String(answer, StandardCharsets.UTF_8);
        } catch (NoAnswer failure) {
            wasLate = asked.isTimedOut();
            close();
            throw new Unanswered(String.valueOf(failure.getMessage()));
        } catch (InvalidAnswer tooLong) {
            asked.kill();
            close();
            throw new Unanswered("the program's line is longer than 16 MiB; end each answer with a newline");
        } finally {
            String printed = asked.errors.take();
            if (showsErrors.getAsBoolean()) {
                printed.lines().forEach(System.err::println);
            }
        }
    }

    /** Whether the last question was unanswered because its time ran out. */
    public boolean wasLate() {
        return wasLate;
    }

    /** Ends the process, and says whether it has written more answers than it had questions. */
    public boolean closeWithSurplus() {
        try {
            return process != null && process.hasAnswered() && process.answersUnasked();
        } finally {
            close();
        }
    }

    /** Ends the process. After a line that was not meant as an answer, its output can no longer be matched to questions. */
    @Override
    public void close() {
        if (process != null) {
            ProcessPool.SHARED.discard(process);
            process = null;
        }
    }
}
