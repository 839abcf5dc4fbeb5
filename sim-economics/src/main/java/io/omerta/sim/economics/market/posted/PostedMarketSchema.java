package io.omerta.sim.economics.market.posted;

import io.omerta.sim.economics.market.HostRecord;
import io.omerta.sim.economics.market.Hosts;
import io.omerta.sim.economics.market.MachineCatalogue;
import io.omerta.sim.economics.market.MachineClass;
import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SettingsSchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares the published studies of markets with posted prices. */
public final class PostedMarketSchema implements StudyKinds {
    private static final Key<Long> DATACENTRES =
            Key.withDefault("datacentres", new IntegerSchema(1, 1_000), "10", "Number of data centres.");
    private static final Key<Long> HOMES =
            Key.withDefault("homes", new IntegerSchema(1, 1_000), "20", "Number of home providers.");
    private static final Key<Long> CONSUMERS =
            Key.withDefault("consumers", new IntegerSchema(1, 1_000), "30", "Number of consumers.");
    private static final Key<TaskValues> VALUES = Key.withDefault(
            "values", ChoiceSchema.of(TaskValues.class), "mixed", "Value of an hour of compute to consumers.");
    private static final Key<Double> CHECKPOINT = Key.withDefault(
            "checkpoint_hours", new NumberSchema(Range.above(0)), "0.5", "Hours between checkpoints of a job.");
    private static final Key<Long> HOURS =
            Key.withDefault("hours", new IntegerSchema(1, 100_000), "150", "Length of the run.");
    private static final Key<PriceFloor> FLOOR = Key.withDefault(
            "datacentre_floor",
            ChoiceSchema.of(PriceFloor.class),
            "alone",
            "When scarce data centres set a reserve price: never, only without home providers, or always.");
    private static final Key<MachineClass> MACHINE = Key.withDefault(
            "machines",
            MachineCatalogue.ONLY_ONE,
            "published-cloud",
            "Hourly costs: a built-in catalogue with one class, or a file relative to the scenario.");
    private static final Key<Hosts> HOSTS = Key.withDefault(
            "hosts",
            HostRecord.FILE.reference(),
            "published-cloud",
            "Host availability: a built-in record, or a file relative to the scenario.");

    private static final UnionSchema.Kind<CloudImpactStudy> CLOUD_IMPACT = new UnionSchema.Kind<>(
            "cloud-impact",
            "The prototype's market of data centres, with and without home providers.",
            ObjectSchema.of(
                    "cloud-impact",
                    List.of(MACHINE, HOSTS, DATACENTRES, HOMES, CONSUMERS, VALUES, CHECKPOINT, HOURS, FLOOR),
                    fields -> new CloudImpactStudy(
                            fields.get(MACHINE),
                            fields.get(HOSTS),
                            fields.get(DATACENTRES).intValue(),
                            fields.get(HOMES).intValue(),
                            fields.get(CONSUMERS).intValue(),
                            fields.get(VALUES),
                            fields.get(CHECKPOINT),
                            fields.get(HOURS).intValue(),
                            fields.get(FLOOR))));

    private static final Key<List<Double>> DEMANDS =
            Key.withDefault("consumers", SettingsSchema.COUNTS, "[6, 15, 30]", "Numbers of consumers, to combine.");
    private static final Key<List<Double>> CHECKPOINTS = Key.withDefault(
            "checkpoint_hours", SettingsSchema.POSITIVE, "[0.1, 0.5, 1]", "Hours between checkpoints, to combine.");

    private static final UnionSchema.Kind<CloudSweepStudy> CLOUD_SWEEP = new UnionSchema.Kind<>(
            "cloud-sweep",
            "The prototype's market with and without home providers, for every combination of demand,"
                    + " checkpoint interval and value of compute.",
            ObjectSchema.of(
                    "cloud-sweep",
                    List.of(MACHINE, HOSTS, DATACENTRES, HOMES, DEMANDS, CHECKPOINTS, HOURS),
                    fields -> new CloudSweepStudy(
                            fields.get(MACHINE),
                            fields.get(HOSTS),
                            fields.get(DATACENTRES).intValue(),
                            fields.get(HOMES).intValue(),
                            fields.get(DEMANDS),
                            fields.get(CHECKPOINTS),
                            fields.get(HOURS).intValue())));

    private static final Key<Long> PROVIDERS =
            Key.withDefault("providers", new IntegerSchema(1, 1_000), "20", "Number of providers.");
    private static final Key<ReliabilityStudy.Demand> DEMAND = Key.withDefault(
            "demand", ChoiceSchema.of(ReliabilityStudy.Demand.class), "all-tiers", "The population of consumers.");
    private static final Key<Long> ROUNDS =
            Key.withDefault("rounds", rounds(ReliabilityModel.HOURS_PER_ROUND), "50", "Rounds of 200 hours.");

    private static final UnionSchema.Kind<ReliabilityStudy> RELIABILITY = new UnionSchema.Kind<>(
            "reliability-market",
            "The prototype's market in which providers learn at what higher bid to cancel a session.",
            ObjectSchema.of(
                    "reliability-market",
                    List.of(PROVIDERS, DEMAND, ROUNDS),
                    fields -> new ReliabilityStudy(
                            fields.get(PROVIDERS).intValue(),
                            fields.get(DEMAND).tiers(),
                            fields.get(ROUNDS).intValue())));

    private static final Key<Long> PREMIUM_ROUNDS =
            Key.withDefault("rounds", rounds(ReliabilityPremiumStudy.HOURS_PER_ROUND), "10", "Rounds of 500 hours.");

    private static final UnionSchema.Kind<ReliabilityPremiumStudy> PREMIUM = new UnionSchema.Kind<>(
            "reliability-premium",
            "The prototype's test of whether reliable providers earn more when consumers price in reliability.",
            ObjectSchema.of(
                    "reliability-premium",
                    List.of(PREMIUM_ROUNDS),
                    fields -> new ReliabilityPremiumStudy(
                            fields.get(PREMIUM_ROUNDS).intValue())));

    private static final Key<Long> EQUILIBRIUM_ROUNDS = Key.withDefault(
            "rounds", rounds(ReliabilityEquilibriumModel.HOURS_PER_ROUND), "30", "Rounds of 300 hours.");
    private static final Key<ReliabilityEquilibriumStudy.Restarts> RESTARTS = Key.withDefault(
            "restarts",
            ChoiceSchema.of(ReliabilityEquilibriumStudy.Restarts.class),
            "mixed",
            "What a cancelled session costs consumers.");

    private static final UnionSchema.Kind<ReliabilityEquilibriumStudy> EQUILIBRIUM = new UnionSchema.Kind<>(
            "reliability-equilibrium",
            "The prototype's market in which providers imitate the cancellation threshold of the top earner.",
            ObjectSchema.of(
                    "reliability-equilibrium",
                    List.of(EQUILIBRIUM_ROUNDS, RESTARTS),
                    fields -> new ReliabilityEquilibriumStudy(
                            fields.get(EQUILIBRIUM_ROUNDS).intValue(), fields.get(RESTARTS))));

    @Override
    public List<UnionSchema.Kind<? extends EconomicStudy>> kinds() {
        return List.of(CLOUD_IMPACT, CLOUD_SWEEP, RELIABILITY, PREMIUM, EQUILIBRIUM);
    }

    /** As many rounds as virtual time holds. */
    private static IntegerSchema rounds(int hoursPerRound) {
        return new IntegerSchema(1, EventKernel.MAX_TIME_NANOS / VirtualTime.HOUR / hoursPerRound);
    }
}
