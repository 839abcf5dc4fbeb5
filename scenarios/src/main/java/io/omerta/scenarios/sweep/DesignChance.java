package io.omerta.scenarios.sweep;

import io.omerta.reports.text.NumberText;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.stats.ChanceShare;
import java.util.Arrays;
import java.util.List;

/** Warns where a design takes chance for the effect of its factors. */
final class DesignChance {
    private static final double HARMLESS = 0.05;

    private DesignChance() {}

    static List<Warning> warnings(List<Response> responses) {
        if (responses.stream().anyMatch(response -> response.values()[0].length == 1)) {
            return List.of(new Warning(
                    WarningId.SAMPLING_NOISE,
                    "sampling noise is attributed to the factors, and one replication cannot estimate it; use"
                            + " --replications 2 or more"));
        }
        return responses.stream()
                .flatMap(response -> warning(response.name(), whole(response.values())).stream())
                .toList();
    }

    /** Of the points at which every replication has one. */
    private static double[][] whole(double[][] values) {
        return Arrays.stream(values)
                .filter(point -> Arrays.stream(point).allMatch(Double::isFinite))
                .toArray(double[][]::new);
    }

    private static List<Warning> warning(String metric, double[][] values) {
        if (values.length < 2) {
            return List.of();
        }
        ChanceShare chance = ChanceShare.of(values);
        if (chance.share() <= HARMLESS) {
            return List.of();
        }
        if (chance.share() == 1) {
            return List.of(new Warning(
                    WarningId.SAMPLING_NOISE,
                    "all the variance of " + metric
                            + " may be sampling noise, which is attributed to the factors; run more replications"));
        }
        return List.of(new Warning(
                WarningId.SAMPLING_NOISE,
                "about " + NumberText.fixed(100 * chance.share(), 0) + " % of the variance of " + metric
                        + " is sampling noise, which is attributed to the factors; about "
                        + NumberText.significant(chance.replicationsFor(HARMLESS), 2)
                        + " replications reduce it to " + NumberText.percentWritten(HARMLESS)));
    }
}
