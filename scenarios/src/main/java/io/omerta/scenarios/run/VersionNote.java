package io.omerta.scenarios.run;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.sim.network.workload.SessionsSpec;
import java.util.List;
import java.util.Map;

/** Marks runs whose sessions are held by version 1 of the protocol, which does not guarantee what version 2 does. */
final class VersionNote {
    private VersionNote() {}

    /** @param variants by name; "" in a run without any */
    static List<String> of(Map<String, Scenario> variants) {
        List<String> old = variants.entrySet().stream()
                .filter(variant -> isOfVersion1(variant.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        if (old.isEmpty()) {
            return List.of();
        }
        String whose = old.size() == variants.size()
                ? "this run"
                : (old.size() == 1 ? "the variant " : "the variants ") + String.join(", ", old);
        return List.of("Sessions of " + whose
                + " are held by version 1 of the protocol. Money in them is not safe from what version 2 withstands.");
    }

    private static boolean isOfVersion1(Scenario scenario) {
        return scenario.subject() instanceof Subject.Mesh mesh
                && mesh.workload() instanceof SessionsSpec sessions
                && !sessions.isMetered();
    }
}
