package io.omerta.node.recording;

import io.omerta.node.store.FileJournal;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.wire.Fingerprint;
import java.nio.BufferUnderflowException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets a machine take again what was recorded, without effects, and compares what it would do and what state it comes to. */
public final class Replay {
    /**
     * The machine that takes the inputs again.
     *
     * @param state of it; asked after each input
     */
    public record Subject(Machine machine, Supplier<Fingerprint> state) {}

    /**
     * What came of a replay.
     *
     * @param steps inputs that were taken with the same outcome
     * @param state at the end, or null if there was no input
     * @param difference the first one, in words; null if there is none
     */
    public record Result(int steps, @Nullable Fingerprint state, @Nullable String difference) {}

    private Replay() {}

    /**
     * Replays a recording.
     *
     * @param subject makes a machine that has taken no input, whose ports are those of the recording
     * @throws io.omerta.node.store.JournalException if the file is damaged
     * @throws NoRecordingException if it is no recording
     */
    public static Result run(Path file, Function<RecordedPorts, Subject> subject) {
        return run(file, subject, nowNanos -> {});
    }

    /**
     * The same for somebody who watches.
     *
     * @param clock is told what the machine's clock showed before the machine takes each input
     */
    public static Result run(Path file, Function<RecordedPorts, Subject> subject, LongConsumer clock) {
        List<Step> steps = steps(file);
        Heard heard = Heard.replayed();
        Subject again = subject.apply(new RecordedPorts(heard));
        Fingerprint state = null;
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            heard.prepare(step.heard());
            clock.accept(step.nowNanos());
            String difference = difference(step, again, heard);
            state = again.state().get();
            if (difference == null && !state.equals(step.state())) {
                difference = "reaches state " + state + ", but the recording has " + step.state();
            }
            if (difference != null) {
                return new Result(i, state, "input " + (i + 1) + ", " + step.inWords() + ": " + difference);
            }
        }
        return new Result(steps.size(), state, null);
    }

    private static @Nullable String difference(Step step, Subject again, Heard heard) {
        EffectsDigest digest = new EffectsDigest(new NoEffects());
        try {
            again.machine().on(step.nowNanos(), step.input(), digest);
        } catch (RuntimeException e) {
            return "fails: " + e.getMessage();
        }
        if (!heard.isExhausted()) {
            return "does not ask for all that was asked for when it was recorded";
        }
        return Arrays.equals(digest.value(), step.effects()) ? null : "its effects differ from the recording";
    }

    private static List<Step> steps(Path file) {
        List<Step> steps = new ArrayList<>();
        List<byte[]> journal = new ArrayList<>();
        for (byte[] entry : FileJournal.read(file)) {
            if (entry.length > 0 && entry[0] == Recorder.JOURNAL_ENTRY) {
                journal.add(Arrays.copyOfRange(entry, 1, entry.length));
            } else {
                try {
                    steps.add(Step.decode(entry, journal));
                } catch (BufferUnderflowException | IllegalArgumentException e) {
                    throw new NoRecordingException(file, e);
                }
                journal.clear();
            }
        }
        return steps;
    }
}
