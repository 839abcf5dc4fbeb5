package io.omerta.scenarios.hunt;

import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import java.util.List;
import java.util.Locale;

/** The kinds of fault that the fuzzer can inject. */
enum FaultKind {
    /** The node restarts without its volatile state. */
    CRASH,
    /** The node never restarts. */
    CRASH_STOP,
    /** The node restarts without its durable state. */
    DISK_LOSS,
    PARTITION,
    PAUSE,
    CLOG,
    SLOW,
    LOSS,
    DUPLICATE,
    REORDER,
    /** The node's clock jumps. */
    CLOCK,
    /** The node's clock, and so its timers, run up to 50 % fast or slow. */
    DRIFT,
    DELAY_MESSAGE,
    DROP_MESSAGE,
    DUPLICATE_MESSAGE,
    /** The node's flushes are slow. */
    DISK;

    /** As users write it. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean isCrash() {
        return this == CRASH || this == CRASH_STOP || this == DISK_LOSS;
    }

    /** Whether it strikes chosen messages, and not all of a node. */
    boolean isOfMessage() {
        return this == DELAY_MESSAGE || this == DROP_MESSAGE || this == DUPLICATE_MESSAGE;
    }

    /** Whether a plan has it only if it is named. */
    boolean isBeyondPlans() {
        return isOfMessage() || this == DISK;
    }

    /** The others break assumptions that many correct protocols make, so they have to be asked for. */
    boolean isDefault() {
        return this != CRASH_STOP && this != DISK_LOSS && this != DRIFT && !isBeyondPlans();
    }

    /** A fault of a kind that {@linkplain #isOfMessage strikes messages}. */
    Fault ofMessages(
            long at,
            long duration,
            NodeSelector from,
            NodeSelector to,
            List<String> types,
            ChosenFault.Choice choice,
            ChosenFault.Delay delay) {
        return switch (this) {
            case DELAY_MESSAGE -> new ChosenFault.DelayMessage(at, duration, from, to, types, choice, delay);
            case DUPLICATE_MESSAGE -> new ChosenFault.DuplicateMessage(at, duration, from, to, types, choice, delay);
            case DROP_MESSAGE -> new ChosenFault.DropMessage(at, duration, from, to, types, choice);
            default -> throw new IllegalStateException(word() + " strikes nodes, not messages");
        };
    }
}
