package io.omerta.scenarios.hunt;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.program.ProgramModel;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.kernel.EventKernel;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** What fuzzing and minimising must mind when the nodes are a program. */
final class ProgramTrials {
    private static final Pattern LATE_AT_END = Pattern.compile("did not answer.*\n *event: \\{\"event\":\"end\"");

    private ProgramTrials() {}

    /**
     * Runs a scenario's program, if it has one, in two processes. Other runs of a search are spared that cost.
     *
     * @throws InvalidInputException if their answers differ
     */
    static void requireDeterministic(Scenario scenario, BooleanSupplier isOver) {
        if (ProgramSpec.of(scenario) == null || isOver.getAsBoolean()) {
            return;
        }
        Trial trial = Trial.of(scenario, Long.MAX_VALUE, isOver, new ScenarioReplication.TraceWatch() {
            @Override
            public AutoCloseable watch(int replication, EventKernel kernel) {
                return () -> {};
            }

            @Override
            public boolean comparesProgram() {
                return true;
            }
        });
        Trial.Violation differs = trial == null ? null : trial.of(ProgramModel.REPEATS);
        if (differs != null) {
            throw new InvalidInputException(scenario.name()
                    + ": the program is not deterministic, so a finding could not be repeated: " + differs.measured());
        }
    }

    /** False if a program ends with another error than before, as when it is left with too few nodes. */
    static boolean isSameFailure(Trial.Violation one, Trial.Violation other) {
        return !one.id().equals(ProgramModel.COMPLETES) || cause(one).equals(cause(other));
    }

    /**
     * Whether all that went wrong is that the program ran out of time at the event {@code end}. That is where it checks a history, which
     * can take exponential time when faults have left many operations open.
     */
    static boolean isCheckOutOfTime(Trial trial) {
        Trial.Violation only = trial.violated().size() == 1 ? trial.of(ProgramModel.COMPLETES) : null;
        return only != null && LATE_AT_END.matcher(only.measured()).find();
    }

    private static String cause(Trial.Violation violation) {
        return violation.measured().replaceFirst("(?s)\n.*", "").replaceAll("\\w*\\d\\w*", "");
    }
}
