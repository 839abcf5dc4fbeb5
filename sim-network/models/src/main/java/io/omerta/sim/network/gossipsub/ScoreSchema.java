package io.omerta.sim.network.gossipsub;

import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.gossipsub.ScoreParameters.Counter;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Declares {@code workload.score}. The specification recommends no values; the defaults follow the message rate, so that a quiet topic does not penalise honest peers. */
final class ScoreSchema {
    /** The horizon of the counters, in messages or decay intervals, whichever is longer. */
    private static final double HORIZON = 10;

    private static final double EXPECTED_SHARE = 0.01;
    private static final double SILENT_SCORE = -10;

    private static final NumberSchema POSITIVE = new NumberSchema(Range.atLeast(0));
    private static final NumberSchema ABOVE_ZERO = new NumberSchema(Range.atLeast(1e-9));
    private static final NumberSchema NEGATIVE = new NumberSchema(new Range(Double.NEGATIVE_INFINITY, false, 0, true));
    private static final NumberSchema BELOW_ZERO =
            new NumberSchema(new Range(Double.NEGATIVE_INFINITY, false, 0, false));
    private static final NumberSchema FACTOR = new NumberSchema(new Range(0, false, 1, false));

    private static final Key<Long> DECAY_INTERVAL = Key.optional(
            "decay_interval", QuantitySchema.durationAtLeast(1), "1 s", "Time between two decays of the counters.");
    private static final Key<Double> DECAY_TO_ZERO =
            Key.optional("decay_to_zero", FACTOR, "0.0001", "Value below which a counter becomes 0.");
    private static final Key<Double> TIME_IN_MESH_WEIGHT =
            Key.optional("time_in_mesh_weight", POSITIVE, "0.001", "Weight of P1, the time in the mesh.");
    private static final Key<Long> TIME_IN_MESH_QUANTUM = Key.optional(
            "time_in_mesh_quantum",
            QuantitySchema.durationAtLeast(1),
            "a tenth of the horizon",
            "Time in the mesh that adds 1 to P1.");
    private static final Key<Double> TIME_IN_MESH_CAP =
            Key.optional("time_in_mesh_cap", POSITIVE, "100", "Largest value of P1.");
    private static final Key<Double> FIRST_DELIVERIES_WEIGHT = Key.optional(
            "first_deliveries_weight", POSITIVE, "1", "Weight of P2, the messages that a peer delivered first.");
    private static final Key<Double> FIRST_DELIVERIES_DECAY =
            Key.optional("first_deliveries_decay", FACTOR, "1/e per horizon", "Decay factor of P2.");
    private static final Key<Double> FIRST_DELIVERIES_CAP =
            Key.optional("first_deliveries_cap", POSITIVE, "20", "Largest value of P2.");
    private static final Key<Double> MESH_DELIVERIES_WEIGHT = Key.optional(
            "mesh_deliveries_weight",
            NEGATIVE,
            "-10 for a peer that delivers nothing",
            "Weight of P3, the squared deficit of deliveries in the mesh.");
    private static final Key<Double> MESH_DELIVERIES_DECAY = Key.optional(
            "mesh_deliveries_decay", FACTOR, "1/e per horizon", "Decay factor of the deliveries in the mesh.");
    private static final Key<Double> MESH_DELIVERIES_THRESHOLD = Key.optional(
            "mesh_deliveries_threshold",
            ABOVE_ZERO,
            "1 % of the counter of a peer that delivers everything",
            "Deliveries in the mesh below which there is a deficit.");
    private static final Key<Double> MESH_DELIVERIES_CAP =
            Key.optional("mesh_deliveries_cap", ABOVE_ZERO, "none", "Most deliveries in the mesh that count.");
    private static final Key<Long> MESH_DELIVERIES_WINDOW = Key.optional(
            "mesh_deliveries_window",
            QuantitySchema.durationAtLeast(0),
            "2 s",
            "Time after validation in which a duplicate still counts as a delivery.");
    private static final Key<Long> MESH_DELIVERIES_ACTIVATION = Key.optional(
            "mesh_deliveries_activation",
            QuantitySchema.durationAtLeast(0),
            "1.5 horizons",
            "Time in the mesh before P3 applies.");
    private static final Key<Double> MESH_FAILURE_WEIGHT = Key.optional(
            "mesh_failure_weight",
            NEGATIVE,
            "mesh_deliveries_weight",
            "Weight of P3b, the squared deficits at past prunes.");
    private static final Key<Double> MESH_FAILURE_DECAY =
            Key.optional("mesh_failure_decay", FACTOR, "1/e per ten horizons", "Decay factor of P3b.");
    private static final Key<Double> BEHAVIOUR_WEIGHT = Key.optional(
            "behaviour_weight",
            NEGATIVE,
            "-1",
            "Weight of P7, the squared count of early GRAFTs and unanswered IWANTs.");
    private static final Key<Double> BEHAVIOUR_DECAY =
            Key.optional("behaviour_decay", FACTOR, "0.9", "Decay factor of P7.");
    private static final Key<Long> IWANT_FOLLOWUP = Key.optional(
            "iwant_followup",
            QuantitySchema.durationAtLeast(1),
            "3 s",
            "Time after which an IWANT counts as unanswered.");
    private static final Key<Double> GOSSIP_THRESHOLD = Key.optional(
            "gossip_threshold", BELOW_ZERO, "-40", "Score below which no gossip is exchanged with a peer.");
    private static final Key<Double> PUBLISH_THRESHOLD = Key.optional(
            "publish_threshold",
            BELOW_ZERO,
            "twice gossip_threshold",
            "Score below which flood publishing skips a peer.");
    private static final Key<Double> GRAYLIST_THRESHOLD = Key.optional(
            "graylist_threshold",
            BELOW_ZERO,
            "twice publish_threshold",
            "Score below which everything from a peer is ignored.");
    private static final Key<Double> OPPORTUNISTIC_THRESHOLD = Key.optional(
            "opportunistic_threshold",
            POSITIVE,
            "0.02",
            "Median score of a mesh below which better peers are grafted.");
    private static final Key<Long> OPPORTUNISTIC_INTERVAL = Key.optional(
            "opportunistic_interval",
            QuantitySchema.durationAtLeast(1),
            "6 horizons",
            "Time between two checks of the median score.");
    private static final Key<Long> OPPORTUNISTIC_PEERS =
            Key.optional("opportunistic_peers", new IntegerSchema(0, 1000), "2", "Peers grafted at such a check.");

    static final Key<Given> KEY = Key.optional(
            "score",
            ObjectSchema.of(
                            "score parameters",
                            List.of(
                                    DECAY_INTERVAL,
                                    DECAY_TO_ZERO,
                                    TIME_IN_MESH_WEIGHT,
                                    TIME_IN_MESH_QUANTUM,
                                    TIME_IN_MESH_CAP,
                                    FIRST_DELIVERIES_WEIGHT,
                                    FIRST_DELIVERIES_DECAY,
                                    FIRST_DELIVERIES_CAP,
                                    MESH_DELIVERIES_WEIGHT,
                                    MESH_DELIVERIES_DECAY,
                                    MESH_DELIVERIES_THRESHOLD,
                                    MESH_DELIVERIES_CAP,
                                    MESH_DELIVERIES_WINDOW,
                                    MESH_DELIVERIES_ACTIVATION,
                                    MESH_FAILURE_WEIGHT,
                                    MESH_FAILURE_DECAY,
                                    BEHAVIOUR_WEIGHT,
                                    BEHAVIOUR_DECAY,
                                    IWANT_FOLLOWUP,
                                    GOSSIP_THRESHOLD,
                                    PUBLISH_THRESHOLD,
                                    GRAYLIST_THRESHOLD,
                                    OPPORTUNISTIC_THRESHOLD,
                                    OPPORTUNISTIC_INTERVAL,
                                    OPPORTUNISTIC_PEERS),
                            Given::new)
                    .checking(ScoreSchema::check),
            "follows the message rate",
            "Parameters of the score function. The horizon in their defaults is ten times the longer of workload.interval and decay_interval.");

    private ScoreSchema() {}

    /** The keys that a scenario gives; the others depend on the workload's message rate. */
    record Given(@Nullable Fields fields) {
        static final Given NOTHING = new Given(null);

        ScoreParameters parameters(long messageIntervalNanos) {
            long decayNanos = or(DECAY_INTERVAL, VirtualTime.SECOND);
            double horizon = HORIZON * Math.max(messageIntervalNanos, decayNanos);
            double decay = Math.min(Math.nextDown(1.0), StrictMath.exp(-decayNanos / horizon));
            double meshDecay = or(MESH_DELIVERIES_DECAY, decay);
            double everything = (double) decayNanos / messageIntervalNanos / (1 - meshDecay);
            double cap = or(MESH_DELIVERIES_CAP, Double.POSITIVE_INFINITY);
            double threshold = or(MESH_DELIVERIES_THRESHOLD, Math.min(cap, EXPECTED_SHARE * everything));
            double weight = or(MESH_DELIVERIES_WEIGHT, SILENT_SCORE / (threshold * threshold));
            return new ScoreParameters(
                    decayNanos,
                    or(DECAY_TO_ZERO, 1e-4),
                    new ScoreParameters.TimeInMesh(
                            or(TIME_IN_MESH_WEIGHT, 0.001),
                            or(TIME_IN_MESH_QUANTUM, (long) (horizon / HORIZON)),
                            or(TIME_IN_MESH_CAP, 100.0)),
                    new Counter(
                            or(FIRST_DELIVERIES_WEIGHT, 1.0),
                            or(FIRST_DELIVERIES_DECAY, decay),
                            or(FIRST_DELIVERIES_CAP, 20.0)),
                    new ScoreParameters.MeshDeliveries(
                            new Counter(weight, meshDecay, cap),
                            threshold,
                            or(MESH_DELIVERIES_WINDOW, 2 * VirtualTime.SECOND),
                            or(MESH_DELIVERIES_ACTIVATION, (long) (1.5 * horizon))),
                    new Counter(
                            or(MESH_FAILURE_WEIGHT, weight),
                            or(MESH_FAILURE_DECAY, StrictMath.pow(decay, 0.1)),
                            Double.POSITIVE_INFINITY),
                    new Counter(or(BEHAVIOUR_WEIGHT, -1.0), or(BEHAVIOUR_DECAY, 0.9), Double.POSITIVE_INFINITY),
                    or(IWANT_FOLLOWUP, 3 * VirtualTime.SECOND),
                    thresholds(),
                    new ScoreParameters.OpportunisticGraft(
                            or(OPPORTUNISTIC_THRESHOLD, 0.02),
                            or(OPPORTUNISTIC_INTERVAL, (long) (6 * horizon)),
                            or(OPPORTUNISTIC_PEERS, 2L).intValue()));
        }

        private ScoreParameters.Thresholds thresholds() {
            double gossip = or(GOSSIP_THRESHOLD, -40.0);
            double publish = or(PUBLISH_THRESHOLD, 2 * gossip);
            return new ScoreParameters.Thresholds(gossip, publish, or(GRAYLIST_THRESHOLD, 2 * publish));
        }

        private <T> T or(Key<T> key, T otherwise) {
            return fields == null ? otherwise : Objects.requireNonNullElse(fields.find(key), otherwise);
        }
    }

    private static void check(Fields fields) {
        ScoreParameters.Thresholds thresholds = new Given(fields).thresholds();
        if (thresholds.publish() > thresholds.gossip()) {
            fields.problem(
                    PUBLISH_THRESHOLD,
                    "publish_threshold must be at most gossip_threshold, which is " + thresholds.gossip(),
                    "lower it, or raise gossip_threshold");
        } else if (thresholds.graylist() >= thresholds.publish()) {
            fields.problem(
                    GRAYLIST_THRESHOLD,
                    "graylist_threshold must be below publish_threshold, which is " + thresholds.publish(),
                    "lower it, or raise publish_threshold");
        }
        Double cap = fields.find(MESH_DELIVERIES_CAP);
        Double threshold = fields.find(MESH_DELIVERIES_THRESHOLD);
        if (cap != null && threshold != null && cap < threshold) {
            fields.problem(
                    MESH_DELIVERIES_CAP,
                    "mesh_deliveries_cap is below mesh_deliveries_threshold, so every peer would be penalised",
                    "give at least " + threshold);
        }
    }
}
