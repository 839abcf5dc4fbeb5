package io.omerta.scenarios.program;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Saves round trips: sends a process the present event together with those that will follow, and keeps their answers until they are
 * asked for. The replication runs as it does without batches, and gets an answer only for the very line that it was given to.
 *
 * <p>If a process prints, exits or hangs during a batch, nobody knows at which event. Another process is then brought to the state before
 * the batch, and gets the remaining events one by one.
 */
final class Batching implements Responder {
    private static final int EVENTS_MAX = 256;

    /** See {@link ProgramCopy#reaches}. */
    @FunctionalInterface
    interface Repetition {
        boolean reachesPresent(Function<Forecast, Responder> program);
    }

    private final Supplier<PooledProcess> processes;
    private final Forecast forecast;
    private final Repetition repetition;

    /** In a copy, how many events it is to answer; else negative. */
    private final long copied;

    private PooledProcess process;
    private long answered;
    private List<byte[]> events = List.of();
    private List<byte[]> answers = List.of();
    private int taken;
    private String printed = "";

    /** Follows the number that the program answers, since it reads the others in vain. */
    private int eventsMax = 2;

    private boolean isGivenUp;

    /** Why a batch has failed, and the number of answers by which single events must have failed too. */
    private @Nullable Exception unexplained;

    private long explainedBy;

    Batching(Supplier<PooledProcess> processes, Forecast forecast, Repetition repetition) {
        this(processes, forecast, repetition, -1);
    }

    private Batching(Supplier<PooledProcess> processes, Forecast forecast, Repetition repetition, long copied) {
        this.processes = processes;
        this.forecast = forecast;
        this.repetition = repetition;
        this.copied = copied;
        this.process = processes.get();
    }

    @Override
    public byte[] reset(byte[] event, boolean isProbe, boolean showsErrors) throws NoAnswer {
        return process.reset(event, isProbe, showsErrors);
    }

    @Override
    public byte[] ask(byte[] event) throws NoAnswer {
        if (answered == copied) {
            throw new NoAnswer("the copy has caught up");
        }
        if (taken == answers.size()) {
            answers = List.of();
            taken = 0;
            events = isGivenUp ? List.of() : forecast.from(event, room());
            if (events.size() > 1) {
                askBatch();
            }
        }
        byte[] answer = answers.isEmpty() ? askAlone(event) : take(event);
        answered++;
        return answer;
    }

    private int room() {
        return copied < 0 ? eventsMax : (int) Math.min(eventsMax, copied - answered);
    }

    private byte[] take(byte[] event) {
        byte[] foreseen = events.get(taken);
        if (!Arrays.equals(event, foreseen)) {
            throw new InvalidAnswer("it went too far in a batch, and answered " + Excerpt.of(foreseen, 0)
                    + " although another event comes first; end a batch where its earlier effects can change the next event,"
                    + " or remove \"batches\" from \"uses\"");
        }
        return answers.get(taken++);
    }

    private byte[] askAlone(byte[] event) throws NoAnswer {
        if (unexplained != null && answered == explainedBy) {
            String message = "only in a batch, not when it was given the same events one by one: ";
            if (unexplained instanceof InvalidAnswer) {
                throw new InvalidAnswer(message + unexplained.getMessage());
            }
            throw new NoAnswer(message + unexplained.getMessage());
        }
        eventsMax = Math.max(2, eventsMax);
        try {
            return process.ask(event);
        } finally {
            printed = process.printed();
        }
    }

    /** Leaves no answers if the batch has been undone. */
    private void askBatch() throws NoAnswer {
        byte[] line;
        try {
            line = process.ask(Batch.line(events));
        } catch (NoAnswer failure) {
            undo(failure, !process.isTimedOut());
            return;
        } catch (InvalidAnswer tooLong) {
            undo(tooLong, false);
            return;
        }
        try {
            process.requireOneLine();
            answers = Batch.answers(line, events.size());
        } catch (InvalidAnswer wrong) {
            undo(wrong, true);
            return;
        }
        int count = answers.size();
        eventsMax = Math.min(EVENTS_MAX, count < events.size() ? count + count / 2 : Math.max(eventsMax, 2 * count));
        printed = process.printed();
        if (!printed.isEmpty() && copied < 0 && replaceProcess()) {
            answers = List.of();
        }
    }

    /** @param mustRecur false if the batch may just have been too long */
    private <Failure extends Exception> void undo(Failure failure, boolean mustRecur) throws Failure {
        process.kill();
        printed = process.printed();
        if (copied >= 0 || !replaceProcess()) {
            throw failure;
        }
        unexplained = mustRecur ? failure : null;
        explainedBy = answered + events.size();
    }

    /** False if the program does not repeat itself. All that is left then is to blame the batch's first event. */
    private boolean replaceProcess() {
        isGivenUp = true;
        PooledProcess spare = processes.get();
        try {
            if (!repetition.reachesPresent(own -> new Batching(() -> spare, own, repetition, answered))) {
                spare.close();
                return false;
            }
        } catch (RuntimeException interrupted) {
            spare.close();
            throw interrupted;
        }
        process.close();
        process = spare;
        return true;
    }

    @Override
    public void requireOneLine() {
        process.requireOneLine();
    }

    @Override
    public String printed() {
        String text = printed;
        printed = "";
        return text;
    }

    @Override
    public String describe(Exception failure, byte[] event) {
        return taken == 0
                ? process.describe(failure, event)
                : process.describe(failure, event, Excerpt.of(answers.get(taken - 1), 0));
    }

    @Override
    public void kill() {
        process.kill();
    }

    @Override
    public void close() {
        if (copied < 0) {
            process.close();
        }
    }
}
