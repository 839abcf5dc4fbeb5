package io.omerta.scenarios.run.model;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.program.ProgramCopy;
import io.omerta.scenarios.program.ProgramModel;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.program.Supervision;
import io.omerta.scenarios.trader.SteeredGroups;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.KernelReplication;
import io.omerta.sim.kernel.KernelSimulator;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.ReplicationFindings.Check;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import nl.tudelft.simulation.dsol.SimRuntimeException;
import nl.tudelft.simulation.dsol.experiment.Replication;
import nl.tudelft.simulation.dsol.model.AbstractDsolModel;
import org.djutils.event.EventListener;

/**
 * One replication of a scenario as a DSOL model: everything in it follows from the scenario and one seed.
 *
 * <p>The model ends when all there was to do is done, when nothing is left to happen, or at the scenario's duration.
 */
public final class ScenarioModel extends AbstractDsolModel<Long, KernelSimulator> {
    private static final long serialVersionUID = 1L;

    /** The very last instant stands for never: timers that would run out later wait there. */
    private static final long LATEST_END_NANOS = EventKernel.MAX_TIME_NANOS - 1;

    private final transient Scenario scenario;
    private final long seed;
    private final transient AgentServices agents;
    private final transient EventKernel kernel;
    private final transient SteeredGroups steered = new SteeredGroups();
    private final transient ReplicationModel model;

    /** @param agents what they share with those of other replications */
    public ScenarioModel(Scenario scenario, long seed, EventKernel kernel, AgentServices agents) {
        this(scenario, seed, kernel, agents, true);
    }

    /** @param mayStartProgram false for a model that is only asked what it measures */
    ScenarioModel(Scenario scenario, long seed, EventKernel kernel, AgentServices agents, boolean mayStartProgram) {
        super(KernelSimulator.create("seed " + seed, kernel));
        ProgramSpec program = ProgramSpec.of(scenario);
        if (program != null && mayStartProgram) {
            program.declare(scenario.mesh().network().nodes().count());
        }
        RandomStreams streams = new RandomStreams(seed);
        this.scenario = scenario;
        this.seed = seed;
        this.agents = agents;
        this.kernel = kernel;
        this.model = scenario.subject() instanceof Subject.Economy economy
                ? steered.model(economy, kernel, streams, agents.conversations())
                : new MeshModel(scenario.mesh(), kernel, streams, agents, scenario.attack() != null);
    }

    @Override
    public void constructModel() {
        if (model instanceof MeshModel mesh && scenario.durationNanos() == null) {
            mesh.endInSilence();
        }

        model.start();
    }

    /**
     * Runs the replication to its end.
     *
     * @throws io.omerta.sim.kernel.SimulationFailure if an event fails
     */
    public void run() throws SimRuntimeException {
        run(Supervision.NONE);
    }

    /** The same, saying how to watch the workload or traders if they are programs. */
    public void run(Supervision supervision) {
        if (model instanceof MeshModel mesh && mesh.workload() instanceof ProgramModel program) {
            program.host(supervision, this::simulate, this::copyOfProgram);
        } else if (model instanceof MeshModel mesh) {
            mesh.host(supervision, this::simulate);
        } else {
            steered.showErrors(supervision.showsErrors());
            try (steered) {
                simulate();
            }
        }
    }

    private ProgramCopy copyOfProgram() {
        ScenarioModel copy = new ScenarioModel(scenario, seed, new PrimitiveKernel(scenario.queue()), agents);
        return new ProgramCopy((ProgramModel) ((MeshModel) copy.model).workload(), copy::simulate);
    }

    private void simulate() {
        long end = scenario.durationNanos() == null
                ? LATEST_END_NANOS
                : Math.min(scenario.durationNanos(), LATEST_END_NANOS);
        KernelSimulator simulator = getSimulator();
        try {
            simulator.initialize(this, new KernelReplication("replication", scenario.warmUpNanos(), end), false);
            EventListener reset = event -> model.warmUpEnded();
            simulator.addListener(reset, Replication.WARMUP_EVENT);
            simulator.endWhen(() -> model.finished() || kernel.pending() == 0);
            simulator.start();
        } finally {
            simulator.cleanUp();
        }
    }

    /** What the model was to do and has not, once it has run; empty if nothing. */
    public String undone() {
        String undone = model.finished() ? "" : model.undone();
        return undone.isEmpty() || kernel.now() < LATEST_END_NANOS ? undone : undone + " at the limit of 146 years";
    }

    /** The model's warnings and the keys that nothing has read, once it has run. */
    public List<Notice> notices() {
        List<Notice> all = new ArrayList<>(model.notices());
        all.addAll(steered.notices());
        scenario.notes().unreadKeys().forEach(key -> all.add(Notice.unused(key, "the model never read it")));
        return all;
    }

    /** Those of the model, and of traders outside it, once it has run. */
    public List<Check> checks() {
        return Stream.concat(model.checks().stream(), steered.checks().stream()).toList();
    }

    /** The same for tables. */
    public List<Records> records() {
        return Stream.concat(model.records().stream(), steered.records().stream())
                .toList();
    }

    public EventKernel kernel() {
        return kernel;
    }

    /** What the scenario is about, as it is in this replication. */
    public ReplicationModel model() {
        return model;
    }
}
