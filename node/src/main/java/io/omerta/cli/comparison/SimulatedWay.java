package io.omerta.cli.comparison;

import io.omerta.node.proxy.Way;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.run.MeshNetwork;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.disk.DiskFault;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The network of a scenario between real nodes: the simulator's own model, whose virtual time follows the clock, carries
 * their datagrams. A damaged datagram is lost, as each receiver would see to. Nothing goes wrong until the scenario begins.
 */
public final class SimulatedWay implements Way {
    /** Of IP version 4 and UDP. */
    private static final int HEADER_BYTES = 28;

    /** Longer than the datagrams of a message take to follow each other. */
    private static final long HOLD_NANOS = 10_000_000;

    /** The network from some moment on. */
    private final class Stretch {
        private final long beganNanos;
        private final EventKernel kernel = new PrimitiveKernel(QueueKind.HEAP);
        private final Network network;
        private final int datagram;

        Stretch(long beganNanos, List<Fault> faults) {
            this.beganNanos = beganNanos;
            RandomStreams streams = new RandomStreams(seed);
            this.network = MeshNetwork.build(mesh.network(), kernel, streams);
            network.holdDelays(HOLD_NANOS);
            this.datagram = network.messageKind("datagram", (to, from, payload, sizeBytes, body) -> {
                if (body instanceof byte[] content) {
                    arrived.add(new Datagram(from, to, content));
                }
                transits.delivered(from, to, nowNanos - originNanos, beganNanos + kernel.now() - originNanos);
            });
            MeshNetwork.strike(network, faults, streams);
        }

        void advance() {
            kernel.runUntil(Math.max(kernel.now(), nowNanos - beganNanos));
        }

        void send(Datagram sent) {
            network.send(sent.from(), sent.to(), datagram, sent.content().length + HEADER_BYTES, 0, sent.content());
        }

        long nextNanos() {
            long next = kernel.nextTimeNanos();
            return next == Long.MAX_VALUE ? next : beganNanos + next;
        }
    }

    private final Subject.Mesh mesh;
    private final long seed;
    private final Transits transits = new Transits();
    private final Stretch before;
    private @Nullable Stretch scenario;
    private List<Datagram> arrived = new ArrayList<>();
    private long nowNanos;

    /** When the scenario began. */
    private long originNanos;

    /**
     * @param seed of all draws
     * @throws InvalidInputException if there is a fault that a network cannot do
     */
    public SimulatedWay(Subject.Mesh mesh, long seed) {
        requireNetworkFaults(mesh.faults());
        this.mesh = mesh;
        this.seed = seed;
        this.before = new Stretch(0, List.of());
    }

    /** @throws InvalidInputException if a fault needs more than a network that carries sealed datagrams */
    static void requireNetworkFaults(List<Fault> faults) {
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            if (fault.mayCrash()
                    || fault instanceof ChosenFault.CrashAfter
                    || fault instanceof Fault.Pause
                    || fault instanceof Fault.Clock
                    || fault instanceof DiskFault) {
                throw new InvalidInputException(
                        "faults[" + i
                                + "] affects a node itself, and live nodes support only network faults; leave it out, or cut the node off with a partition");
            } else if (fault instanceof ChosenFault chosen && !chosen.names().isEmpty()) {
                throw new InvalidInputException(
                        "faults[" + i
                                + "] chooses messages by their type, which encrypted datagrams do not show; leave out its key \"messages\"");
            }
        }
    }

    /**
     * The scenario begins: its faults come at their times from here on.
     *
     * @param sinceNanos present time, as the other methods are given it
     */
    public synchronized void begin(long sinceNanos) {
        advance(sinceNanos);
        originNanos = sinceNanos;
        scenario = new Stretch(sinceNanos, mesh.faults());
    }

    @Override
    public synchronized void take(Datagram sent, long sinceNanos) {
        advance(sinceNanos);
        transits.taken(sent.from(), sent.to(), sinceNanos - originNanos);
        (scenario == null ? before : scenario).send(sent);
    }

    @Override
    public synchronized List<Datagram> arrived(long sinceNanos) {
        advance(sinceNanos);
        List<Datagram> all = arrived;
        arrived = new ArrayList<>();
        return all;
    }

    private void advance(long sinceNanos) {
        nowNanos = sinceNanos;
        before.advance();
        if (scenario != null) {
            scenario.advance();
        }
    }

    @Override
    public synchronized long nextNanos() {
        return arrived.isEmpty()
                ? Math.min(before.nextNanos(), scenario == null ? Long.MAX_VALUE : scenario.nextNanos())
                : nowNanos;
    }

    /** When datagrams were under way, in the scenario's time. */
    Transits transits() {
        return transits;
    }
}
