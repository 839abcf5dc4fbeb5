package io.omerta.scenarios.run;

import io.omerta.protocol.wire.PeerId;
import io.omerta.reports.view.Recording;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.region.Region;
import io.omerta.sim.network.session.SessionWorkload;
import io.omerta.sim.network.session.WatchedSessions;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.study.ReplicationFindings;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Runs one replication again with somebody watching. As a run repeats itself, nothing need have been recorded of it before.
 */
public final class ReplicationView {
    /** How checks say when a property was first violated. */
    private static final Pattern FIRST = Pattern.compile("first at (\\d+\\.\\d+) s: (.*)", Pattern.DOTALL);

    /** @param trace SHA-256 of what happened */
    public record Seen(Recording recording, String trace) {}

    private ReplicationView() {}

    /**
     * @param scenario without variants
     * @param seed of the replication
     * @param subtitle says which replication of which run it is
     * @throws InvalidInputException if the scenario has no network
     */
    public static Seen record(Scenario scenario, long seed, String subtitle) throws Exception {
        Scenario drawn = scenario.of(seed);
        if (!(drawn.subject() instanceof Subject.Mesh mesh)) {
            throw new InvalidInputException("there is nothing to look at: " + scenario.name()
                    + " is a study without a network; its report shows what happened");
        }
        ScenarioModel model =
                new ScenarioModel(drawn, seed, new PrimitiveKernel(drawn.queue()), AgentServices.recorded(scenario));
        MeshModel watched = (MeshModel) model.model();
        Network network = watched.network();
        NodeIds ids = new NodeIds(mesh.network().nodes());
        List<Region> regions = network.population().preset().regions();
        Recording recording = new Recording(new Recording.Stage(
                scenario.title(),
                subtitle,
                regions.stream().map(Region::name).toList(),
                regions.stream().map(Region::key).toList(),
                IntStream.range(0, network.nodes())
                        .map(network.population()::regionOf)
                        .toArray(),
                IntStream.range(0, network.nodes()).mapToObj(ids::text).toList()));
        mesh.faults()
                .forEach(fault -> recording.mark(new Recording.Mark(
                        "fault",
                        FaultTimes.label(fault) + " from " + VirtualTime.format(fault.at()),
                        fault.at(),
                        FaultTimes.end(fault))));
        network.addObserver(new SeenMessages(network, recording));
        if (watched.workload() instanceof SessionWorkload sessions && mesh.workload() instanceof SessionsSpec spec) {
            sessions.listen(new SeenSteps(spec.protocol().known(), peers(sessions), recording));
        }
        if (watched.workload() instanceof WatchedSessions own) {
            own.listen(new SeenSteps(own.transactions(), peers(own), recording));
        }
        model.run();
        watched.checks().stream()
                .filter(check -> !check.held())
                .forEach(check -> violation(check, model.kernel().now(), recording));
        return new Seen(recording, model.kernel().trace().sha256());
    }

    private static SeenSteps.Peers peers(WatchedSessions sessions) {
        return new SeenSteps.Peers() {
            @Override
            public PeerId peer(int node) {
                return sessions.peer(node);
            }

            @Override
            public OptionalInt node(PeerId peer) {
                return sessions.address(peer);
            }

            @Override
            public long clockMillis(long timeNanos) {
                return sessions.clockMillis(timeNanos);
            }
        };
    }

    private static SeenSteps.Peers peers(SessionWorkload sessions) {
        return new SeenSteps.Peers() {
            @Override
            public PeerId peer(int node) {
                return sessions.peer(node);
            }

            @Override
            public OptionalInt node(PeerId peer) {
                return sessions.address(peer);
            }

            @Override
            public long clockMillis(long timeNanos) {
                return SessionWorkload.clockMillis(timeNanos);
            }
        };
    }

    private static void violation(ReplicationFindings.Check check, long endNanos, Recording recording) {
        Matcher first = FIRST.matcher(check.measured());
        boolean timed = first.find();
        long at = timed ? Math.round(Double.parseDouble(first.group(1)) * 1e9) : endNanos;
        String text = "Not so: " + check.statement() + ". " + (timed ? first.group(2) : check.measured());
        recording.mark(new Recording.Mark("violation", text, at, at));
    }
}
