package io.omerta.sim.network.workload;

import io.omerta.sim.network.workload.WorkloadSpec.Gossip;
import io.omerta.sim.network.workload.WorkloadSpec.GossipMode;
import io.omerta.sim.network.workload.WorkloadSpec.Repair;
import io.omerta.sim.network.workload.WorkloadSpec.Targets;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares the gossip workload. */
public final class GossipSchema implements WorkloadKinds {
    private static final Key<Boolean> ENABLED =
            Key.withDefault("enabled", new BooleanSchema(), "false", "Whether anti-entropy repair is enabled.");
    private static final Key<Long> PERIOD = Key.withDefault(
            "period", QuantitySchema.durationAtLeast(1), "30 s", "Time between a node's repair rounds.");
    private static final Key<Long> DIGEST_SIZE = Key.withDefault(
            "digest_size", QuantitySchema.size(), "64 B", "Size of a node's digest of received messages.");

    private static final Key<Long> MESSAGES =
            Key.withDefault("messages", new IntegerSchema(1, 10_000_000), "100", "Number of rumours.");
    private static final Key<Long> FANOUT = Key.withDefault(
            "fanout",
            new IntegerSchema(1, 1000).refine((fanout, node, reading) -> {
                int nodes = reading.names().nodes();
                if (nodes >= 0 && fanout >= nodes) {
                    reading.problem(node.span(), reading.label() + " must be below the number of nodes, " + nodes, "");
                }
                return fanout;
            }),
            "3",
            "Number of peers to which a node forwards a rumour.");
    private static final Key<Long> INTERVAL = Key.withDefault(
            "interval", QuantitySchema.durationAtLeast(1), "10 s", "Time between the starts of two rumours.");
    private static final Key<Long> SIZE = Key.withDefault("size", QuantitySchema.size(), "300 B", "Size of a rumour.");
    private static final Key<GossipMode> MODE = Key.withDefault(
            "mode",
            ChoiceSchema.of(GossipMode.class),
            "infect-and-die",
            "How a node passes rumours on: infect-and-die, once, when it first receives a rumour.");
    private static final Key<Targets> TARGETS = Key.withDefault(
            "targets",
            ChoiceSchema.of(Targets.class),
            "overlay",
            "How a node picks peers: uniformly from all nodes, or from its overlay neighbours.");
    private static final Key<Boolean> EXCLUDE_SOURCE = Key.withDefault(
            "exclude_source", new BooleanSchema(), "true", "Whether a node skips the peer that sent it the rumour.");
    private static final Key<Repair> REPAIR = Key.withDefault(
            "repair",
            ObjectSchema.of(
                    "repair options",
                    List.of(ENABLED, PERIOD, DIGEST_SIZE),
                    fields -> new Repair(fields.get(ENABLED), fields.get(PERIOD), fields.get(DIGEST_SIZE))),
            "{}",
            "Anti-entropy: each node compares its messages with a random peer and fetches the missing ones.");

    private static final UnionSchema.Kind<Gossip> KIND = new UnionSchema.Kind<>(
            "gossip",
            "Push gossip: each rumour starts at a random node and is forwarded.",
            ObjectSchema.of(
                    "gossip",
                    List.of(MESSAGES, FANOUT, INTERVAL, SIZE, MODE, TARGETS, EXCLUDE_SOURCE, REPAIR),
                    fields -> new Gossip(
                            fields.get(MESSAGES).intValue(),
                            fields.get(FANOUT).intValue(),
                            fields.get(INTERVAL),
                            fields.get(SIZE),
                            fields.get(MODE),
                            fields.get(TARGETS),
                            fields.get(EXCLUDE_SOURCE),
                            fields.get(REPAIR))));

    @Override
    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
        return List.of(KIND);
    }
}
