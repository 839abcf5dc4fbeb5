package io.omerta.scenarios.hunt;

import io.omerta.sim.network.fault.ChosenFault.Step;
import org.jspecify.annotations.Nullable;

/**
 * One thing that a node does.
 *
 * @param name of the message, timer, state or key; "" for any
 */
record Mark(Kind kind, String name) {
    /** The {@linkplain Step steps} that a written fault can count, and two that only a rule sees. */
    enum Kind {
        RECEIVE,
        SEND,
        TIMER,
        STATE,
        WRITE,
        RESTART,
        /** A fault that a rule has caused at the node ends. */
        HEAL
    }

    static Mark of(Step step, String name) {
        return new Mark(Kind.valueOf(step.name()), name);
    }

    /** A key with a number in it is data, and may differ from seed to seed. */
    Mark withoutData() {
        return kind == Kind.WRITE && name.chars().anyMatch(Character::isDigit) ? new Mark(kind, "") : this;
    }

    /** Null if no written fault can count it. */
    @Nullable
    Step step() {
        return kind == Kind.RESTART || kind == Kind.HEAL ? null : Step.valueOf(kind.name());
    }

    boolean covers(Mark other) {
        return kind == other.kind && (name.isEmpty() || name.equals(other.name));
    }

    /** The same in every process, and spread over all bits, so that a sum of them identifies a set. */
    long code() {
        long code = (((long) name.hashCode() << 8) + kind.ordinal() + 1) * 0x9E3779B97F4A7C15L;
        return (code ^ (code >>> 29)) * 0xBF58476D1CE4E5B9L;
    }
}
