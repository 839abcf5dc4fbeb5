package io.omerta.protocol.machine;

import org.jspecify.annotations.Nullable;

/** The transitions that leave one state on one input, in the order in which they are tried. */
final class Choice {
    /** Shared, so that finding it empty does not wait for memory. */
    private static final Choice NONE = new Choice(new Transition[0]);

    final Transition[] transitions;

    private Choice(Transition[] transitions) {
        this.transitions = transitions;
    }

    static Choice of(Transition[] transitions) {
        return transitions.length == 0 ? NONE : new Choice(transitions);
    }

    /**
     * Runs the actions of the first candidate whose guard is true, or else those of the first {@code else}.
     *
     * @return that branch, or null if there is none
     */
    Transition.@Nullable Branch take(Frame frame) {
        if (this == NONE) {
            return null;
        }
        Transition.Branch branch = choose(frame);
        return branch == null ? null : branch.run(frame);
    }

    /** The branch that {@link #take} would run. */
    Transition.@Nullable Branch choose(Frame frame) {
        Transition.Branch fallback = null;
        for (Transition transition : transitions) {
            if (transition.isCandidate(frame)) {
                if (transition.guard == null || transition.guard.truth(frame)) {
                    return transition.then;
                }
                if (fallback == null) {
                    fallback = transition.otherwise;
                }
            }
        }
        return fallback;
    }
}
