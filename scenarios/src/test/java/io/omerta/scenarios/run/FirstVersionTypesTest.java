package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.NetworkModel;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.Workload;
import io.omerta.sim.random.RandomStreams;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A model in Java that puts a run together from the parts of version 1 gets what a scenario with those parts alone means. */
class FirstVersionTypesTest {
    private final Scenario scenario = ScenarioLoader.load(Path.of("version-1", "double-lock.yaml"), List.of());

    @Test
    void sessions() {
        SessionsSpec read = (SessionsSpec) scenario.mesh().workload();
        SessionsSpec.Roles roles = read.roles();
        assertFalse(read.faulty().isEmpty());
        assertEquals(
                read,
                new SessionsSpec(
                        new SessionsSpec.Roles(
                                roles.consumers(),
                                roles.providers(),
                                roles.witnesses(),
                                roles.acquaintances(),
                                roles.providersKnown(),
                                roles.communities()),
                        read.accounts(),
                        read.arrivals(),
                        read.locks(),
                        read.reach(),
                        read.sessionNanos(),
                        read.signing(),
                        read.protocol(),
                        read.faulty().stream()
                                .map(faulty ->
                                        new SessionsSpec.Faulty(faulty.nodes(), faulty.behaviour(), faulty.protocol()))
                                .toList(),
                        read.checkedOneIn(),
                        read.knowledge(),
                        read.wire(),
                        read.openingsGiveWay(),
                        read.eclipse(),
                        read.delivery(),
                        read.daily()));
    }

    @Test
    void networkAndReport() {
        NetworkModel read = scenario.mesh().network();
        assertEquals(
                read,
                new NetworkModel(
                        read.preset(), read.nodes(), read.contention(), read.loss(), read.overlay(), read.paths()));
        assertEquals(
                scenario.report(), new Scenario.ReportOptions(scenario.report().notes()));
    }

    @ParameterizedTest
    @CsvSource({
        "simblock/propagation-2015.yaml, BlockPropagationModel",
        "gossip/coverage.yaml, GossipModel",
        "network/geo-satellite.yaml, PingModel"
    })
    void shippedWorkloads(String file, String model) {
        assertEquals(
                model,
                workload(ScenarioLoader.load(Path.of(file), List.of()))
                        .getClass()
                        .getSimpleName());
    }

    @Test
    void sessionsAreNoneOfThem() {
        assertThrows(IllegalStateException.class, () -> workload(scenario));
    }

    @SuppressWarnings("deprecation")
    private static Workload workload(Scenario of) {
        RandomStreams streams = new RandomStreams(1);
        Network network = MeshNetwork.build(of.mesh().network(), new PrimitiveKernel(QueueKind.HEAP), streams);
        Overlay overlay = Overlay.build(of.mesh().network().overlay(), network.nodes(), streams);
        return Workload.of(of.mesh().workload(), network, overlay, streams);
    }
}
