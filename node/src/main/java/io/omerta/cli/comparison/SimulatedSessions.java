package io.omerta.cli.comparison;

import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.wire.PeerId;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.run.MeshNetwork;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.session.SessionFounding;
import io.omerta.sim.network.session.SessionWorkload;
import io.omerta.sim.network.session.owner.OwnerChoice;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The sessions of a scenario in the simulator.
 *
 * @param founding what the nodes began with
 * @param locks what consumers asked for, in the order of time
 * @param ledgers at the end
 */
record SimulatedSessions(SessionFounding founding, List<Lock> locks, SessionTally tally, Ledgers ledgers) {
    /** A consumer begins a session. */
    record Lock(long atNanos, int consumer, SessionCommand.Trigger command) {}

    SimulatedSessions {
        locks = List.copyOf(locks);
    }

    /**
     * Runs them once.
     *
     * @param seed of the nodes and of what they want
     * @param luck seed of what becomes of messages
     */
    static SimulatedSessions run(Scenario scenario, SessionsSpec sessions, long durationNanos, long seed, long luck) {
        Subject.Mesh mesh = scenario.mesh();
        RandomStreams streams = new RandomStreams(seed);
        EventKernel kernel = new PrimitiveKernel(scenario.queue());
        Network network = MeshNetwork.build(mesh.network(), kernel, streams, new RandomStreams(luck));
        Overlay overlay = Overlay.build(mesh.network().overlay(), network.nodes(), streams);
        SessionWorkload workload =
                new SessionWorkload(sessions, mesh.recovery(), network, overlay, streams, OwnerChoice.BUILT_IN, false);
        MeshNetwork.strike(network, mesh.faults(), streams);
        List<PeerId> peers =
                IntStream.range(0, network.nodes()).mapToObj(workload::peer).toList();
        SessionTally tally = new SessionTally(scenario.warmUpNanos(), peers, SessionTally.Transit.WHOLE);
        List<Lock> locks = new ArrayList<>();
        workload.listen((timeNanos, node, session, input, outcome) -> {
            if (input instanceof MachineInput.Triggered triggered
                    && triggered.trigger().equals("lock")) {
                locks.add(new Lock(
                        timeNanos,
                        node,
                        new SessionCommand.Trigger(session, triggered.trigger(), triggered.arguments())));
            }
            tally.stepped(timeNanos, node, session, input, outcome);
        });
        workload.start();
        kernel.runUntil(durationNanos);
        Ledgers ledgers = tally.newLedgers();
        IntStream.range(0, peers.size()).forEach(node -> workload.ledger(node)
                .ifPresent(own -> ledgers.read(node, ((PeerLedger) own).node().history())));
        return new SimulatedSessions(workload.founding(), locks, tally, ledgers);
    }
}
