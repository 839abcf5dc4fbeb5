package io.omerta.scenarios.run;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.policy.RecordedDecision;
import java.util.function.Consumer;

/**
 * What agents of all replications share.
 *
 * @param conversations with language models
 * @param log is told what agents decide, by several threads
 */
record AgentServices(Conversations conversations, Consumer<RecordedDecision> log) {
    /** Whether a scenario has agents: then a replication that is broken off may have spent budgets or told decisions. */
    static boolean areUsedBy(Scenario scenario) {
        return scenario.subject() instanceof Subject.Mesh mesh && !mesh.agents().isEmpty();
    }

    /** Recorded answers only, and nobody listens. */
    static AgentServices recorded(Scenario scenario) {
        Conversations.Rules rules = scenario.subject() instanceof Subject.Mesh mesh
                ? mesh.agents().conversations()
                : Conversations.Rules.NONE;
        return new AgentServices(new Conversations(rules, null), decision -> {});
    }
}
