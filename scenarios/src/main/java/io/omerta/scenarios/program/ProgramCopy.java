package io.omerta.scenarios.program;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.kernel.SimulationFailure;
import java.util.concurrent.CancellationException;
import java.util.function.Function;

/**
 * A second model of a running replication, which nobody watches. It brings another process to the state of the first.
 *
 * @param simulation starts it and executes its events
 */
public record ProgramCopy(ProgramModel model, Runnable simulation) {
    /** Runs it until its program fails, and says whether its trace is then that of the original. */
    boolean reaches(ProgramModel original, Function<Forecast, Responder> program) {
        try {
            model.host(Supervision.NONE, simulation, (boolean mustBeNew) -> program.apply(model.forecast));
        } catch (SimulationFailure | InvalidInputException differs) {
            if (differs.getCause() instanceof CancellationException interrupted) {
                throw interrupted;
            }
            return false;
        }
        return trace(model).equals(trace(original));
    }

    private static String trace(ProgramModel model) {
        return model.network.kernel().trace().sha256();
    }
}
