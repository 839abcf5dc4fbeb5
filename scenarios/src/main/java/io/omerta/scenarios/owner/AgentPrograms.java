package io.omerta.scenarios.owner;

import io.omerta.scenarios.program.Supervision;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The programs among the agents of one replication. */
public final class AgentPrograms {

    private final Map<String, ProgramPolicy> programs = new LinkedHashMap<>();

    /** @param models of all agents, by name */
    public AgentPrograms(Map<String, DecisionModel> models) {
        models.forEach((agent, model) -> {
            if (model instanceof ProgramPolicy program) {
                programs.put(agent, program);
            }
        });
    }

    /** Runs the replication, and ends the processes however it ends. */
    public void host(Supervision supervision, Runnable simulation) {
        programs.values().forEach(program -> program.showErrors(supervision.showsErrors()));
        try {
            simulation.run();
        } finally {
            programs.values().forEach(ProgramPolicy::close);
        }
    }

    /** None without a program. */
    public List<Check> checks() {
        if (programs.isEmpty()) {
            return List.of();
        }
        Check check = new Check(
                "agent-programs-in-step", "each program of an agent writes one answer for each question", true, "");
        return List.of(programs.entrySet().stream()
                .filter(program -> program.getValue().isOutOfStep())
                .findFirst()
                .map(program -> check.undecided("the program of agent " + program.getKey()
                        + " wrote more answers than it had questions, so they were used for the wrong ones;"
                        + " write one line for each, and print everything else to standard error"))
                .orElse(check));
    }
}
