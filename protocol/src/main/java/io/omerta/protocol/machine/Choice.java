package io.omerta.protocol.machine;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;

/** The transitions that leave one state on one input, in the order in which they are tried. */
final class Choice extends Tiered {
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
        Routine routine = routine(frame);
        if (routine != null) {
            return (Transition.Branch) routine.run(frame);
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

    @Override
    void write(Code code) {
        int fallback = code.push(transitions.length).store(int.class);
        for (int i = 0; i < transitions.length; i++) {
            Transition transition = transitions[i];
            Label next = new Label();
            Label refused = new Label();
            transition.writeUnlessCandidate(code, next);
            if (transition.guard != null) {
                transition.guard.writeJump(code, false, refused);
            }
            if (transitions.length == 1 && transition.collect == null) {
                transition.then.write(code); // taken nearly every time
            } else {
                code.apart(transition.then::write).leave();
            }
            code.mark(refused);
            if (transition.otherwise != null) {
                code.load(fallback).push(i).call(Integer.class, "min").storeIn(fallback);
            }
            code.mark(next);
        }
        for (int i = 0; i < transitions.length; i++) {
            Transition.Branch otherwise = transitions[i].otherwise;
            if (otherwise != null) {
                Label next = new Label();
                code.load(fallback).push(i).jump(Opcodes.IF_ICMPNE, next);
                code.apart(otherwise::write).leave().mark(next);
            }
        }
        code.op(Opcodes.ACONST_NULL).leave();
    }
}
