package io.omerta.scenarios.run.execute;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.model.UnmeasuredMetric;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import java.util.stream.IntStream;

/** Finds what would end the run of a scenario that loads, before time is spent on it. */
public final class EarlyRefusal {
    private EarlyRefusal() {}

    /**
     * Checks the scenario, or its variants if it has any.
     *
     * @throws InvalidInputException if it names a metric that it does not measure, or its swarm draws what does not go together
     */
    public static void check(Scenario scenario) {
        ProgramSpec.declare(scenario);
        checkWithoutPrograms(scenario);
    }

    /** The same without starting a program, whose own metrics and properties then go unchecked. */
    public static void checkWithoutPrograms(Scenario scenario) {
        UnmeasuredMetric.refuse(scenario);
        if (scenario.variants().isEmpty()) {
            checkDraws(scenario, scenario.name());
        }
        scenario.variants().forEach(variant -> checkDraws(variant.scenario(), "variant \"" + variant.name() + "\""));
    }

    /**
     * Checks each point of its sweep, if those have folders: a point may put in a workload with other metrics.
     *
     * @throws InvalidInputException as {@link #check} does, with the name of the point
     */
    public static void checkPoints(Scenario scenario) {
        Sweep sweep = scenario.sweep();
        for (Variant point : sweep == null || !sweep.hasFolders() ? List.<Variant>of() : sweep.points()) {
            try {
                checkWithoutPrograms(point.scenario());
            } catch (InvalidInputException wrong) {
                throw new InvalidInputException(
                        "at the point " + point.name() + " of the sweep:\n" + wrong.getMessage(), wrong);
            }
        }
    }

    private static void checkDraws(Scenario scenario, String name) {
        if (scenario.swarm() == null) {
            return;
        }
        // A precision may end the run before the others are drawn.
        int certain = scenario.precision() == null
                ? scenario.replications()
                : scenario.precision().rule().atLeast();
        try {
            scenario.swarm()
                    .check(IntStream.range(0, certain)
                            .mapToLong(replication -> RandomStreams.replicationSeed(scenario.seed(), replication)));
        } catch (InvalidInputException wrong) {
            throw new InvalidInputException(name + ": " + wrong.getMessage(), wrong);
        }
    }
}
