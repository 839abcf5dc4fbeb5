package io.omerta.scenarios.program;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.study.ReplicationFindings;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The exchange of events and answers in one replication. */
final class Dialogue implements AutoCloseable {
    private static final int VERSION = 1;

    /** Provides a copy of the program. */
    @FunctionalInterface
    interface Responders {
        /** @param mustBeNew whether it may not have served another replication */
        Responder open(boolean mustBeNew);
    }

    private final ProgramSpec spec;
    private final Responders responders;
    private final Supervision supervision;
    private final Responder process;
    private final Consumer<byte[]> events;
    private @Nullable Responder second;
    private byte[] event = {};
    private boolean isProbe;
    private long compared;
    private String difference = "";

    Dialogue(ProgramSpec spec, Supervision supervision, Responders responders) {
        this.spec = spec;
        this.responders = responders;
        this.supervision = supervision;
        this.process = responders.open(false);
        this.events = spec.dialect() == null ? supervision.events() : line -> {};
        process.copyInputTo(supervision.events());
    }

    /** Only asks a program for its declaration. */
    static Declaration declaration(ProgramSpec spec, int nodes) {
        try (Dialogue dialogue = new Dialogue(spec, Supervision.NONE, spec::responder)) {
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
        events.accept(event);
        try {
            byte[] answer = process.reset(event, isProbe, supervision.showsErrors());
            Declaration declaration = Declaration.of(Effect.parse(answer));
            process.requireOneLine();
            if (supervision.comparedEvents() > 0) {
                second = responders.open(true);
                second.reset(event, false, false);
            }
            return declaration;
        } catch (NoAnswer failure) {
            throw new InvalidInputException(
                    (second == null ? "" : "in a second process that runs at the same time, ")
                            + (second == null ? process : second).describe(failure, event),
                    failure);
        } catch (InvalidAnswer wrong) {
            throw refusal(wrong);
        }
    }

    /** Sends one line and returns the effects. */
    List<Effect> ask(byte[] line) throws NoAnswer {
        event = line;
        events.accept(line);
        byte[] answer;
        try {
            answer = process.ask(line);
        } catch (NoAnswer failure) {
            compare(new byte[0]);
            throw new NoAnswer(process.describe(failure, event));
        }
        List<Effect> effects = Effect.parse(answer);
        process.requireOneLine();
        compare(answer);
        return effects;
    }

    boolean isSettingUp() {
        return process.isSettingUp();
    }

    /** What the program has printed during the last event. */
    String printed() {
        return process.printed();
    }

    /** @param answer empty if there was none */
    private void compare(byte[] answer) {
        if (second == null || !difference.isEmpty() || compared == supervision.comparedEvents()) {
            return;
        }
        compared++;
        byte[] other;
        try {
            other = second.ask(event);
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
            if (spec.dialect() != null) {
                // Its own tool does not ask a node to repeat itself, so this is our limit and no verdict.
                throw new InvalidInputException(
                        "the node cannot be simulated, since it does not repeat; sort what it takes from a set of objects, and avoid native extensions"
                                + difference.substring(difference.indexOf('\n')));
            }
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
        return new InvalidInputException("invalid answer from the program: " + process.describe(wrong, event), wrong);
    }

    @Override
    public void close() {
        process.close();
        if (second != null) {
            second.printed(); // or its next replication would show these lines
            second.close();
        }
    }
}
