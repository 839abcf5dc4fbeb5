package io.omerta.protocol.session;

import io.omerta.protocol.envelope.Refusal;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.Step;

/** Sees what becomes of a node's sessions; changes nothing. For metrics, properties and tests. */
public interface SessionObserver {
    /** A machine took an input. */
    void stepped(SessionKey session, MachineInput input, Outcome outcome);

    /** Sees the steps of one machine. */
    @FunctionalInterface
    interface Steps {
        /** @param step holds until this returns */
        void stepped(Step step);
    }

    /** Who is told of the steps of a new machine. An observer that keeps something for each need not look it up then. */
    default Steps stepsOf(SessionKey session) {
        return step -> stepped(session, step.input(), step.outcome());
    }

    /** An input reached no machine. */
    void refused(SessionRefusal reason, String detail);

    /** An input did not reach that machine. Late messages are many: who only counts them need not put the key into words. */
    default void refused(SessionRefusal reason, SessionKey session) {
        refused(reason, session.toString());
    }

    /**
     * A message reached no machine because its envelope was not admitted.
     *
     * @param message its name, as it says itself
     */
    default void refused(Refusal reason, String message) {
        refused(SessionRefusal.NOT_ADMITTED, message.isEmpty() ? reason.label() : reason.label() + ": " + message);
    }

    /** A session that another peer had only opened gave way to a new one, and is forgotten. */
    default void displaced(SessionKey session) {}

    /** Sees nothing. */
    static SessionObserver none() {
        return new SessionObserver() {
            @Override
            public void stepped(SessionKey session, MachineInput input, Outcome outcome) {}

            @Override
            public void refused(SessionRefusal reason, String detail) {}
        };
    }
}
