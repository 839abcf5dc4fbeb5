package io.omerta.cli.comparison;

import io.omerta.node.proxy.Way;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.run.MeshNetwork;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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
        for (Fault fault : mesh.faults()) {
            if (fault instanceof Fault.Crash || fault instanceof Fault.Pause || fault instanceof Fault.Clock) {
                throw new InvalidInputException("a fault of type "
                        + fault.getClass().getSimpleName().toLowerCase(Locale.ROOT)
                        + " affects a node itself; live nodes support only network faults");
            }
        }
        this.mesh = mesh;
        this.seed = seed;
        this.before = new Stretch(0, List.of());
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
