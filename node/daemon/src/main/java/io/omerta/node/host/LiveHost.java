package io.omerta.node.host;

import io.omerta.node.share.FairQueue;
import io.omerta.node.store.JournalException;
import io.omerta.protocol.chain.Journal;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.HostLimits;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Rejection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One life of a machine, from its start to a stop or a crash. All inputs are taken on one thread. A restart is a new host
 * with the same journal.
 */
public final class LiveHost implements AutoCloseable {
    /**
     * What a host rests on.
     *
     * @param name of the threads
     * @param self the machine's own number: what it sends there comes back to it
     * @param inputsMax messages of others that may wait, see {@link FairQueue}; as many commands may
     * @param inputBytesMax length of all of them together
     * @param journal for this host alone; not closed by it
     */
    public record Setup(
            String name,
            int self,
            HostLimits limits,
            int inputsMax,
            long inputBytesMax,
            HostClock clock,
            Journal journal,
            Carrier carrier,
            HostListener listener) {}

    /** Entries that may be on their way to the disk while the machine goes on. */
    private static final long ENTRIES_AHEAD_MAX = 4_096;

    private static final long NANOS_PER_MILLI = 1_000_000;

    /** @param sinceNanos when it came, by {@link HostClock#elapsedNanos} */
    private record Waiting(long sinceNanos, Runnable task) {}

    private enum Phase {
        RUNNING,
        /** Takes what has arrived, brings everything to the disk, then ends. */
        CLOSING,
        HALTED
    }

    private final Setup setup;
    private final Machine machine;
    private final GroupCommit commit;
    private final Thread thread;

    private final Object lock = new Object();
    // Changed under the lock only.
    private final FairQueue<Integer, Waiting> inbox;
    private volatile long durableEntries;
    private volatile Phase phase = Phase.RUNNING;

    /** Asked and not answered yet. */
    private final Map<Long, CompletableFuture<?>> questions = new ConcurrentHashMap<>();

    private final AtomicLong questionsAsked = new AtomicLong();

    // Of the host's thread alone.
    private final Timers timers = new Timers();
    private final HeldMessages held = new HeldMessages();
    private final UnaskedEntries unasked = new UnaskedEntries();
    private final Carrier carrier;
    private long appendedEntries;

    private LiveHost(Setup setup, Machine machine) {
        this.setup = setup;
        this.machine = machine;
        this.inbox = new FairQueue<>(setup.inputsMax(), setup.inputBytesMax());
        this.carrier = new WithOneself(setup.carrier());
        this.commit = new GroupCommit(setup.name() + " journal", setup.journal(), this::advance, this::fail);
        this.thread = new Thread(this::run, setup.name());
        thread.setDaemon(true);
    }

    /**
     * Starts a machine that has taken no input yet, and returns when it has taken what the journal holds.
     *
     * @throws RuntimeException of the journal or the machine, if one of them does not take it
     */
    public static LiveHost start(Setup setup, Machine machine) {
        Input.Start start = new Input.Start(setup.journal().readAll());
        LiveHost host = new LiveHost(setup, machine);
        CompletableFuture<Void> started = new CompletableFuture<>();
        host.enter(0, () -> {
            try {
                host.give(start);
                started.complete(null);
            } catch (RuntimeException | Error e) {
                started.completeExceptionally(e);
                host.enterPhase(Phase.HALTED);
            }
        });
        host.thread.start();
        try {
            started.join();
        } catch (CompletionException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            if (cause instanceof JournalException ofDisk) {
                throw ofDisk;
            }
            throw new IllegalStateException(setup.name() + " cannot start: " + cause.getMessage(), cause);
        }
        return host;
    }

    /**
     * Gives the machine a message.
     *
     * @param payload the machine's to keep
     * @return whether there was room for it, and the machine runs
     */
    public boolean receive(int from, byte[] payload) {
        return enterFrom(from, payload.length, () -> give(new Input.MessageReceived(from, payload)));
    }

    private boolean enterFrom(int from, int bytes, Runnable task) {
        FairQueue.Offered offered;
        synchronized (lock) {
            if (phase != Phase.RUNNING) {
                return false;
            }
            Waiting input = new Waiting(setup.clock().elapsedNanos(), task);
            offered = from == setup.self()
                    ? new FairQueue.Offered(inbox.offerOwn(input, bytes), 0)
                    : inbox.offer(from, input, bytes);
            lock.notifyAll();
        }
        for (int lost = offered.displaced() + (offered.isTaken() ? 0 : 1); lost > 0; lost--) {
            setup.listener().rejected(Rejection.TOO_MANY_INPUTS);
        }
        return offered.isTaken();
    }

    /** Gives the machine a command; whether there was room for it, and the machine runs. */
    public boolean command(String name, byte[] argument) {
        Input.Command command = new Input.Command(name, argument.clone());
        Rejection refused = enter(argument.length, () -> give(command));
        if (refused != null) {
            setup.listener().rejected(refused);
        }
        return refused == null;
    }

    /** Looks at the machine between two inputs. Fails if the machine does not run, or too much is waiting. */
    public <T> CompletableFuture<T> look(Supplier<T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        long number = questionsAsked.incrementAndGet();
        questions.put(number, answer);
        Rejection refused = enter(0, () -> {
            questions.remove(number);
            answer.completeAsync(question, Runnable::run);
        });
        if (refused != null) {
            questions.remove(number);
            answer.completeExceptionally(new IllegalStateException(setup.name() + ": " + refused.label()));
        }
        return answer;
    }

    /** Like {@link #look}, at a moment when the journal holds exactly what the machine has appended. */
    public <T> CompletableFuture<T> lookWhenSynced(Supplier<T> question) {
        return look(() -> {
            awaitSync();
            held.release(durableEntries, carrier);
            return question.get();
        });
    }

    private void awaitSync() {
        commit.write();
        synchronized (lock) {
            try {
                while (phase != Phase.HALTED && durableEntries < appendedEntries) {
                    lock.wait();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            if (phase == Phase.HALTED || durableEntries < appendedEntries) {
                throw new IllegalStateException(setup.name() + ": " + Rejection.NOT_RUNNING.label());
            }
        }
    }

    /** The number of outgoing messages that wait for the journal to reach the disk. Fails as {@link #look} does. */
    public CompletableFuture<Integer> heldMessages() {
        return look(held::size);
    }

    /** Inputs that wait. */
    public int waitingInputs() {
        synchronized (lock) {
            return inbox.size();
        }
    }

    /** Lets the machine take what has arrived, brings its journal to the disk, sends what waited for that, and ends. */
    @Override
    public void close() {
        end(Phase.CLOSING);
    }

    /** Stops at once, as if the power had failed: nothing more is written or sent. */
    public void halt() {
        end(Phase.HALTED);
    }

    private void end(Phase next) {
        enterPhase(next);
        try {
            thread.join();
            commit.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void enterPhase(Phase next) {
        synchronized (lock) {
            if (next.compareTo(phase) > 0) {
                phase = next;
                lock.notifyAll();
            }
        }
        if (next == Phase.HALTED) {
            commit.halt();
        }
    }

    private void fail(Throwable cause) {
        enterPhase(Phase.HALTED);
        setup.listener().failed(cause);
    }

    /** Lets the host's thread do something for its owner in its turn; null, or why it does not. */
    private @Nullable Rejection enter(int bytes, Runnable task) {
        synchronized (lock) {
            if (phase != Phase.RUNNING) {
                return Rejection.NOT_RUNNING;
            }
            if (!inbox.offerOwn(new Waiting(setup.clock().elapsedNanos(), task), bytes)) {
                return Rejection.TOO_MANY_INPUTS;
            }
            lock.notifyAll();
            return null;
        }
    }

    private void advance(long durable) {
        synchronized (lock) {
            durableEntries = durable;
            lock.notifyAll();
        }
    }

    private void run() {
        try {
            for (Runnable next = next(); next != null; next = next()) {
                next.run();
            }
        } catch (Throwable e) {
            fail(e);
        } finally {
            commit.end();
            IllegalStateException ended =
                    new IllegalStateException(setup.name() + ": " + Rejection.NOT_RUNNING.label());
            questions.values().forEach(question -> question.completeExceptionally(ended));
        }
    }

    /** What is to be done next, as soon as there is something; null at the end. */
    private @Nullable Runnable next() throws InterruptedException {
        synchronized (lock) {
            while (phase != Phase.HALTED) {
                long durable = durableEntries;
                if (held.isDue(durable)) {
                    return () -> held.release(durable, carrier);
                }
                boolean isBehind = appendedEntries - durable > ENTRIES_AHEAD_MAX;
                Waiting first = isBehind ? null : inbox.peek();
                Long due = isBehind || phase == Phase.CLOSING ? null : timers.nextDueNanos();
                long now = setup.clock().elapsedNanos();
                if (isBehind || phase == Phase.CLOSING) {
                    unasked.hurry();
                }
                if (unasked.take(now)) {
                    commit.write();
                }
                if (due != null && due - now <= 0 && (first == null || due - first.sinceNanos() <= 0)) {
                    long timer = timers.takeNext();
                    return () -> give(new Input.TimerFired(timer));
                } else if (first != null) {
                    inbox.poll();
                    return first.task();
                } else if (phase == Phase.CLOSING && appendedEntries == durable) {
                    return null;
                } else {
                    // Rounded up, or it would wake too early and wait again.
                    long nanos = Math.min(due == null ? Long.MAX_VALUE : due - now, unasked.nanosLeft(now));
                    lock.wait(nanos / NANOS_PER_MILLI, (int) (nanos % NANOS_PER_MILLI));
                }
            }
            return null;
        }
    }

    private void give(Input input) {
        Call call = new Call();
        machine.on(setup.clock().wallNanos(), input, call);
        call.over = true;
        if (input instanceof Input.Command) {
            unasked.hurry();
        }
    }

    /** What a machine sends to itself takes no way, but comes after the input during which it was sent. */
    private final class WithOneself implements Carrier {
        private final Carrier others;

        WithOneself(Carrier others) {
            this.others = others;
        }

        @Override
        public boolean isPeer(int to) {
            return to == setup.self() || others.isPeer(to);
        }

        @Override
        public void send(int to, byte[] payload) {
            if (to == setup.self()) {
                receive(to, payload);
            } else {
                others.send(to, payload);
            }
        }
    }

    /** The effects of one input. */
    private final class Call implements Effects {
        boolean over;

        private boolean mayAct() {
            if (over) {
                throw new IllegalStateException(
                        setup.name() + ": a state machine used its effects after the call they were for");
            }
            return phase != Phase.HALTED;
        }

        private void reject(Rejection rejection) {
            setup.listener().rejected(rejection);
        }

        @Override
        public void send(int to, byte[] payload) {
            if (!mayAct()) {
                return;
            }
            if (payload.length > setup.limits().maxPayloadBytes()) {
                reject(Rejection.MESSAGE_TOO_LARGE);
            } else if (!carrier.isPeer(to)) {
                reject(Rejection.UNKNOWN_PEER);
            } else if (held.size() == 0 && appendedEntries == durableEntries) {
                carrier.send(to, payload.clone());
            } else if (held.size() >= setup.limits().maxWaitingMessages()) {
                reject(Rejection.TOO_MANY_WAITING);
            } else {
                held.add(appendedEntries, to, payload.clone());
                unasked.hurry();
            }
        }

        @Override
        public void startTimer(long timer, long delayNanos) {
            if (!mayAct()) {
                return;
            }
            timers.cancel(timer);
            if (timers.size() == setup.limits().maxTimers()) {
                reject(Rejection.TOO_MANY_TIMERS);
            } else {
                timers.start(timer, setup.clock().elapsedNanos() + delayNanos);
            }
        }

        @Override
        public void cancelTimer(long timer) {
            if (mayAct()) {
                timers.cancel(timer);
            }
        }

        @Override
        public void append(byte[] entry) {
            if (!mayAct()) {
                return;
            }
            if (entry.length > setup.limits().maxPayloadBytes()) {
                reject(Rejection.ENTRY_TOO_LARGE);
                enterPhase(Phase.HALTED);
            } else {
                appendedEntries++;
                commit.append(entry.clone());
                unasked.add(setup.clock().elapsedNanos());
            }
        }

        @Override
        public void emit(String event, byte[] detail) {
            if (mayAct()) {
                setup.listener().emitted(event, detail.clone());
            }
        }
    }
}
