package io.omerta.scenarios.builtin;

import io.omerta.scenarios.owner.AgentPrograms;
import io.omerta.scenarios.program.Supervision;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.scenarios.run.model.ProgramHost;
import io.omerta.scenarios.run.model.TrafficCharts;
import io.omerta.sim.agents.node.Agents;
import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.session.SessionWorkload;
import io.omerta.sim.network.session.owner.OwnerChoice;
import io.omerta.sim.network.workload.SessionsSpec;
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
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One replication of sessions, with the agents that own some of the nodes. */
final class SessionsModel implements ReplicationModel, TrafficCharts, ProgramHost {
    private final SessionWorkload sessions;
    private final @Nullable Agents agents;
    private final AgentPrograms programs;

    SessionsModel(SessionsSpec spec, WorkloadContext context, AgentsSpec owners, AgentServices services) {
        Network network = context.network();
        RandomStreams streams = context.streams();
        this.agents = owners.isEmpty()
                ? null
                : new Agents(owners, spec, network, streams, services.conversations(), services.log());
        boolean nodesMayRestart = context.faults().stream().anyMatch(Fault::mayCrash);
        this.sessions = new SessionWorkload(
                spec,
                context.recovery(),
                network,
                context.overlay(),
                streams,
                agents == null ? OwnerChoice.BUILT_IN : agents,
                nodesMayRestart);
        this.programs = new AgentPrograms(agents == null ? Collections.emptyMap() : agents.models());
    }

    @Override
    public void host(Supervision supervision, Runnable simulation) {
        programs.host(supervision, simulation);
    }

    SessionWorkload sessions() {
        return sessions;
    }

    @Override
    public void start() {
        sessions.start();
    }

    @Override
    public boolean finished() {
        return sessions.finished();
    }

    @Override
    public String undone() {
        return sessions.undone();
    }

    @Override
    public void restartTrafficCharts() {
        sessions.restartTrafficCharts();
    }

    @Override
    public Panel refine(Panel ofNetwork) {
        return sessions.byKind(ofNetwork);
    }

    @Override
    public List<Observation> observations() {
        List<Observation> all = new ArrayList<>(sessions.observations());
        if (agents != null) {
            all.addAll(agents.observations());
        }

        return all;
    }

    @Override
    public List<Panel> panels() {
        return sessions.panels();
    }

    @Override
    public List<Records> records() {
        return sessions.records();
    }

    @Override
    public Coverage coverage() {
        return sessions.coverage();
    }

    @Override
    public List<ReplicationFindings.Check> checks() {
        List<ReplicationFindings.Check> all = new ArrayList<>(sessions.checks());
        if (noneBegan()) {
            all.replaceAll(check -> check.idle("no session began"));
        }
        if (agents != null) {
            all.addAll(agents.checks());
            all.addAll(programs.checks());
        }

        return all;
    }

    private boolean noneBegan() {
        return sessions.observations().stream()
                .anyMatch(observation -> observation.name().equals("sessions.begun") && observation.value() == 0);
    }

    @Override
    public Highlights highlights() {
        return sessions.highlights();
    }

    @Override
    public List<Notice> notices() {
        List<Notice> all = new ArrayList<>(sessions.notices());
        if (agents != null) {
            all.addAll(agents.notices());
        }
        return all;
    }
}
