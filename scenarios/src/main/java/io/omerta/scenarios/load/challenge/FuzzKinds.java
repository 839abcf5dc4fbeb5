package io.omerta.scenarios.load.challenge;

import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.fuzz.Control;
import io.omerta.protocol.v3.fuzz.Script;
import io.omerta.scenarios.load.session.RulesSchema;
import io.omerta.sim.network.fuzz.FuzzSpec;
import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares a history of the ledger fuzzer as a workload. A plug-in of the same name takes precedence. */
public final class FuzzKinds implements WorkloadKinds {
    private static final int LISTED_MAX = 1000;

    private static final Key<List<Control>> WITHOUT = Key.withDefault(
            "without",
            new ListSchema<>("defences", ChoiceSchema.of(Control.class), 0, LISTED_MAX),
            "[]",
            "Defences that honest nodes lack, for controls.");
    private static final Key<List<Script.Move>> MOVES = Key.optional(
            "moves",
            new ListSchema<>(
                    "moves",
                    new TextSchema("a move", Script.Move.PATTERN, "day-3/attack@812", null).map(Script.Move::parse),
                    0,
                    LISTED_MAX),
            "all",
            "The parts of the history that happen, each with the number of its first random draw, as omerta fuzz writes them.");

    @Override
    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
        return List.of(UnionSchema.Kind.of(
                FuzzSpec.TYPE,
                "The history that omerta fuzz draws from the seed. It has its own links and mishaps, and the network needs "
                        + FuzzSpec.NODES + " nodes.",
                List.of(WITHOUT, MOVES),
                FuzzKinds::bind));
    }

    @Override
    public boolean yieldsItsNames() {
        return true;
    }

    private static FuzzSpec bind(Fields fields) {
        int nodes = fields.reading().names().nodes();
        if (nodes >= 0 && nodes < FuzzSpec.NODES) {
            fields.reading()
                    .problem(
                            fields.span(),
                            "a fuzzed history needs " + FuzzSpec.NODES + " nodes, and the network has " + nodes,
                            "set network.nodes: " + FuzzSpec.NODES);
        }
        return new FuzzSpec(fields.get(WITHOUT), fields.find(MOVES), RuleSet.STANDARD.with(RulesSchema.given(fields)));
    }
}
