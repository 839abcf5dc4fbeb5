package io.omerta.scenarios.run.model;

import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.program.Supervision;
import io.omerta.scenarios.run.MeshNetwork;
import io.omerta.scenarios.workload.Capabilities;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.FaultInjector;
import io.omerta.sim.network.observe.FaultHits;
import io.omerta.sim.network.observe.NetworkFindings;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.overlay.WatchedOverlay;
import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Coverage;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Nodes on a network with their workload and faults, and what is seen of both. */
public final class MeshModel implements ReplicationModel {
    private final Network network;
    private final ReplicationModel workload;
    private final NetworkFindings findings;
    private final FaultInjector faults;
    private final NetworkUse use;
    private final PluginLog log;
    private final @Nullable FaultHits hits;

    /**
     * @param services what agents share with those of other replications
     * @param isAttack whether to measure what the faults met
     */
    MeshModel(Subject.Mesh mesh, EventKernel kernel, RandomStreams streams, AgentServices services, boolean isAttack) {
        this.network = MeshNetwork.build(mesh.network(), kernel, streams);
        WatchedOverlay overlay = new WatchedOverlay(Overlay.build(mesh.network().overlay(), network.nodes(), streams));
        this.use = new NetworkUse(mesh, network, overlay);
        WorkloadContext context = new WorkloadContext(network, overlay, streams, mesh.faults(), mesh.recovery());
        this.log = new PluginLog(network);
        this.workload = log.during(() -> Capabilities.of(mesh.workload(), AgentWorkload.class)
                .map(own -> own.model(context, mesh.agents(), services))
                .orElseGet(() -> ((ModelledWorkload) mesh.workload()).model(context)));
        this.findings = new NetworkFindings(network);
        this.faults = MeshNetwork.strike(network, mesh.faults(), streams);
        this.hits = isAttack && !mesh.faults().isEmpty() ? new FaultHits(faults.scheduled()) : null;
        if (hits != null) {
            network.addObserver(hits);
        }
    }

    public Network network() {
        return network;
    }

    /** Runs the events of a workload in Java, and keeps what it logs. */
    void host(Supervision supervision, Runnable simulation) {
        log.follow(supervision);
        log.during(() -> {
            if (workload instanceof ProgramHost own) {
                own.host(supervision, simulation);
            } else {
                simulation.run();
            }
            return this;
        });
    }

    /** For a run without a duration, which no fault is to keep going. */
    void endInSilence() {
        faults.stopFlappingAlone();
    }

    public ReplicationModel workload() {
        return workload;
    }

    @Override
    public void start() {
        workload.start();
    }

    @Override
    public boolean finished() {
        return workload.finished();
    }

    @Override
    public String undone() {
        return workload.undone();
    }

    @Override
    public void warmUpEnded() {
        findings.begin();
        workload.warmUpEnded();
        if (workload instanceof TrafficCharts own) {
            own.restartTrafficCharts();
        }
    }

    @Override
    public List<Observation> observations() {
        List<Observation> all = new ArrayList<>(workload.observations());
        all.addAll(findings.observations());
        if (hits != null) {
            all.addAll(hits.observations(network.kernel().now()));
        }
        return all;
    }

    @Override
    public List<Panel> panels() {
        List<Panel> all = new ArrayList<>(workload.panels());
        findings.panels().forEach(panel -> all.add(workload instanceof TrafficCharts own ? own.refine(panel) : panel));
        return all;
    }

    @Override
    public List<Records> records() {
        return Stream.concat(workload.records().stream(), log.records()).toList();
    }

    @Override
    public Coverage coverage() {
        Map<String, Map<String, Long>> own = new LinkedHashMap<>();
        own.put(CoverageTable.FAULTS, faults.begun());
        return workload.coverage().plus(new Coverage(own));
    }

    @Override
    public List<ReplicationFindings.Check> checks() {
        List<ReplicationFindings.Check> all = new ArrayList<>(workload.checks());
        all.addAll(findings.checks());
        return all;
    }

    @Override
    public Highlights highlights() {
        return workload.highlights();
    }

    @Override
    public List<Notice> notices() {
        List<Notice> all = new ArrayList<>(workload.notices());
        all.addAll(use.notices(findings.observations()));
        all.addAll(faults.unused());
        log.notices().forEach(all::add);
        return all;
    }
}
