package io.omerta.sim.network.gossipsub;

import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;
import java.util.Objects;

/** Declares GossipSub. */
public final class GossipSubSchema implements WorkloadKinds {
    private static final Key<Long> MESSAGES =
            Key.withDefault("messages", new IntegerSchema(1, 1_000_000), "100", "Number of messages.");
    private static final Key<Long> INTERVAL = Key.withDefault(
            "interval", QuantitySchema.durationAtLeast(1), "1 s", "Mean time between messages, network-wide.");
    private static final Key<Long> SIZE = Key.withDefault("size", QuantitySchema.size(), "2 kB", "Size of a message.");
    private static final Key<Long> DEGREE =
            Key.withDefault("degree", new IntegerSchema(1, 1000), "6", "Target mesh size: D.");
    private static final Key<Long> LOW = Key.withDefault(
            "low_degree", new IntegerSchema(1, 1000), "5", "Mesh size below which a node grafts peers: D_low.");
    private static final Key<Long> HIGH = Key.withDefault(
            "high_degree", new IntegerSchema(1, 1000), "12", "Mesh size above which a node prunes peers: D_high.");
    private static final Key<Long> LAZY = Key.withDefault(
            "lazy_degree",
            new IntegerSchema(0, 1000),
            "6",
            "Minimum number of peers outside the mesh that get gossip at a heartbeat: D_lazy.");
    private static final Key<Long> HEARTBEAT = Key.withDefault(
            "heartbeat", QuantitySchema.durationAtLeast(1), "1 s", "Time between two heartbeats of a node.");
    private static final Key<Boolean> FLOOD = Key.withDefault(
            "flood_publish",
            new BooleanSchema(),
            "true",
            "Whether a publisher sends to all its peers instead of only its mesh.");
    private static final Key<Boolean> SCORING = Key.withDefault(
            "scoring",
            new BooleanSchema(),
            "true",
            "Whether peers are scored, so that those that deliver nothing are pruned.");
    private static final Key<Double> WITHHOLDING = Key.withDefault(
            "withholding",
            ProbabilitySchema.probability(),
            "0",
            "Share of nodes that join meshes and forward nothing: an eclipse attack.");
    private static final Key<Long> OUTBOUND = Key.optional(
            "outbound_degree",
            new IntegerSchema(0, 500),
            "2, or less in a small mesh",
            "Outbound connections that a node keeps in its mesh: D_out.");
    private static final Key<Long> BY_SCORE = Key.optional(
            "score_degree",
            new IntegerSchema(0, 1000),
            "two thirds of degree",
            "Best-scoring peers that stay when a mesh is too large: D_score.");
    private static final Key<Double> FACTOR = Key.optional(
            "gossip_factor",
            ProbabilitySchema.probability(),
            "0.25, or 0 with lazy_degree 0",
            "Share of the peers outside the mesh that get gossip at a heartbeat.");
    private static final Key<Long> CACHED = Key.withDefault(
            "history_length",
            new IntegerSchema(1, 1000),
            "5",
            "Heartbeats for which a message can be requested: mcache_len.");
    private static final Key<Long> ADVERTISED = Key.withDefault(
            "history_gossip",
            new IntegerSchema(1, 1000),
            "3",
            "Heartbeats at which a message is advertised: mcache_gossip.");
    private static final Key<Long> BACKOFF = Key.withDefault(
            "prune_backoff",
            QuantitySchema.durationAtLeast(0),
            "1 min",
            "Time after a PRUNE in which neither side grafts the other.");
    private static final Key<Long> VALIDATION = Key.withDefault(
            "validation",
            QuantitySchema.durationAtLeast(0),
            "0 s",
            "Time between receiving a message and forwarding it.");
    private static final Key<Long> VALIDATORS = Key.optional(
            "validators",
            new IntegerSchema(1, 1_000_000),
            "unlimited; required if validation exceeds interval",
            "Messages that a node validates at once; the others wait in order.");
    private static final Key<Boolean> IDONTWANT = Key.withDefault(
            "idontwant",
            new BooleanSchema(),
            "false",
            "Whether a node tells its mesh at once what it has received, as in GossipSub v1.2.");

    @Override
    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
        return List.of(new UnionSchema.Kind<>(
                "gossipsub",
                "GossipSub v1.1 on the overlay: hops, duplicates, delays, and what gossip repairs.",
                ObjectSchema.of(
                                "gossipsub",
                                List.of(
                                        MESSAGES,
                                        INTERVAL,
                                        SIZE,
                                        DEGREE,
                                        LOW,
                                        HIGH,
                                        LAZY,
                                        HEARTBEAT,
                                        FLOOD,
                                        SCORING,
                                        WITHHOLDING,
                                        OUTBOUND,
                                        BY_SCORE,
                                        FACTOR,
                                        CACHED,
                                        ADVERTISED,
                                        BACKOFF,
                                        VALIDATION,
                                        VALIDATORS,
                                        IDONTWANT,
                                        ScoreSchema.KEY),
                                GossipSubSchema::spec)
                        .checking(GossipSubSchema::check)));
    }

    private static GossipSubSpec spec(Fields fields) {
        if (!fields.get(SCORING) && fields.isGiven(ScoreSchema.KEY)) {
            fields.reading().notes().unused("workload.score", "workload.scoring is false");
        }
        if (fields.isGiven(VALIDATORS) && fields.get(VALIDATION) == 0) {
            fields.reading().notes().unused("workload.validators", "workload.validation is 0 s");
        } else if (!fields.isGiven(VALIDATORS)
                && fields.get(MESSAGES) > 1
                && fields.get(VALIDATION) > fields.get(INTERVAL)) {
            fields.problem(
                    VALIDATION,
                    "messages come faster than one processor validates them",
                    "set workload.validators to the number that a node validates at once");
        }
        return new GossipSubSpec(
                fields.get(MESSAGES).intValue(),
                fields.get(INTERVAL),
                fields.get(SIZE).intValue(),
                fields.get(DEGREE).intValue(),
                fields.get(LOW).intValue(),
                fields.get(HIGH).intValue(),
                fields.get(LAZY).intValue(),
                fields.get(HEARTBEAT),
                fields.get(FLOOD),
                fields.get(SCORING),
                fields.get(WITHHOLDING),
                router(fields),
                Objects.requireNonNullElse(fields.find(ScoreSchema.KEY), ScoreSchema.Given.NOTHING)
                        .parameters(fields.get(INTERVAL)));
    }

    private static RouterOptions router(Fields fields) {
        RouterOptions defaults = RouterOptions.defaults(
                fields.get(DEGREE).intValue(), fields.get(LOW).intValue());
        Long outbound = fields.find(OUTBOUND);
        Long byScore = fields.find(BY_SCORE);
        return new RouterOptions(
                outbound == null ? defaults.outboundDegree() : outbound.intValue(),
                byScore == null ? defaults.scoreDegree() : byScore.intValue(),
                Objects.requireNonNullElse(fields.find(FACTOR), fields.get(LAZY) == 0 ? 0 : defaults.gossipFactor()),
                fields.get(CACHED).intValue(),
                fields.get(ADVERTISED).intValue(),
                fields.get(BACKOFF),
                fields.get(VALIDATION),
                fields.get(IDONTWANT),
                Objects.requireNonNullElse(fields.find(VALIDATORS), 0L).intValue());
    }

    private static void check(Fields fields) {
        Long degree = fields.find(DEGREE);
        Long low = fields.find(LOW);
        Long high = fields.find(HIGH);
        if (degree != null && low != null && high != null && !(low <= degree && degree <= high)) {
            fields.problem(DEGREE, "low_degree, degree and high_degree must ascend", "");
        }
        if (degree != null && low != null) {
            requireAtMost(
                    fields, OUTBOUND, Math.min(degree / 2, low - 1), "below low_degree and at most half of degree");
            requireAtMost(fields, BY_SCORE, degree, "at most degree");
        }
        Long cached = fields.find(CACHED);
        if (cached != null) {
            requireAtMost(fields, ADVERTISED, cached, "at most history_length");
        }
    }

    private static void requireAtMost(Fields fields, Key<Long> key, long most, String rule) {
        Long value = fields.find(key);
        if (value != null && value > most) {
            fields.problem(key, key.name() + " must be " + rule + "; this is " + value, "give at most " + most);
        }
    }
}
