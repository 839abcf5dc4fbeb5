package io.omerta.cli.process;

import io.omerta.http.Http;
import io.omerta.importer.Importer;
import io.omerta.node.service.RunningNode;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.reports.RunReport;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.agents.policy.RecordedDecision;
import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.session.SessionWorkload;
import io.omerta.sim.network.workload.WorkloadSpec;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;

/** Locates the modules of the running program. */
public final class ProgramModules {
    private static final List<Class<?>> ONE_CLASS_OF_EACH = List.of(
            ProgramModules.class,
            Machine.class,
            TransactionSpec.class,
            LedgerNode.class,
            Peer.class,
            EventKernel.class,
            Network.class,
            WorkloadSpec.class,
            SessionWorkload.class,
            RecordedDecision.class,
            EconomicStudy.class,
            RunReport.class,
            Http.class,
            Scenario.class,
            UdpMesh.class,
            Importer.class,
            RunningNode.class);

    private ProgramModules() {}

    /** Their jars or class folders, starting with omerta.jar. */
    public static List<Path> locations() {
        return ONE_CLASS_OF_EACH.stream()
                .map(ProgramModules::location)
                .distinct()
                .toList();
    }

    private static Path location(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("cannot locate the jar of " + type.getName(), e);
        }
    }
}
