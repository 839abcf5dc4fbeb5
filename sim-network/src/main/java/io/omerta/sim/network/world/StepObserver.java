package io.omerta.sim.network.world;

import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.Step;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.session.SessionRefusal;

/** Follows each machine of a node's sessions by itself. */
@FunctionalInterface
public interface StepObserver extends SessionObserver {
    @Override
    Steps stepsOf(SessionKey session);

    @Override
    default void stepped(SessionKey session, MachineInput input, Outcome outcome) {
        stepsOf(session).stepped(Step.of(outcome.next(), input, outcome));
    }

    @Override
    default void refused(SessionRefusal reason, String detail) {}
}
