package io.omerta.scenarios.run.view;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.scenarios.run.model.MeshModel;
import io.omerta.scenarios.run.model.ScenarioModel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.Trace;
import io.omerta.sim.study.ReplicationModel;
import java.util.OptionalLong;

/**
 * Finds the event at which a check of a plug-in became false, if the check does not say. The replication is repeated while {@code
 * checks()} is polled at evenly spaced events, then again between the last poll at which it held and the next.
 */
final class ViolationTime {
    private static final int POLLS = 1_024;

    private final Scenario scenario;
    private final long seed;
    private final String check;

    /** The last event before which the check was seen to hold, and its time. */
    private long heldBefore = -1;

    private long nanos;

    private ViolationTime(Scenario scenario, long seed, String check) {
        this.scenario = scenario;
        this.seed = seed;
        this.check = check;
    }

    /**
     * Empty if the check never held, or if the model cannot be asked before its run has ended.
     *
     * @param original the trace of the replication
     */
    static OptionalLong of(Scenario scenario, long seed, String check, Trace original) {
        ViolationTime search = new ViolationTime(scenario, seed, check);
        long span = original.events();
        do {
            long stride = Math.max(1, (span + POLLS - 1) / POLLS);
            if (!search.poll(Math.max(0, search.heldBefore), span, stride).equals(original.sha256())
                    || search.heldBefore < 0) {
                return OptionalLong.empty();
            }
            span = stride;
        } while (span > 1);
        return OptionalLong.of(search.nanos);
    }

    /** Returns the hash of the trace, which differs if polling has disturbed the model. */
    private String poll(long first, long span, long stride) {
        ScenarioModel model = new ScenarioModel(
                scenario, seed, new PrimitiveKernel(scenario.queue()), AgentServices.recorded(scenario));
        ReplicationModel workload = ((MeshModel) model.model()).workload();
        model.kernel().trace().observe((index, time, source, counter, type, target, a, b, c) -> {
            if (index >= first
                    && index < first + span
                    && (index - first) % stride == 0
                    && workload.checks().stream()
                            .allMatch(each -> each.held() || !each.id().equals(check))) {
                heldBefore = index;
                nanos = time;
            }
        });
        try {
            model.run();
        } catch (RuntimeException askedTooEarly) {
            return "";
        }
        return model.kernel().trace().sha256();
    }
}
