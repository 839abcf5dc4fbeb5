package io.omerta.sim.economics.nodes.trader;

import io.omerta.sim.economics.nodes.api.Team;
import io.omerta.sim.economics.nodes.api.Trader;
import io.omerta.sim.economics.nodes.api.TraderKinds;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import java.util.Objects;

/** A trader whose group follows strategies, wherever they come from. */
public interface Strategist extends TraderSpec {
    Key<Boolean> ATTACKER = Key.withDefault(
            "attacker",
            new BooleanSchema(),
            "false",
            "Whether the group counts as attackers, who are left out of the honest members' metrics.");

    /** Decides what a strategy does not set. */
    TraderSpec node();

    /** The trader {@code node}, but with a fixed price. */
    static TraderSpec node(Fields fields) {
        Key<TraderSpec> node = Key.withDefault("node", TraderKinds.UNION, "{type: node, pricing: fixed}", "A node.");
        return Objects.requireNonNull(
                        TraderKinds.UNION.read(Objects.requireNonNull(node.defaultNode()), fields.reading()))
                .value();
    }

    default Team team(StrategyTeam.Source source) {
        return new StrategyTeam(node().team(), source);
    }

    @Override
    default Trader create() {
        throw new IllegalStateException("members that follow a strategy are created by their team");
    }

    @Override
    default boolean isNode() {
        return true;
    }

    @Override
    default int anchors() {
        return node().anchors();
    }
}
