package io.omerta.scenarios.run.execute;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.llm.UnusableModelException;
import io.omerta.sim.replication.ReplicationFailure;

/** Tells failures of agents from defects of the program: they say something about the run, not about the simulator. */
final class AgentFailure {
    private AgentFailure() {}

    /**
     * Does nothing if a replication did not fail because of an agent.
     *
     * @throws InconclusiveRun if an agent could not decide
     * @throws InvalidInputException if its model refuses requests as they are, or a file of the user cannot be written
     */
    static void tell(String scenario, String variant, ReplicationFailure failure) {
        String place = scenario + (variant.isEmpty() ? "" : ", variant " + variant) + ": ";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UndecidedException) {
                throw new InconclusiveRun(place + cause.getMessage(), failure);
            }
            if (cause instanceof UnusableModelException || cause instanceof InvalidInputException) {
                throw new InvalidInputException(place + cause.getMessage(), failure);
            }
        }
    }
}
