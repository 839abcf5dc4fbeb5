package io.omerta.scenarios.load;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.schema.text.Problems;

/** Ends a reading that has found problems. */
public final class Refusal {
    private Refusal() {}

    /** @throws InvalidInputException with the first twenty problems, if there is any */
    public static void ofAny(Problems problems) {
        if (problems.count() > 0) {
            throw new InvalidInputException(problems.render());
        }
    }
}
