package io.omerta.scenarios.run.verdict;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.model.Precision;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.MetricKind;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.stats.EqualObservations;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.ReplicationSummary;
import io.omerta.sim.study.ReplicationFindings;
import java.util.Collection;
import java.util.List;

/** A precision that the most replications there may be have not reached. */
public final class MissedPrecision {
    private MissedPrecision() {}

    /** What each replication has measured of its metric; NaN for nothing. */
    public static double[] values(Precision precision, Collection<ReplicationFindings> findings) {
        return findings.stream()
                .mapToDouble(finding -> finding.observations().stream()
                        .filter(observation -> observation.name().equals(precision.metric()))
                        .mapToDouble(Observation::value)
                        .findFirst()
                        .orElse(Double.NaN))
                .toArray();
    }

    public static MetricKind kind(Precision precision, Collection<ReplicationFindings> findings) {
        return findings.stream()
                .flatMap(finding -> finding.observations().stream())
                .filter(observation -> observation.name().equals(precision.metric()))
                .map(Observation::kind)
                .findFirst()
                .orElse(MetricKind.AMOUNT);
    }

    /** The warning, or none. */
    public static List<Warning> of(Scenario scenario, List<ReplicationFindings> findings) {
        Precision precision = scenario.precision();
        if (precision == null || findings.size() < precision.rule().atMost()) {
            return List.of();
        }
        double[] values = values(precision, findings);
        MetricKind kind = kind(precision, findings);
        if (precision.rule().isPrecise(values, scenario.confidence(), kind)) {
            return List.of();
        }
        return List.of(new Warning(
                WarningId.PRECISION_MISSED,
                precision.metric() + " is not known to within "
                        + NumberText.percentWritten(precision.rule().relativeHalfWidth()) + " after "
                        + MeasuredText.replications(values.length) + ": "
                        + state(ReplicationSummary.estimate(values, scenario.confidence(), kind))
                        + "; replications.at_most allows more"));
    }

    private static String state(Estimate mean) {
        if (!mean.hasInterval()) {
            return "too few have a finite value of it";
        }
        return EqualObservations.areIn(mean)
                ? "it was " + MeasuredText.number(mean.value())
                        + " in all, and something rare may not have happened yet"
                : "it is " + NumberText.estimate(mean);
    }
}
