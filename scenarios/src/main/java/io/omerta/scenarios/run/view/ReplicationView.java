package io.omerta.scenarios.run.view;

import io.omerta.reports.view.Recording;
import io.omerta.reports.view.Stretch;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.scenarios.run.model.MeshModel;
import io.omerta.scenarios.run.model.ScenarioModel;
import io.omerta.scenarios.workload.Capabilities;
import io.omerta.scenarios.workload.Playable;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.SimulationFailure;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.observe.NodeSteps;
import io.omerta.sim.network.region.Region;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Runs one replication again with somebody watching. As a run repeats itself, nothing need have been recorded of it before.
 */
public final class ReplicationView {
    /**
     * @param trace SHA-256 of what happened
     * @param causeNanos when what led to the first violation has happened, if there is one that tells
     */
    public record Seen(Recording recording, String trace, OptionalLong causeNanos) {}

    /** Built-in models without state machines get a sequence diagram up to this size; plug-ins always do. */
    private static final int DIAGRAM_NODES_MAX = 30;

    /** The classes of models that come with the program. A user's program counts as a plug-in. */
    private static final Pattern BUILT_IN = Pattern.compile("io\\.omerta\\.(sim|scenarios\\.builtin)\\.");

    private ReplicationView() {}

    /**
     * Records from the beginning; if the first violation comes too late for that, the replication is run once more for the time
     * around it.
     *
     * @param scenario without variants
     * @param seed of the replication
     * @param subtitle says which replication of which run it is
     * @param progress is told now and then how many events have been executed
     * @throws InvalidInputException if the scenario has no network
     */
    public static Seen record(Scenario scenario, long seed, String subtitle, LongConsumer progress) throws Exception {
        Seen first = record(scenario, seed, subtitle, Stretch.from(0), true, progress);
        OptionalLong cause = first.causeNanos();
        if (cause.isEmpty() || first.recording().reaches(cause.getAsLong())) {
            return first;
        }
        Seen around = record(scenario, seed, subtitle, first.recording().around(cause.getAsLong()), progress);
        Optional.ofNullable(first.recording().conflict()).ifPresent(around.recording()::explain);
        return around;
    }

    /** Like the other one, for a stretch of the caller's. */
    public static Seen record(Scenario scenario, long seed, String subtitle, Stretch stretch, LongConsumer progress)
            throws Exception {
        return record(scenario, seed, subtitle, stretch, false, progress);
    }

    /** @param explains whether to trace the operations that conflict, if there are any */
    private static Seen record(
            Scenario scenario, long seed, String subtitle, Stretch stretch, boolean explains, LongConsumer progress)
            throws Exception {
        Scenario drawn = scenario.of(seed);
        if (!(drawn.subject() instanceof Subject.Mesh mesh)) {
            throw new InvalidInputException(
                    "there is nothing to play back: " + scenario.name() + " is an economic study; see its report");
        }
        ScenarioModel model =
                new ScenarioModel(drawn, seed, new PrimitiveKernel(drawn.queue()), AgentServices.recorded(scenario));
        MeshModel watched = (MeshModel) model.model();
        Network network = watched.network();
        List<Region> regions = network.population().preset().regions();
        Recording recording = new Recording(
                new Recording.Stage(
                        scenario.title(),
                        subtitle,
                        regions.stream().map(Region::name).toList(),
                        regions.stream().map(Region::key).toList(),
                        IntStream.range(0, network.nodes())
                                .map(network.population()::regionOf)
                                .toArray(),
                        IntStream.range(0, network.nodes())
                                .mapToObj(mesh.network().nodes()::id)
                                .toList()),
                stretch);
        SeenFaults faults = new SeenFaults(mesh.faults(), network, recording);
        network.addLifecycle(new SeenStatus(network, recording));
        Playable own = Capabilities.of(drawn, Playable.class).orElse(null);
        boolean isPlugin =
                !BUILT_IN.matcher(watched.workload().getClass().getName()).lookingAt();
        NodeSteps steps = own == null && (isPlugin || network.nodes() <= DIAGRAM_NODES_MAX)
                ? NodeSteps.observe(network, new SeenNodes(network, recording, faults))
                : null;
        network.addObserver(new SeenMessages(network, recording));
        SeenViolations violations = new SeenViolations(
                own == null ? Playable.Playback.PLAIN : own.playback(watched.workload(), new RecordedSteps(recording)));
        model.kernel().trace().atMarks(progress);
        OptionalLong cause;
        try {
            model.run();
            cause = violations.mark(
                    watched.checks(),
                    model.kernel().now(),
                    check -> isPlugin
                            ? ViolationTime.of(
                                    drawn, seed, check, model.kernel().trace())
                            : OptionalLong.empty(),
                    recording);
            if (explains) {
                SeenConflict.of(drawn, seed, watched, AgentServices.recorded(scenario))
                        .ifPresent(recording::explain);
            }
        } catch (SimulationFailure failure) {
            if (failure.getCause() instanceof InvalidInputException invalid) {
                throw invalid;
            }
            if (!isPlugin || failure.getCause() instanceof VirtualMachineError) {
                throw failure;
            }
            // A hunt reports an exception in a plug-in as a finding, so the steps that led to it are worth showing.
            cause = OptionalLong.of(failure.timeNanos());
            recording.mark(new Recording.Mark(
                    "violation", "The model failed: " + failure.getCause(), failure.timeNanos(), failure.timeNanos()));
        }
        if (steps != null) {
            steps.flush();
        }
        return new Seen(recording, model.kernel().trace().sha256(), cause);
    }
}
