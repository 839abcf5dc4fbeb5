package io.omerta.scenarios.run.execute;

import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.sim.kernel.BeyondLimit;
import io.omerta.sim.replication.ReplicationFailure;
import java.time.DateTimeException;
import org.jspecify.annotations.Nullable;

/** A run that ended with an error inside the simulation. The message tells what, when and how to see it again. */
public final class FailedRun extends RuntimeException {
    private static final long serialVersionUID = 1L;

    FailedRun(String scenario, String variant, ReplicationFailure failure, RunCommandLine command) {
        super(
                scenario + (variant.isEmpty() ? "" : ", variant " + variant) + ": " + what(failure) + "\nreplay: "
                        + command.ofReplication(variant, failure.seed()),
                failure);
    }

    /** Whether the scenario asks for more than can be counted, so that nothing is wrong with the program. */
    public boolean isBeyondLimit() {
        return limit(this) != null;
    }

    /** Whether that limit is the kernel's last time. */
    public boolean isOutOfTime() {
        BeyondLimit limit = limit(this);
        return limit != null && limit.getCause() instanceof DateTimeException;
    }

    private static String what(ReplicationFailure failure) {
        BeyondLimit limit = limit(failure);
        return String.valueOf((limit == null ? failure : limit).getMessage());
    }

    private static @Nullable BeyondLimit limit(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof BeyondLimit limit) {
                return limit;
            }
        }
        return null;
    }
}
