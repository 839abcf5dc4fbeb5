package io.omerta.cli.hunt;

import io.omerta.scenarios.hunt.FaultModel;
import io.omerta.scenarios.hunt.Hunt;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.kernel.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that describe a fault model. */
final class FaultOptions {
    @Option(
            names = "--faults",
            paramLabel = "KIND[=N]",
            split = ",",
            description =
                    "Kinds of fault to inject, each at most N times per run, such as crash=1,duplicate. Default kinds: crash (restart"
                            + " without volatile state), partition, pause, clog, slow, loss, duplicate, reorder, clock,"
                            + " delay-message, drop-message, duplicate-message, disk. Only if named:"
                            + " crash-stop, disk-loss, drift. Or: none.")
    private List<String> kinds = new ArrayList<>();

    @Option(
            names = "--max-faults",
            paramLabel = "N",
            description =
                    "Faults per run, of all kinds together (default: no limit; with --faults 3, or as many as are listed).")
    private @Nullable Integer total;

    @Option(
            names = "--heal-by",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "End all injected faults by this simulated time, such as 20s, to test recovery.")
    private @Nullable Duration healed;

    /** @throws InvalidInputException if the options are wrong, or would have no effect on the scenario */
    FaultModel model(Scenario scenario) {
        FaultModel model = FaultModel.of(kinds, total, healed == null ? null : healed.toNanos());
        if (!model.isDefault() && !Hunt.injectsFaults(scenario)) {
            throw new InvalidInputException("the fuzzer injects no faults into the "
                    + scenario.mesh().workload().type() + " workload; omit --faults, --max-faults and --heal-by");
        }
        Long duration = scenario.durationNanos();
        if (healed != null && duration != null && healed.toNanos() >= duration) {
            throw new InvalidInputException("--heal-by leaves no time to recover: the scenario ends at "
                    + VirtualTime.format(duration) + "; give an earlier time, or a longer duration");
        }
        return model;
    }
}
