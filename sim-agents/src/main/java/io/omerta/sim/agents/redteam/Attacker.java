package io.omerta.sim.agents.redteam;

/** Proposes plans. The same outcomes in the same order lead to the same proposals, which is how a campaign resumes. */
@FunctionalInterface
public interface Attacker {
    /**
     * The next plan.
     *
     * @throws io.omerta.sim.agents.decision.UndecidedException if its model is unavailable or its budget is spent
     */
    Proposal propose();

    /** Receives the outcome of its last proposal. */
    default void observe(Attempt attempt) {}
}
