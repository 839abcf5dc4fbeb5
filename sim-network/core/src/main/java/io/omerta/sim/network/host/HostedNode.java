package io.omerta.sim.network.host;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.HostLimits;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.host.Rejection;
import io.omerta.protocol.host.RunningTimers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One node of a host: its machine, its journal, its timers, and what waits for the journal. */
final class HostedNode implements Effects {
    /** A shorter journal is taken again as it is. */
    private static final long COMPACTED_FROM_BYTES = 1 << 20;

    private final SimHost host;
    private final int self;
    private final HostLimits limits;

    private @Nullable Machine machine;
    private boolean inCall;

    private final List<Parcel> journal = new ArrayList<>();
    private long journalBytes;

    /** What was left of it when it was last compacted. */
    private long compactedBytes;
    /** Entries that are not durable yet, each followed by the messages that wait for it. */
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    private int waitingMessages;

    private final RunningTimers timers = new RunningTimers();
    private long runs;

    /** Not where nodes restart: to cancel what is noted in borrowed room takes a search of all pending events. */
    private boolean borrowsRoom;

    /** In its own room and in borrowed room. */
    private int runningTimers;

    /** Commands that have arrived but may still have to wait for the end of a pause. */
    private final Map<Long, Input.Command> commands = new LinkedHashMap<>();

    private long commandsQueued;

    private sealed interface Waiting {
        record Entry(Parcel bytes) implements Waiting {}

        record Message(int to, Parcel bytes) implements Waiting {}
    }

    HostedNode(SimHost host, int self, HostLimits limits) {
        this.host = host;
        this.self = self;
        this.limits = limits;
    }

    @Nullable
    Machine machine() {
        return machine;
    }

    List<byte[]> journal() {
        return journal.stream().map(Parcel::bytes).toList();
    }

    /** Compacts the journal if it is long and has doubled since the last time: else each restart would cost all that went before. */
    void compact(UnaryOperator<List<byte[]>> compaction) {
        if (journalBytes > Math.max(COMPACTED_FROM_BYTES, 2 * compactedBytes)) {
            replaceJournal(compaction.apply(journal()));
            compactedBytes = journalBytes;
        }
    }

    void replaceJournal(List<byte[]> entries) {
        loseJournal();
        entries.forEach(entry -> keep(new Parcel.Bytes(entry)));
    }

    void start(Machine fresh) {
        machine = fresh;
        borrowsRoom = !keepsEntries() && fresh.lendsRoomForTimers();
        give(new Input.Start(
                journal.stream().map(entry -> entry.bytes().clone()).toList()));
    }

    /** The machine is gone, with everything that is not in the journal. */
    void stop() {
        machine = null;
        waiting.clear();
        waitingMessages = 0;
        if (runningTimers > timers.count()) {
            host.cancelTimersOf(self);
        }
        timers.clear(host::cancelTimer);
        runningTimers = 0;
        commands.values().forEach(command -> host.lose(self, command));
        commands.clear();
    }

    void loseJournal() {
        journal.clear();
        journalBytes = 0;
        compactedBytes = 0;
    }

    /** Gives the machine an input; nothing happens if none is running. */
    void give(Input input) {
        if (machine != null) {
            inCall = true;
            machine.on(host.clockNanos(self), input, this);
            inCall = false;
        }
    }

    /** The same for a message. */
    void give(int from, Parcel message) {
        if (machine != null) {
            inCall = true;
            machine.onMessage(host.clockNanos(self), from, message, this);
            inCall = false;
        }
    }

    /** A timer that was replaced or cancelled while it waited at a paused node is not found, and comes to nothing. */
    void timerRanOut(long run, @Nullable Object body) {
        if (body instanceof Input.TimerFired fired) {
            int place = timers.named(fired.timer());
            if (place != RunningTimers.NONE && timers.run(place) == run) {
                forget(timers, place);
                give(fired);
            }
        } else if (body instanceof RunningTimers room && machine != null) {
            int place = room.startedAs(run);
            if (place != RunningTimers.NONE) {
                long timer = room.name(place);
                forget(room, place);
                inCall = true;
                machine.onTimer(host.clockNanos(self), room, timer, this);
                inCall = false;
            }
        }
    }

    private void forget(RunningTimers room, int place) {
        room.remove(place);
        runningTimers--;
    }

    /** Keeps a command; gives the number to take it with. */
    long queueCommand(Input.Command command) {
        commands.put(commandsQueued, command);
        return commandsQueued++;
    }

    void takeCommand(long number) {
        Input.Command command = commands.remove(number);
        if (command != null) { // null if the machine was stopped meanwhile
            give(command);
        }
    }

    /** The oldest entry that waits has become durable; what waited for it leaves. */
    void oldestEntryIsDurable() {
        if (waiting.poll() instanceof Waiting.Entry entry) { // empty if the machine was stopped meanwhile
            keep(entry.bytes());
        }
        while (waiting.peek() instanceof Waiting.Message message) {
            waiting.remove();
            waitingMessages--;
            host.dispatch(self, message.to(), message.bytes());
        }
    }

    private void keep(Parcel durable) {
        if (host.keepsJournals()) {
            journal.add(durable);
            journalBytes += durable.length();
        }
    }

    /** Whether the machine may still have effects in this call. */
    private boolean mayAct() {
        if (!inCall) {
            throw new IllegalStateException(
                    "node " + self + ": a state machine used its effects after the call had returned");
        }
        return machine != null;
    }

    @Override
    public void send(int to, byte[] payload) {
        send(to, new Parcel.Bytes(payload.clone()));
    }

    @Override
    public void send(int to, Parcel payload) {
        if (!mayAct()) {
            return;
        }
        if (payload.length() > limits.maxPayloadBytes()) {
            host.reject(self, Rejection.MESSAGE_TOO_LARGE);
        } else if (!host.isPeer(to)) {
            host.reject(self, Rejection.UNKNOWN_PEER);
        } else if (host.journalIsDurableAtOnce() || waiting.isEmpty()) {
            host.dispatch(self, to, payload);
        } else if (waitingMessages == limits.maxWaitingMessages()) {
            host.reject(self, Rejection.TOO_MANY_WAITING);
        } else {
            waiting.add(new Waiting.Message(to, payload));
            waitingMessages++;
        }
    }

    @Override
    public void startTimer(long timer, long delayNanos) {
        startTimer(timers, timer, delayNanos);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // its own timers, not lent ones
    public void startTimer(RunningTimers lent, long timer, long delayNanos) {
        if (!mayAct()) {
            return;
        }
        cancelTimer(lent, timer);
        if (runningTimers == limits.maxTimers()) {
            host.reject(self, Rejection.TOO_MANY_TIMERS);
            return;
        }
        RunningTimers room = borrowsRoom ? lent : timers;
        long run = runs++;
        runningTimers++;
        room.add(
                timer,
                run,
                host.startTimer(self, delayNanos, run, room == timers ? new Input.TimerFired(timer) : room));
    }

    @Override
    public void cancelTimer(long timer) {
        cancelTimer(timers, timer);
    }

    @Override
    public void cancelTimer(RunningTimers lent, long timer) {
        RunningTimers room = borrowsRoom ? lent : timers;
        int place = mayAct() ? room.named(timer) : RunningTimers.NONE;
        if (place != RunningTimers.NONE) {
            host.cancelTimer(room.handle(place));
            forget(room, place);
        }
    }

    @Override
    public void append(byte[] entry) {
        append(new Parcel.Bytes(entry.clone()));
    }

    @Override
    public void append(Parcel entry) {
        if (!mayAct()) {
            return;
        }
        if (entry.length() > limits.maxPayloadBytes()) {
            host.reject(self, Rejection.ENTRY_TOO_LARGE);
            stop();
        } else if (host.journalIsDurableAtOnce()) {
            keep(entry);
        } else {
            waiting.add(new Waiting.Entry(entry));
            host.startDurability(self);
        }
    }

    /** An entry that becomes durable later delays messages, kept or not. */
    @Override
    public boolean keepsEntries() {
        return host.keepsJournals() || !host.journalIsDurableAtOnce();
    }

    @Override
    public void emit(String event, byte[] detail) {
        if (mayAct()) {
            host.emit(self, event, detail.clone());
        }
    }
}
