package io.omerta.sim.network.mining;

import io.omerta.sim.network.mining.MiningSpec.Pool;
import io.omerta.sim.network.mining.MiningSpec.Strategy;
import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Declares miners with shares of power. */
public final class MiningSchema implements WorkloadKinds {
    private static final Key<String> NODE =
            Key.required("node", TextSchema.reference(Names.Kind.NODE, "node_0"), "The node that mines.");
    private static final Key<Double> POWER =
            Key.required("power", ProbabilitySchema.share(), "Its share of all mining power.");
    private static final Key<Strategy> STRATEGY = Key.withDefault(
            "strategy",
            ChoiceSchema.of(Strategy.class),
            "honest",
            "honest: publishes blocks at once. selfish: withholds them to waste other miners' work.");

    private static final Key<Long> BLOCKS =
            Key.withDefault("blocks", new IntegerSchema(1, 10_000_000), "10000", "Height at which the run ends.");
    private static final Key<Long> INTERVAL =
            Key.withDefault("interval", QuantitySchema.durationAtLeast(1), "10 min", "Mean time between two blocks.");
    private static final Key<Long> BLOCK_SIZE =
            Key.withDefault("block_size", QuantitySchema.size(), "18 kB", "Size of a block as it is sent.");
    private static final Key<List<Pool>> POOLS = Key.withDefault(
            "pools",
            new ListSchema<>(
                    "pools",
                    ObjectSchema.of(
                            "a pool",
                            List.of(NODE, POWER, STRATEGY),
                            fields -> new Pool(fields.get(NODE), fields.get(POWER), fields.get(STRATEGY))),
                    0,
                    1000),
            "[]",
            "Mining pools. All other nodes are honest and share the remaining power equally.");
    private static final Key<Double> GAMMA = Key.optional(
            "gamma",
            ProbabilitySchema.probability(),
            "whichever arrives first",
            "Share of honest miners that extend the selfish block in a tie.");

    private static final UnionSchema.Kind<MiningSpec> KIND = new UnionSchema.Kind<>(
            "mining",
            "Proof-of-work miners with shares of power, honest or selfish: revenue, stale blocks, depth of reorganisations.",
            ObjectSchema.of("mining", List.of(BLOCKS, INTERVAL, BLOCK_SIZE, POOLS, GAMMA), fields -> {
                        Double gamma = fields.find(GAMMA);
                        return new MiningSpec(
                                fields.get(BLOCKS).intValue(),
                                fields.get(INTERVAL),
                                fields.get(BLOCK_SIZE).intValue(),
                                fields.get(POOLS),
                                gamma == null ? Double.NaN : gamma);
                    })
                    .checking(MiningSchema::check));

    @Override
    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
        return List.of(KIND);
    }

    private static void check(Fields fields) {
        List<Pool> pools = fields.find(POOLS);
        if (pools == null) {
            return;
        }
        Set<String> nodes = new LinkedHashSet<>();
        double power = 0;
        for (Pool pool : pools) {
            power += pool.power();
            if (!nodes.add(pool.node())) {
                fields.problem(POOLS, "\"" + pool.node() + "\" has two pools", "");
            }
        }
        boolean others = fields.reading().names().nodes() > pools.size();
        if (power > 1 + 1e-9 || others && power >= 1 || !others && Math.abs(power - 1) > 1e-9) {
            fields.problem(
                    POOLS,
                    "the pools have " + power + " of the power",
                    others ? "leave some for the other nodes" : "every node has a pool: their power must sum to 1");
        }
    }
}
