package io.omerta.scenarios.builtin;

import io.omerta.scenarios.workload.Attacker;
import java.util.List;

/** The keys with which Omerta's workloads change the protocol's rules. */
interface RuleKeys extends Attacker {

    /** A protocol with other parameters is another protocol: they go, or stay as they are. */
    @Override
    default List<String> parameterKeys() {
        return List.of("rules", "workload.parameters", "workload.changes");
    }

    /** Rules of the protocol with another text, and rules of money that are taken out. */
    @Override
    default List<String> weakeningKeys() {
        return List.of("workload.changes", "workload.without", "workload.metered.without");
    }
}
