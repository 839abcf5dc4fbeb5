package io.omerta.scenarios.run.warning;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.program.ProgramCommand;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.node.AgentSpec;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Study;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Language models and programs in whose place a fallback decided: an attacker whose answers cannot be used looks harmless. */
public final class UnheardModels {
    private UnheardModels() {}

    /** A warning for each such agent. */
    public static List<Warning> of(Scenario scenario, Study study) {
        if (!(scenario.subject() instanceof Subject.Mesh mesh)) {
            return List.of();
        }
        Map<String, String> asking = new LinkedHashMap<>();
        for (AgentSpec member : AgentServices.agentsOf(scenario).members()) {
            if (member.mind() instanceof LlmMind || member.mind() instanceof ProgramCommand.Owner) {
                asking.putIfAbsent(
                        member.name(), member.mind() instanceof LlmMind ? "the language model" : "the program");
            }
        }
        List<Warning> warnings = new ArrayList<>();
        for (String name : asking.keySet()) {
            String who = asking.get(name) + " of agent " + name;
            String metrics = mesh.agents().members().size() > 1 ? "agents." + name : "agents";
            long unusable = sum(study, metrics + ".invalid");
            long decisions = sum(study, metrics + ".decisions");
            if (unusable > 0) {
                warnings.add(new Warning(
                        WarningId.AGENT_FALLBACK,
                        String.format(
                                Locale.ROOT,
                                "%s returned no valid action in %,d of %,d decisions, and the"
                                        + " fallback decided instead; with \"fallback: fail\" the run says why",
                                who,
                                unusable,
                                decisions)));
            }
            if (2 * unusable > decisions) {
                warnings.add(new Warning(
                        WarningId.NEVER_ACTED,
                        who + (unusable == decisions ? " never acted" : " left most decisions to its fallback")));
            }
        }
        return warnings;
    }

    private static long sum(Study study, String metric) {
        return Math.round(study.observations(metric).stream()
                .mapToDouble(Observation::value)
                .sum());
    }
}
