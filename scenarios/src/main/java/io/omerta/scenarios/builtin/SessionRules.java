package io.omerta.scenarios.builtin;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.Ruled;
import io.omerta.scenarios.load.ScenarioRules;
import io.omerta.scenarios.load.ScenarioSchema;
import io.omerta.scenarios.load.challenge.ChallengeSchema;
import io.omerta.scenarios.load.session.ProtocolParameters;
import io.omerta.scenarios.load.session.RulesSchema;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.network.protocol.ProtocolSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NamedFile;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What Omerta's workloads add to the scenario language. */
public final class SessionRules implements ScenarioRules {

    @Override
    public List<Key<?>> keys() {
        return List.of(RulesSchema.RULES);
    }

    @Override
    public List<Key<EconomicStudy>> economyKeys() {
        return List.of(FullNodesSchema.KEY);
    }

    @Override
    public List<List<String>> synonyms() {
        return Stream.of(ProtocolRule.values())
                .map(RulesSchema::paths)
                .filter(paths -> paths.size() > 1)
                .toList();
    }

    @Override
    public boolean isSelective(String key) {
        return RulesSchema.named(key).isPresent() || key.startsWith(ProtocolParameters.PATH + ".");
    }

    @Override
    public Optional<String> keyIn(Scenario scenario, String key) {
        Object subject = switch (scenario.subject()) {
            case Subject.Mesh mesh -> mesh.workload();
            case Subject.Economy economy -> economy.study();
        };
        if (!(subject instanceof Ruled ruled)) {
            // A protocol of the user's has parameters of its own.
            return Optional.of(key)
                    .filter(any -> subject instanceof ProtocolSpec && key.startsWith(ProtocolParameters.PATH));
        }
        boolean runsTransactions = ProtocolRule.RECEIPT_EVERY.scopes().contains(ruled.scope());
        if (runsTransactions && key.startsWith(ProtocolParameters.PATH)) {
            return Optional.of(key);
        }
        return RulesSchema.named(key)
                .filter(ruled::reads)
                .map(rule -> RulesSchema.paths(rule).getFirst());
    }

    @Override
    public void check(Fields fields) {
        FullNodesSchema.checkEconomy(fields);
        WorkloadSpec workload = fields.find(ScenarioSchema.WORKLOAD);
        EconomicStudy study = ScenarioSchema.study(fields);
        if (workload != null) {
            RulesSchema.check(
                    fields, workload instanceof Ruled ruled ? ruled : null, "the workload \"" + workload.type() + "\"");
        } else if (study != null) {
            RulesSchema.check(
                    fields, study instanceof Ruled ruled ? ruled : null, "the economy \"" + study.type() + "\"");
        }
        AgentsSpec agents = fields.find(ScenarioSchema.AGENTS);
        if (workload == null) {
            return;
        }
        boolean agentsAct = fields.isGiven(ScenarioSchema.AGENTS) && (agents == null || !agents.isEmpty());
        if (!(workload instanceof SessionsSpec sessions)) {
            if (agentsAct && agents != null) { // what could not be read may be a search, which every workload can have
                fields.problem(
                        ScenarioSchema.AGENTS,
                        "agents own nodes that run sessions, and the workload is \"" + workload.type() + "\"",
                        "remove them; to attack this workload, with or without a language model, use \"omerta redteam\"");
            }
        } else if (!sessions.beginsByItself() && !agentsAct) {
            fields.problem(
                    ScenarioSchema.WORKLOAD,
                    "no session ever begins",
                    "add \"sessions: 100\", locks or agents, for example");
        }
    }

    @Override
    public List<NamedFile<?>> files() {
        return List.of(ChallengeSchema.FILE);
    }
}
