package io.omerta.protocol.machine;

import io.omerta.protocol.language.model.TransitionModel;
import org.jspecify.annotations.Nullable;

/** A compiled transition. */
final class Transition {
    /** Of a transition that waits for no timer. */
    static final int NO_TIMER = -1;

    final TransitionModel model;

    /** Number of the timer that it waits for, or {@link #NO_TIMER}. */
    final int timer;

    /** What it gathers, or null. */
    final @Nullable Collect collect;

    final Branch then;
    final @Nullable Branch otherwise;
    final @Nullable Node guard;

    Transition(
            TransitionModel model,
            int timer,
            @Nullable Collect collect,
            @Nullable Node guard,
            Branch then,
            @Nullable Branch otherwise) {
        this.model = model;
        this.timer = timer;
        this.collect = collect;
        this.guard = guard;
        this.then = then;
        this.otherwise = otherwise;
    }

    /** Whether it can be taken at all: whether its quorum is reached or its timer has run out, if it needs that. */
    boolean isCandidate(Frame frame) {
        return collect != null ? collect.isReached(frame) : timer == NO_TIMER || frame.hasExpired(timer);
    }

    /** What taking a transition does. */
    static final class Branch {
        final int to;
        final Action[] actions;

        /** Number of the timer that the transition waits for, or {@link Transition#NO_TIMER}. */
        final int timer;

        final MachineEffect.Moved moved;

        Branch(int to, Action[] actions, int timer, MachineEffect.Moved moved) {
            this.to = to;
            this.actions = actions;
            this.timer = timer;
            this.moved = moved;
        }

        /** Runs its actions, and gives itself. */
        Branch run(Frame frame) {
            frame.add(moved);
            for (Action action : actions) {
                action.run(frame);
            }
            return this;
        }
    }
}
