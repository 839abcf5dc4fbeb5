package io.omerta.scenarios.program;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.study.ReplicationFindings;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The exchange of events and answers in one replication. */
final class Dialogue implements AutoCloseable {
    private static final int VERSION = 1;

    private final ProgramSpec spec;
    private final Supervision supervision;
    private ProgramProcess process;
    private @Nullable ProgramProcess second;
    private byte[] event = {};
    private boolean isProbe;
    private long compared;
    private String difference = "";

    Dialogue(ProgramSpec spec, Supervision supervision) {
        this.spec = spec;
        this.supervision = supervision;
        this.process = ProcessPool.SHARED.borrow(spec.launch());
    }

    /** Only asks a program for its declaration. */
    static Declaration declaration(ProgramSpec spec, int nodes) {
        try (Dialogue dialogue = new Dialogue(spec, Supervision.NONE)) {
            dialogue.isProbe = true;
            return dialogue.reset(1, nodes);
        }
    }

    /**
     * Begins a replication.
     *
     * @throws InvalidInputException if the program fails this early: no fault or schedule is to blame
     */
    Declaration reset(long seed, int nodes) {
        event = ("{\"event\":\"reset\",\"version\":" + VERSION + ",\"seed\":" + seed + ",\"nodes\":" + nodes
                        + ",\"settings\":" + spec.settingsJson() + "}\n")
                .getBytes(StandardCharsets.UTF_8);
        supervision.events().accept(event);
        try {
            byte[] answer = answerToReset();
            Declaration declaration = Declaration.of(Effect.parse(answer));
            process.requireOneLine();
            if (supervision.comparedEvents() > 0) {
                second = ProcessPool.SHARED.start(spec.launch());
                second.ask(event, spec.timeoutNanos());
            }
            return declaration;
        } catch (NoAnswer failure) {
            throw new InvalidInputException(
                    (second == null ? "" : "in a second process that runs at the same time, ")
                            + describe(failure, second == null ? process : second),
                    failure);
        } catch (InvalidAnswer wrong) {
            throw refusal(wrong);
        }
    }

    private byte[] answerToReset() throws NoAnswer {
        boolean isReused = process.hasAnswered();
        process.errors.restart();
        try {
            byte[] answer =
                    isProbe ? process.probe(event, spec.timeoutNanos()) : process.ask(event, spec.timeoutNanos());
            process.errors.afterReset(!isReused, supervision.showsErrors());
            return answer;
        } catch (NoAnswer failure) {
            if (!isReused) {
                throw failure;
            }
            // A program may exit after "end".
            ProgramProcess ended = process;
            process = ProcessPool.SHARED.start(spec.launch());
            ProcessPool.SHARED.release(ended);
            return answerToReset();
        }
    }

    /** Sends one line and returns the effects. */
    List<Effect> ask(byte[] line) throws NoAnswer {
        event = line;
        supervision.events().accept(line);
        byte[] answer;
        try {
            answer = process.ask(line, spec.timeoutNanos());
        } catch (NoAnswer failure) {
            compare(new byte[0]);
            throw new NoAnswer(describe(failure, process));
        }
        List<Effect> effects = Effect.parse(answer);
        process.requireOneLine();
        compare(answer);
        return effects;
    }

    /** What the program has printed during the last event. */
    String printed() {
        return process.errors.take();
    }

    /** @param answer empty if there was none */
    private void compare(byte[] answer) {
        if (second == null || !difference.isEmpty() || compared == supervision.comparedEvents()) {
            return;
        }
        compared++;
        byte[] other;
        try {
            other = second.ask(event, spec.timeoutNanos());
            second.requireOneLine();
        } catch (NoAnswer failure) {
            other = new byte[0];
        }
        int position = Arrays.mismatch(answer, other);
        if (position >= 0 && !Effect.areAlike(answer, other)) {
            difference = "two processes first differ at event " + compared
                    + "; usual causes are unseeded randomness, the system clock, hash table order, threads, and state that survives a reset"
                    + "\n  event: " + Excerpt.of(event, 0)
                    + "\n  one answer: " + shown(answer, position)
                    + "\n  the other:  " + shown(other, position);
        }
    }

    private static String shown(byte[] answer, int position) {
        return answer.length == 0 ? "none, it exited or hung" : Excerpt.of(answer, position);
    }

    /** Whether a second process answered alike; empty if there was none. */
    Optional<ReplicationFindings.Check> determinism() {
        return compared == 0
                ? Optional.empty()
                : Optional.of(new ReplicationFindings.Check(
                        ProgramModel.REPEATS,
                        "the program is deterministic",
                        difference.isEmpty(),
                        difference.isEmpty()
                                ? "a second process gave the same answers to " + compared + " events"
                                : difference));
    }

    /** Ends the program, whose output can no longer be matched to events. */
    InvalidInputException refusal(InvalidAnswer wrong) {
        process.kill();
        if (second != null) {
            second.kill();
        }
        return new InvalidInputException("invalid answer from the program: " + describe(wrong, process), wrong);
    }

    private String describe(Exception failure, ProgramProcess failed) {
        return failure.getMessage() + "\n  event: " + Excerpt.of(event, 0)
                + (failure instanceof NoAnswer && failed.line().isEmpty() ? "" : "\n  line:  " + failed.line())
                + "\n  " + failed.errors.describe();
    }

    @Override
    public void close() {
        ProcessPool.SHARED.release(process);
        if (second != null) {
            second.errors.take(); // or its next replication would show these lines
            ProcessPool.SHARED.release(second);
        }
    }
}
