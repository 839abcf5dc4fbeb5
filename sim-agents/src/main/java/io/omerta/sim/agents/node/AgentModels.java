package io.omerta.sim.agents.node;

import io.omerta.protocol.rules.RuleSet;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.Mind;
import io.omerta.sim.agents.decision.ModelledMind;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.policy.HonestMind;
import io.omerta.sim.agents.policy.HonestPolicy;
import io.omerta.sim.agents.policy.ObedientMind;
import io.omerta.sim.agents.policy.ObedientPolicy;
import io.omerta.sim.agents.policy.RationalMind;
import io.omerta.sim.agents.policy.RationalPolicy;
import io.omerta.sim.agents.policy.RecordedMind;
import io.omerta.sim.agents.policy.RecordedPolicy;
import io.omerta.sim.agents.policy.ScriptedMind;
import io.omerta.sim.agents.policy.ScriptedPolicy;
import io.omerta.sim.agents.search.LearningMind;
import io.omerta.sim.agents.search.LearningPolicy;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.random.RandomStream;
import java.util.concurrent.TimeUnit;

/** Makes the decision model that a scenario describes: the one place that knows all kinds. */
final class AgentModels {
    private final Conversations conversations;
    private final long seed;
    private final RuleSet rules;
    private final long lockMinutes;

    /** @param seed of the replication */
    AgentModels(Conversations conversations, long seed, SessionsSpec sessions) {
        this.lockMinutes =
                Math.max(1, TimeUnit.NANOSECONDS.toMinutes(sessions.metered().lockNanos()));
        this.rules = sessions.ruleSet();
        this.conversations = conversations;
        this.seed = seed;
    }

    /**
     * @param agent name of the agent
     * @param stream its own
     * @param ordinary what an honest owner of this scenario would do
     */
    DecisionModel of(Mind mind, String agent, RandomStream stream, DecisionModel ordinary) {
        if (mind instanceof ModelledMind own) {
            return own.model(stream, ordinary);
        }
        if (mind instanceof HonestMind honest) {
            return new HonestPolicy(honest, stream);
        }
        if (mind instanceof ScriptedMind scripted) {
            return new ScriptedPolicy(scripted);
        }
        if (mind instanceof ObedientMind) {
            return new ObedientPolicy(ordinary);
        }
        if (mind instanceof RationalMind rational) {
            return new RationalPolicy(rational, ordinary);
        }
        if (mind instanceof LearningMind learning) {
            return new LearningPolicy(learning, ordinary);
        }
        if (mind instanceof RecordedMind recorded) {
            return new RecordedPolicy(recorded, agent, seed);
        }
        if (mind instanceof LlmMind llm) {
            return conversations.model(llm, agent, rules, lockMinutes);
        }
        throw new IllegalStateException("no model for a mind of type " + mind.type());
    }
}
