package io.omerta.sim.network.fault;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.fault.ChosenFault.CrashAfter;
import io.omerta.sim.network.fault.ChosenFault.Step;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Counts the messages and steps of a run for its {@linkplain ChosenFault chosen faults}, and lets those strike. */
public final class Triggers {
    private static final int NAMES_TOLD = 12;

    private final List<Armed> atArrivals = new ArrayList<>(0);
    private final List<Armed> atSteps = new ArrayList<>(0);
    private final List<Observer> observers = new ArrayList<>(0);
    private @Nullable Keeper keeper;
    private boolean isIdle = true;

    /** See {@link Conditions#setFirstClient}. */
    int firstClient = Integer.MAX_VALUE;

    /** Sees what can be struck, and what is. It must not influence the run. */
    public interface Observer {
        /** A message has reached its receiver, for the first time. */
        default void onArrival(int from, int to, String type, long sentNanos) {}

        /** A fault of its sender or receiver, such as reordering, makes a datagram take so much longer. */
        default void onHeldBack(int from, int to, String type, long sentNanos, long extraNanos) {}

        default void onStep(int node, Step step, String name) {}

        /**
         * The message or step that was reported last is struck.
         *
         * @param number the fault's place in its list
         * @param delayNanos of the message or its copy, else 0
         */
        default void onStrike(int number, ChosenFault fault, long delayNanos) {}

        /** The message that was reported last is {@linkplain Keeper kept back}, at the most until a time. */
        default void onKept(long untilNanos) {}
    }

    /**
     * What becomes of a message that has arrived.
     *
     * @param copies for each copy, how much later than now it arrives
     */
    public record Fate(boolean isLost, long delayNanos, List<Long> copies) {
        public static final Fate UNHARMED = new Fate(false, 0, List.of());
    }

    /** Keeps datagrams back for a time that is not known when they arrive; for a search whose faults react to the run. */
    public interface Keeper {
        /** Is asked about each datagram that no fault has lost or delayed, after the observers have seen it; null to let it pass. */
        @Nullable
        Kept keep(int from, int to, String type);
    }

    /**
     * A datagram that is kept back.
     *
     * @param isCopy whether it arrives now, and a copy is kept
     * @param untilNanos when it arrives at the latest
     * @param release receives an action that lets it arrive at an earlier time
     */
    public record Kept(boolean isCopy, long untilNanos, Consumer<LongConsumer> release) {}

    /** A fault in a run. */
    static final class Armed {
        private final int number;
        private final ChosenFault fault;
        private final BitSet from;
        private final BitSet nodes;
        private final EventKernel kernel;
        private final RandomStream stream;
        private final Consumer<Integer> effect;
        private final Set<String> otherNames = new TreeSet<>();
        private long counted;
        private long lastEvent = -1;
        private int lastNode;
        private boolean hasStruck;
        private boolean metTransport;
        private boolean sparedRequest;

        /** @param effect receives the node at each strike */
        Armed(
                int number,
                ChosenFault fault,
                BitSet from,
                BitSet nodes,
                EventKernel kernel,
                RandomStream stream,
                Consumer<Integer> effect) {
            this.number = number;
            this.fault = fault;
            this.from = from;
            this.nodes = nodes;
            this.kernel = kernel;
            this.stream = stream;
            this.effect = effect;
        }

        private boolean chooses(int node, String name) {
            long sinceNanos = kernel.now() - fault.at();
            if (!nodes.get(node) || sinceNanos < 0 || sinceNanos >= fault.duration()) {
                return false;
            }
            if (!fault.names().isEmpty() && !fault.names().contains(name)) {
                if (counted == 0 && otherNames.size() < NAMES_TOLD) {
                    otherNames.add(name);
                }
                return false;
            }
            counted++;
            if (fault.choice().isSingle()) {
                return counted == fault.choice().nth();
            }
            // One draw for a handler. Else a node that broadcasts as it starts would hardly ever get past that.
            boolean isNew = kernel.executed() != lastEvent || node != lastNode;
            lastEvent = kernel.executed();
            lastNode = node;
            return isNew && stream.nextBernoulli(fault.choice().probability());
        }

        private String whyUnused() {
            String what = fault instanceof CrashAfter ? "step" : "message";
            if (metTransport) {
                return "the reliable transport neither loses nor repeats a message; use delay-message, loss or a partition";
            }
            if (counted == 0 && sparedRequest) {
                return "a client's request is duplicated only if \"messages\" names its type";
            }
            if (counted == 0) {
                return "no " + what + " matched in its window"
                        + (otherNames.isEmpty() ? "" : "; there were: " + String.join(", ", otherNames));
            }
            return fault.choice().isSingle()
                    ? "fewer than " + fault.choice().nth() + " " + what + "s matched in its window"
                    : "its probability chose no " + what;
        }
    }

    void arm(Armed armed) {
        (armed.fault instanceof CrashAfter ? atSteps : atArrivals).add(armed);
        isIdle = false;
    }

    public void observe(Observer observer) {
        observers.add(observer);
        isIdle = false;
    }

    public void setKeeper(Keeper keeper) {
        this.keeper = keeper;
        isIdle = false;
    }

    /** See {@link Keeper#keep}. */
    public @Nullable Kept keep(int from, int to, String type) {
        Kept kept = keeper == null ? null : keeper.keep(from, to, type);
        if (kept != null && !kept.isCopy()) {
            observers.forEach(observer -> observer.onKept(kept.untilNanos()));
        }
        return kept;
    }

    /** Whether nobody counts, as in most runs. */
    public boolean isIdle() {
        return isIdle;
    }

    /** See {@link Observer#onHeldBack}; {@code extraNanos} may be 0. */
    public void onHeldBack(int from, int to, String type, long sentNanos, long extraNanos) {
        if (extraNanos > 0) {
            observers.forEach(observer -> observer.onHeldBack(from, to, type, sentNanos, extraNanos));
        }
    }

    /** A node takes a step. */
    public void onStep(int node, Step step, String name) {
        if (isIdle) {
            return;
        }
        for (Observer observer : observers) {
            observer.onStep(node, step, name);
        }
        for (Armed armed : atSteps) {
            if (((CrashAfter) armed.fault).step() == step && armed.chooses(node, name)) {
                strike(armed, node, 0);
            }
        }
    }

    /**
     * A message has reached its receiver. A loss outweighs a delay, and delays add up.
     *
     * @param isReliable whether its transport lets it arrive exactly once
     */
    public Fate onArrival(int from, int to, String type, long sentNanos, boolean isReliable) {
        for (Observer observer : observers) {
            observer.onArrival(from, to, type, sentNanos);
        }
        Fate fate = Fate.UNHARMED;
        for (Armed armed : atArrivals) {
            if (from >= firstClient
                    && armed.fault instanceof ChosenFault.DuplicateMessage
                    && armed.fault.names().isEmpty()) {
                armed.sparedRequest |= armed.from.get(from) && armed.nodes.get(to);
            } else if (armed.from.get(from) && armed.chooses(to, type)) {
                fate = struck(fate, armed, to, isReliable);
            }
        }
        return fate;
    }

    private Fate struck(Fate fate, Armed armed, int to, boolean isReliable) {
        if (armed.fault instanceof ChosenFault.DelayMessage late) {
            long nanos = late.delay().draw(armed.stream);
            strike(armed, to, nanos);
            long sum = fate.delayNanos() + Math.min(nanos, EventKernel.MAX_TIME_NANOS - fate.delayNanos());
            return new Fate(fate.isLost(), sum, fate.copies());
        }
        if (isReliable) {
            armed.metTransport = true;
            return fate;
        }
        if (armed.fault instanceof ChosenFault.DuplicateMessage twice) {
            long nanos = twice.delay().draw(armed.stream);
            strike(armed, to, nanos);
            List<Long> copies = new ArrayList<>(fate.copies());
            copies.add(nanos);
            return new Fate(fate.isLost(), fate.delayNanos(), copies);
        }
        strike(armed, to, 0);
        return new Fate(true, fate.delayNanos(), fate.copies());
    }

    private void strike(Armed armed, int node, long delayNanos) {
        armed.hasStruck = true;
        armed.effect.accept(node);
        for (Observer observer : observers) {
            observer.onStrike(armed.number, armed.fault, delayNanos);
        }
    }

    /** A warning for each fault that has struck nothing. */
    List<Notice> unused() {
        List<Armed> all = new ArrayList<>(atArrivals);
        all.addAll(atSteps);
        return all.stream()
                .filter(armed -> !armed.hasStruck)
                .map(armed -> new Notice(
                        "faults[" + armed.number + "]",
                        "faults[" + armed.number + "] was never injected: " + armed.whyUnused(),
                        true,
                        WarningId.FAULT_NOT_INJECTED))
                .toList();
    }
}
