package io.omerta.protocol.session;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.envelope.SealedMessage;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.RunningTimers;
import io.omerta.protocol.machine.Execution;
import io.omerta.protocol.machine.KnownResults;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.Referee;
import io.omerta.protocol.machine.Stepper;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One input of a node while it is taken: what it leads to is done only when it is in the journal. Used again for the next. */
final class Turn {
    /** A trigger that a machine calls in the same session. */
    record Call(Hash session, MachineEffect.Compose compose) {}

    private static final long NANOS_PER_MILLI = 1_000_000;

    private static final long CANCELLED = Long.MIN_VALUE;

    final Stepper stepper;
    final Referee referee;

    final NodeSurroundings surroundings;
    long nowNanos;
    Answers answers = Answers.UNKEPT;
    /** Whether the input is a message for several machines of the node. */
    boolean isForSeveral;

    /** Size of the window of the machine that takes a message, before that. */
    int windowBefore;

    private final List<Call> calls = new ArrayList<>(0);
    private int called;

    /** For each effect its message, or null if it is of a timer. */
    private @Nullable SealedMessage[] messages = new SealedMessage[8];

    /** For each effect of a timer the room that is lent for it. */
    private RunningTimers[] rooms = new RunningTimers[messages.length];

    /** For each effect two: the address or the name of the timer, and the delay or {@link #CANCELLED}. */
    private long[] numbers = new long[2 * messages.length];

    private int effects;
    private boolean changing;

    /** Only of an input that is taken again: the machines that took it, or what came of it; one may be there several times. */
    final List<SessionKey> touched = new ArrayList<>(2);

    /** Those that thereby ended, in order. */
    final List<SessionKey> ended = new ArrayList<>(0);

    /** The bodies of the blocks that were appended, in order. */
    final List<Struct> appended = new ArrayList<>(0);

    Turn(Execution execution, @Nullable KnownResults results, Hasher hasher, Verifier verifier) {
        this.surroundings = new NodeSurroundings(this, hasher, verifier);
        this.stepper = new Stepper(execution, results);
        this.referee = new Referee(new Stepper(execution));
    }

    Turn begin(long timeNanos, Answers given) {
        nowNanos = timeNanos;
        answers = given;

        effects = 0;
        changing = false;
        isForSeveral = false;
        if (calls.size() + touched.size() + ended.size() + appended.size() > 0) {
            called = 0;
            calls.clear();
            touched.clear();
            ended.clear();
            appended.clear();
        }
        return this;
    }

    long nowMillis() {
        return Math.floorDiv(nowNanos, NANOS_PER_MILLI);
    }

    long afterMillis(long delayMillis) {
        return nowNanos + delayMillis * NANOS_PER_MILLI;
    }

    /** Notes that the node is no longer what it was before this input. */
    void change() {
        changing = true;
    }

    boolean isChanging() {
        return changing;
    }

    void call(Call call) {
        calls.add(call);
    }

    @Nullable
    Call nextCall() {
        return called < calls.size() ? calls.get(called++) : null;
    }

    void send(int to, SealedMessage message) {
        then(message, to, 0);
    }

    void startTimer(RunningTimers room, long name, long delayNanos) {
        then(null, name, delayNanos);
        rooms[effects - 1] = room;
    }

    void cancelTimer(RunningTimers room, long name) {
        startTimer(room, name, CANCELLED);
    }

    private void then(@Nullable SealedMessage message, long subject, long delayNanos) {
        if (effects == messages.length) {
            messages = Arrays.copyOf(messages, 2 * effects);
            rooms = Arrays.copyOf(rooms, 2 * effects);
            numbers = Arrays.copyOf(numbers, 4 * effects);
        }
        messages[effects] = message;
        numbers[2 * effects] = subject;
        numbers[2 * effects + 1] = delayNanos;
        effects++;
    }

    void carryOut(Effects host) {
        for (int i = 0; i < effects; i++) {
            SealedMessage message = messages[i];
            if (message != null) {
                messages[i] = null;
                host.send((int) numbers[2 * i], message);
            } else if (numbers[2 * i + 1] == CANCELLED) {
                host.cancelTimer(rooms[i], numbers[2 * i]);
            } else {
                host.startTimer(rooms[i], numbers[2 * i], numbers[2 * i + 1]);
            }
        }
    }
}
