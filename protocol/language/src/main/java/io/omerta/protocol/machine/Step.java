package io.omerta.protocol.machine;

import java.util.List;

/**
 * What a machine did with an input. That of a {@link RunningMachine} holds until its stepper takes the next: who keeps it takes
 * {@link #outcome}.
 */
public interface Step {
    MachineInput input();

    MachineView before();

    MachineView after();

    /** What the host is to do, in order; unmodifiable. */
    List<MachineEffect> effects();

    default int effectCount() {
        return effects().size();
    }

    /** One of the {@link #effects}, without the cast that taking it from a list costs. */
    default MachineEffect effect(int place) {
        return effects().get(place);
    }

    /** At least the {@link #bitOf bits} of the variables that are no longer the same object. */
    long assigned();

    /** False if it certainly appends no block and has no fault. */
    default boolean mayAppendOrFault() {
        return true;
    }

    Outcome outcome();

    /** Variables from the sixty-fourth on share their bits with earlier ones. */
    static long bitOf(int slot) {
        return 1L << slot;
    }

    /** One from a configuration to another, which holds for ever. */
    static Step of(Configuration before, MachineInput input, Outcome outcome) {
        record Kept(Configuration before, MachineInput input, Outcome outcome) implements Step {
            @Override
            public MachineView after() {
                return outcome.next();
            }

            @Override
            public List<MachineEffect> effects() {
                return outcome.effects();
            }

            @Override
            public long assigned() {
                return -1;
            }
        }
        return new Kept(before, input, outcome);
    }
}
