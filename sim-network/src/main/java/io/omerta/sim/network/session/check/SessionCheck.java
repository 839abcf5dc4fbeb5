package io.omerta.sim.network.session.check;

/** A property of all sessions, checked after every event. Sees honest nodes only; changes nothing. */
public interface SessionCheck extends StepWatcher {
    /** Machine name, unique among the checks. */
    String id();

    /** The property in words. */
    String statement();

    Findings findings();

    /** What was found, in words. */
    default String measured() {
        return findings().toString();
    }

    /** Why the run says nothing of the property; empty if it does. */
    default String idle() {
        return findings().checked() == 0 ? "the run had no case to check" : "";
    }

    /** Whether the run reached what the property is about, such as a settlement. If not, it gets no verdict. */
    default boolean applies() {
        return findings().checked() > 0;
    }

    default void signed(SignedBlock block) {}

    /** A node signed a block at a height at which it had signed another. */
    default void forked(SignedBlock block) {}

    /** The run is over. */
    default void ended(SessionBook book) {}
}
