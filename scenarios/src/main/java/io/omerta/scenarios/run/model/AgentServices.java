package io.omerta.scenarios.run.model;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.trader.SteeredGroups;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.node.AgentSpec;
import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.agents.policy.RecordedDecision;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * What agents of all replications share.
 *
 * @param conversations with language models
 * @param log is told what agents decide, by several threads
 */
public record AgentServices(Conversations conversations, Consumer<RecordedDecision> log) {
    /** Its agents, and those that its swarm may draw in their place. */
    public static AgentsSpec agentsOf(Scenario scenario) {
        AgentsSpec own = scenario.subject() instanceof Subject.Economy economy
                ? SteeredGroups.agents(economy)
                : scenario.subject().agents();
        if (scenario.swarm() == null) {
            return own;
        }
        List<AgentSpec> all = new ArrayList<>(own.members());
        scenario.swarm()
                .options("agents")
                .values()
                .forEach(option -> all.addAll(agentsOf(option).members()));
        return new AgentsSpec(all, own.conversations(), own.search());
    }

    /** What may have made the live answers of a language model worse so far. */
    public static List<Warning> warnings(Conversations conversations) {
        return conversations.warnings().stream()
                .map(message -> new Warning(WarningId.LANGUAGE_MODEL, message))
                .toList();
    }

    /** Recorded answers only, and nobody listens. */
    public static AgentServices recorded(Scenario scenario) {
        Conversations.Rules rules = scenario.subject().agents().conversations();
        return new AgentServices(new Conversations(rules, null), decision -> {});
    }
}
