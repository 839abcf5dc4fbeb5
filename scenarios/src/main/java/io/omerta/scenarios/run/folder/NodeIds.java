package io.omerta.scenarios.run.folder;

import io.omerta.scenarios.model.NetworkModel;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import org.jspecify.annotations.Nullable;

/** The names of the nodes of a scenario. */
record NodeIds(NetworkModel.Nodes nodes) {
    /** Null for an economy, which has no nodes. */
    static @Nullable NodeIds of(Scenario scenario) {
        return scenario.subject() instanceof Subject.Mesh mesh
                ? new NodeIds(mesh.network().nodes())
                : null;
    }

    /** The name of a node as JSON; null if there is none of that number. Names are made of letters, digits, - and _. */
    String json(int node) {
        if (node < 0 || node >= nodes.count()) {
            return "null";
        }
        return "\"" + nodes.id(node) + "\"";
    }
}
