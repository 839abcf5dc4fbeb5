package io.omerta.scenarios.run;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.program.Supervision;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.scenarios.run.model.MeshModel;
import io.omerta.scenarios.run.model.ScenarioModel;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.Trace;
import io.omerta.sim.network.Network;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.replication.Replication;
import io.omerta.sim.replication.ReplicationContext;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.Reporting;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.apiguardian.api.API;

/** Runs one replication of a scenario and keeps what it found. */
@API(status = API.Status.STABLE)
public final class ScenarioReplication implements Replication<ReplicationFindings> {
    private final Scenario scenario;
    private final Function<Scenario, EventKernel> kernels;
    private final AgentServices agents;
    private final TraceWatch watch;

    /** Sees the traces of replications as they are made; never changes them. */
    @FunctionalInterface
    public interface TraceWatch {
        /**
         * Called before a replication starts.
         *
         * @return what is to be closed when the replication has ended
         */
        AutoCloseable watch(int replication, EventKernel kernel) throws Exception;

        /** The same for a watch that asks the model for more output. */
        @API(status = API.Status.INTERNAL)
        default AutoCloseable watch(int replication, EventKernel kernel, Reporting model) throws Exception {
            return watch(replication, kernel);
        }

        /** Called before a replication with a network starts, to observe its nodes. */
        default void watchNetwork(Network network) {}

        /** Whether a program is checked for determinism although no report is written. */
        @API(status = API.Status.INTERNAL)
        default boolean comparesProgram() {
            return false;
        }

        /** False if nobody will look at the charts, which cost more than a short run. */
        default boolean needsCharts() {
            return true;
        }
    }

    /** Nobody watches. */
    public static final TraceWatch UNWATCHED = (replication, kernel) -> () -> {};

    /** With nothing but recordings where agents ask language models. */
    public ScenarioReplication(Scenario scenario, TraceWatch watch) {
        this(scenario, watch, AgentServices.recorded(scenario));
    }

    /** @param agents what they share, over all replications */
    @API(status = API.Status.INTERNAL)
    public ScenarioReplication(Scenario scenario, TraceWatch watch, AgentServices agents) {
        this(scenario, watch, any -> new PrimitiveKernel(any.queue()), agents);
    }

    /**
     * @param kernels makes the kernel to run on
     */
    ScenarioReplication(Scenario scenario, TraceWatch watch, Function<Scenario, EventKernel> kernels) {
        this(scenario, watch, kernels, AgentServices.recorded(scenario));
    }

    private ScenarioReplication(
            Scenario scenario, TraceWatch watch, Function<Scenario, EventKernel> kernels, AgentServices agents) {
        this.scenario = scenario;
        this.watch = watch;
        this.kernels = kernels;
        this.agents = agents;
    }

    @Override
    public ReplicationFindings run(ReplicationContext context) throws Exception {
        return run(context, context.index(), context.seed());
    }

    /**
     * Runs one replication as part of a larger set of runs, which has numbers and seeds of its own.
     *
     * @param index number of the replication within its scenario
     */
    public ReplicationFindings run(ReplicationContext context, int index, long seed) throws Exception {
        Scenario drawn = scenario.of(seed);
        EventKernel kernel = kernels.apply(drawn);
        Trace trace = kernel.trace();
        LongConsumer report = events -> {
            context.executed(events);
            context.checkCancelled();
        };
        // One event may be a day of a whole society, or the wait for a language model or a program.
        if (drawn.subject() instanceof Subject.Economy
                || ProgramSpec.of(drawn) != null
                || !AgentServices.agentsOf(drawn).isEmpty()) {
            trace.atEvents(report);
        } else {
            trace.atMarks(report);
        }
        ScenarioModel model = new ScenarioModel(drawn, seed, kernel, agents);
        if (model.model() instanceof MeshModel mesh) {
            watch.watchNetwork(mesh.network());
        }
        try (AutoCloseable watching = watch.watch(index, kernel, model.model().reporting())) {
            model.run(supervision(index));
        }
        context.executed(trace.events());
        return new ReplicationFindings(
                new ReplicationTrace(index, seed, trace.events(), trace.sha256()),
                trace.marks(),
                model.model().observations(),
                watch.needsCharts() ? model.model().panels() : List.of(),
                model.checks(),
                model.model().coverage(),
                model.records(),
                model.undone(),
                model.model().highlights(),
                model.notices());
    }

    private Supervision supervision(int index) {
        if (watch.comparesProgram()) {
            return Supervision.COMPARED;
        }
        return watch.needsCharts() ? Supervision.of(scenario, index) : Supervision.NONE;
    }
}
