package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.fault.ChosenFault.Step;
import io.omerta.sim.network.fault.Conditions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Which nodes are up, paused or clogged, their timers, and what waits at those that cannot take it now. */
final class NodeStates {
    static final int NOBODY = -1;

    private final EventKernel kernel;
    private final Conditions conditions;
    private final int heldLimit;

    private final int[] crashes;
    private final int[] pauses;
    private final int[] clogs;
    /** Counts restarts, so that a timer of an earlier life is known when it fires. */
    private final int[] incarnation;

    /** Nodes whose restart waits for the end of a pause. */
    private final BitSet restarting = new BitSet();

    private final TreeMap<Integer, Deque<Held>> held = new TreeMap<>();

    /** The nodes of timers that have run out and wait, by handle. They have left the event list, and are cancelled here. */
    private final TreeMap<Long, Integer> overdue = new TreeMap<>();

    private final TreeMap<Integer, HeldMessageDropped> messageTypes = new TreeMap<>();
    private final List<NodeLifecycle> lifecycles = new ArrayList<>();

    /** Made when it is first needed, which few runs do. */
    private @Nullable InstantTimers instantTimers;

    /** The name of the timer whose handler runs. */
    private @Nullable String firing;

    /** The node whose code runs, or {@link #NOBODY}. */
    int acting = NOBODY;

    private final BitSet timerTypes = new BitSet();

    /** Null in ordinary runs. */
    @Nullable
    NodeObserver observer;

    /** Null until a node is busy, because declaring its event changes the trace. */
    @Nullable
    Processors processors;

    /** Null until a model or an observer asks for them. */
    @Nullable
    Disks disks;

    /** Told of messages that waited at a node when it crashed. */
    @FunctionalInterface
    interface HeldMessageDropped {
        void dropped(int to, long payload, long envelope);
    }

    /** An event that waits at its node. */
    private record Held(
            int type, long a, long b, long c, @Nullable Object body) {}

    /** The body of a timer that waits for its node, with the handle that its owner knows. */
    record Overdue(long handle, @Nullable Object body) {}

    NodeStates(EventKernel kernel, Conditions conditions, int nodes, int heldLimit) {
        this.kernel = kernel;
        this.conditions = conditions;
        this.heldLimit = heldLimit;
        this.crashes = new int[nodes];
        this.pauses = new int[nodes];
        this.clogs = new int[nodes];
        this.incarnation = new int[nodes];
    }

    void declareMessage(int deliveryType, HeldMessageDropped onCrash) {
        messageTypes.put(deliveryType, onCrash);
    }

    void addLifecycle(NodeLifecycle lifecycle) {
        lifecycles.add(lifecycle);
    }

    boolean isUp(int node) {
        return crashes[node] == 0;
    }

    boolean isAwake(int node) {
        return crashes[node] == 0 && pauses[node] == 0;
    }

    boolean holdsMessages(int node) {
        return pauses[node] > 0 || clogs[node] > 0;
    }

    /** Whether a message or timer that is due now would neither wait nor be dropped. */
    boolean takesAtOnce(int node) {
        return isUp(node) && !holdsMessages(node) && (processors == null || !processors.isOccupied(node));
    }

    boolean isTimer(int eventType) {
        return timerTypes.get(eventType);
    }

    /** @param life the second word of a timer's event */
    boolean isPresentLife(int node, long life) {
        return life == incarnation[node] && isUp(node);
    }

    /** Keeps an event until the node can take it; false if too many wait already. */
    boolean hold(int type, int node, long a, long b, long c, @Nullable Object body) {
        Deque<Held> queue = held.computeIfAbsent(node, none -> new ArrayDeque<>());
        if (queue.size() >= heldLimit) {
            return false;
        }
        queue.add(new Held(type, a, b, c, body));
        return true;
    }

    long heldMessages() {
        return held.values().stream()
                .flatMap(Deque::stream)
                .filter(event -> messageTypes.containsKey(event.type()))
                .count();
    }

    /** @param missed takes the timers that ran out during a pause; null to treat them like others */
    int timerKind(String name, TimerHandler.WithBody handler, @Nullable TimerHandler missed) {
        TimerHandler.WithBody late = missed == null ? handler : (node, payload, body) -> missed.onTimer(node, payload);
        int[] type = new int[1];
        type[0] = kernel.eventType(name, (node, source, payload, life, waited, body) -> {
            if (!isPresentLife(node, life)) {
                return; // the timer of an earlier life
            }
            if (pauses[node] > 0) {
                // Timers are few and the node's own: the limit guards against messages.
                held.computeIfAbsent(node, none -> new ArrayDeque<>())
                        .add(new Held(type[0], payload, life, missed == null ? 0 : 1, overdue(node, body)));
                return;
            }
            TimerHandler.WithBody due = waited == 0 ? handler : late;
            if (processors != null && processors.isOccupied(node)) {
                Overdue timer = overdue(node, body);
                processors.addInput(
                        node,
                        new Processors.Task(Processors.TIMER, () -> fire(name, due, node, payload, timer), () -> {}));
            } else {
                fire(name, due, node, payload, body);
            }
        });
        timerTypes.set(type[0]);
        return type[0];
    }

    /** Keeps the timer whose event is being executed within reach of {@link #cancelTimer}. */
    private Overdue overdue(int node, @Nullable Object body) {
        if (body instanceof Overdue again) {
            return again;
        }
        overdue.put(kernel.currentHandle(), node);
        return new Overdue(kernel.currentHandle(), body);
    }

    private void fire(String kind, TimerHandler.WithBody handler, int node, long payload, @Nullable Object body) {
        if (body instanceof Overdue timer) {
            if (overdue.remove(timer.handle()) != null) {
                fire(kind, handler, node, payload, timer.body());
            }
            return;
        }
        String name = body instanceof TimerHandler.Named named ? named.timerName() : kind;
        if (observer != null) {
            observer.onTimer(node, name);
        }
        conditions.triggers().onStep(node, Step.TIMER, name);
        firing = name;
        acting = node;
        handler.onTimer(node, payload, body);
        acting = NOBODY;
        firing = null;
    }

    void actAs(int node, Runnable action) {
        int before = acting;
        acting = node;
        action.run();
        acting = before;
    }

    private void tell(int node, Consumer<NodeLifecycle> news) {
        actAs(node, () -> lifecycles.forEach(news));
    }

    void busy(int node, long nanos) {
        if (isUp(node) && nanos > 0) {
            processors = processors == null ? new Processors(kernel, crashes.length, this::isAwake) : processors;
            processors.addWork(node, nanos);
        }
    }

    long busyNanos(int node) {
        return processors == null ? 0 : processors.remainingNanos(node);
    }

    /** Runs an action when the node's present work is done, or never if it crashes first. */
    void afterWork(int node, Runnable action) {
        if (processors == null || processors.remainingNanos(node) == 0) {
            action.run();
        } else {
            processors.addOutput(node, new Processors.Task(Processors.TIMER, action, () -> {}));
        }
    }

    boolean cancelTimer(long handle) {
        return kernel.cancelOfTypes(handle, timerTypes) || (!overdue.isEmpty() && overdue.remove(handle) != null);
    }

    long startTimer(int node, int timerKind, long delayNanos, long payload, @Nullable Object body) {
        if (timerKind < 0 || !timerTypes.get(timerKind)) {
            throw new IllegalArgumentException(
                    timerKind + " is not a kind of timer; pass the number that timerKind(name, handler) returned");
        }
        if (delayNanos < 0) {
            throw new IllegalArgumentException("a timer cannot run for " + delayNanos + " ns");
        }
        long delay = conditions.clear(node, node) ? delayNanos : byTrueTime(node, delayNanos);
        long begin = kernel.now() + busyNanos(node);
        if (delay == 0 && firing != null) {
            instantTimers = instantTimers == null ? new InstantTimers(crashes.length) : instantTimers;
            instantTimers.count(node, kernel.now(), firing);
        }
        long at = delay > EventKernel.MAX_TIME_NANOS - begin ? EventKernel.MAX_TIME_NANOS : begin + delay;
        return scheduleTimer(node, timerKind, at, payload, body);
    }

    /** A timer that is due at a true time. */
    long scheduleTimer(int node, int timerKind, long atNanos, long payload, @Nullable Object body) {
        return kernel.schedule(atNanos, node + 1, timerKind, node, payload, incarnation[node], 0, body);
    }

    /** A clock that gains d in each unit of time shows a duration after 1 / (1 + d) of it. */
    private long byTrueTime(int node, long delayNanos) {
        double drift = conditions.clockDrift(node);
        if (drift <= -1) {
            return EventKernel.MAX_TIME_NANOS; // a clock that stands still
        }
        // As a correction, so that a good clock is exact however long the delay.
        long gain = Math.round(delayNanos * (drift / (1 + drift)));
        return gain <= delayNanos - EventKernel.MAX_TIME_NANOS ? EventKernel.MAX_TIME_NANOS : delayNanos - gain;
    }

    void crash(int node, boolean durableStateLost) {
        conditions.trouble(node);
        incarnation[node]++;
        overdue.values().removeIf(owner -> owner == node);
        restarting.clear(node);
        boolean wasUp = crashes[node]++ == 0;
        Deque<Held> queue = held.getOrDefault(node, new ArrayDeque<>());
        for (Held event = queue.poll(); event != null; event = queue.poll()) {
            HeldMessageDropped message = messageTypes.get(event.type());
            if (message != null) {
                message.dropped(node, event.a(), event.b());
            }
        }
        if (processors != null) {
            processors.onCrash(node);
        }
        if (wasUp || durableStateLost) {
            if (disks != null) {
                disks.onCrash(node, durableStateLost);
            }
            tell(node, lifecycle -> lifecycle.onCrash(node, durableStateLost));
        }
    }

    void restart(int node) {
        conditions.relieve(node);
        if (--crashes[node] > 0) {
            return;
        }
        if (pauses[node] > 0) {
            restarting.set(node);
        } else {
            tell(node, lifecycle -> lifecycle.onRestart(node));
        }
    }

    void pause(int node) {
        conditions.trouble(node);
        if (pauses[node]++ == 0) {
            if (processors != null) {
                processors.onPause(node);
            }
            tell(node, lifecycle -> lifecycle.onPause(node));
        }
    }

    void resume(int node) {
        conditions.relieve(node);
        if (--pauses[node] > 0) {
            return;
        }
        if (processors != null) {
            processors.onResume(node);
        }
        tell(node, lifecycle -> lifecycle.onResume(node));
        if (restarting.get(node)) {
            restarting.clear(node);
            tell(node, lifecycle -> lifecycle.onRestart(node));
        }
        release(node);
    }

    void clog(int node) {
        conditions.trouble(node);
        clogs[node]++;
    }

    void unclog(int node) {
        conditions.relieve(node);
        clogs[node]--;
        release(node);
    }

    /**
     * Hands back what waits, as far as the node can take it now: as control events, so that it comes before what arrives
     * at this very instant.
     */
    private void release(int node) {
        Deque<Held> queue = pauses[node] > 0 ? null : held.remove(node);
        if (queue == null) {
            return;
        }
        Deque<Held> kept = new ArrayDeque<>();
        for (Held event : queue) {
            if (clogs[node] > 0 && messageTypes.containsKey(event.type())) {
                kept.add(event);
            } else {
                kernel.schedule(
                        kernel.now(),
                        EventKernel.CONTROL,
                        event.type(),
                        node,
                        event.a(),
                        event.b(),
                        event.c(),
                        event.body());
            }
        }
        if (!kept.isEmpty()) {
            held.put(node, kept);
        }
    }
}
