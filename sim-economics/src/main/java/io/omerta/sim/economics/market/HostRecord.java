package io.omerta.sim.economics.market;

import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NamedFile;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ObjectSchema.Alternative;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SourcedFile;
import java.util.List;

/** Declares files that say how long machines stay on. */
public final class HostRecord {
    private static final double NANOS_PER_HOUR = 3.6e12;
    private static final long MINUTE_NANOS = 60_000_000_000L;
    private static final ProbabilitySchema SURVIVAL =
            new ProbabilitySchema("a probability", new Range(0.01, true, 0.999999, true));

    private static final Key<Double> DATACENTRE_SURVIVAL = Key.required(
            "datacentre_survival", SURVIVAL, "Probability that a data centre's computer stays up for an hour.");
    private static final Key<Double> HOME_SURVIVAL = Key.optional(
            "hourly_survival",
            SURVIVAL,
            "a Weibull distribution",
            "Probability that a computer stays online for another hour, whatever its uptime.");
    private static final Key<Double> SHAPE = Key.optional(
            "shape",
            new NumberSchema(new Range(0.1, true, 10, true)),
            "an hourly survival",
            "Shape of the Weibull distribution of online periods. Below 1, a longer uptime predicts a"
                    + " longer remaining time.");
    private static final Key<Long> SCALE = Key.optional(
            "scale", QuantitySchema.durationAtLeast(MINUTE_NANOS), "an hourly survival", "Scale of that distribution.");
    private static final Key<Long> ABSENCE =
            Key.required("mean_absence", QuantitySchema.durationAtLeast(MINUTE_NANOS), "Mean time offline.");
    private static final Key<HostSessions> HOMES = Key.required(
            "homes",
            ObjectSchema.of("sessions", List.of(HOME_SURVIVAL, SHAPE, SCALE, ABSENCE), HostRecord::sessions)
                    .withAlternatives(List.of(
                            new Alternative(List.of(HOME_SURVIVAL), List.of()),
                            new Alternative(List.of(SHAPE, SCALE), List.of()))),
            "Availability of a volunteer's computer.");

    public static final NamedFile<Hosts> FILE = new NamedFile<>(
            "host record",
            "hosts",
            List.of("published-cloud", "spot-plentiful", "spot-scarce", "volunteers"),
            SourcedFile.of(
                    "a host record",
                    List.of(DATACENTRE_SURVIVAL, HOMES),
                    fields -> new Hosts(fields.get(DATACENTRE_SURVIVAL), fields.get(HOMES))));

    private HostRecord() {}

    private static HostSessions sessions(Fields fields) {
        double absenceHours = fields.get(ABSENCE) / NANOS_PER_HOUR;
        return fields.isGiven(HOME_SURVIVAL)
                ? HostSessions.memoryless(fields.get(HOME_SURVIVAL), absenceHours)
                : new HostSessions(fields.get(SHAPE), fields.get(SCALE) / NANOS_PER_HOUR, absenceHours);
    }
}
