package io.omerta.node.mesh;

import static io.omerta.node.mesh.SimulatedNetwork.MILLI;
import static io.omerta.node.mesh.SimulatedNetwork.SECOND;

import io.omerta.node.stream.Flight;
import io.omerta.node.stream.Stream;
import io.omerta.node.stream.Target;
import io.omerta.node.stream.Tunnel;
import io.omerta.node.stream.UnreliableLink.Ears;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** A consumer with a narrow way out, its providers, and the tunnels of its machines over the real mesh. */
final class Household {
    private static final long STEP = 10 * MILLI;

    /** Both ends of a tunnel. */
    final class Machine {
        final SimulatedNode provider;
        final Ears ears = new Ears();
        final Tunnel near;
        final Tunnel far;

        private final Provider at;

        private Machine(Provider at) {
            this.at = at;
            provider = at.node;
            near = tunnel(false, at.out, new Ears(), consumer, provider);
            far = tunnel(true, at.back, ears, provider, consumer);
        }

        private Tunnel tunnel(boolean provides, Flight flight, Ears owner, SimulatedNode from, SimulatedNode to) {
            return new Tunnel(machines.size(), provides, 1, flight, owner, message -> {
                from.core.sendTunnelled(network.now(), to.id(), message);
            });
        }

        /** A stream to the machine, which reads whatever comes. */
        Flow flow(boolean endless) {
            int before = ears.asked.size();
            Stream from = Objects.requireNonNull(near.open(new Target(0, 22), network.now()));
            until(() -> ears.asked.size() > before);
            Stream to = ears.asked.get(before);
            to.accept();
            until(from::isOpen);
            Flow flow = new Flow(from, to, endless);
            flows.add(flow);
            return flow;
        }
    }

    /** One direction of a stream. */
    static final class Flow {
        final Stream from;
        final Stream to;
        private final boolean endless;
        long arrived;

        private Flow(Stream from, Stream to, boolean endless) {
            this.from = from;
            this.to = to;
            this.endless = endless;
        }

        private void step() {
            if (endless && from.room() > 0) {
                from.write(ByteBuffer.allocate(from.room()));
            }
            if (to.readable() > 0) {
                arrived += to.readable();
                to.consume(to.readable());
            }
        }
    }

    private record Provider(SimulatedNode node, Flight out, Flight back) {}

    final SimulatedNetwork network = new SimulatedNetwork(1).paths(0, 20, 1);
    final SimulatedNode consumer = SimulatedNode.at(network, 1);
    final List<Flow> flows = new ArrayList<>();
    private final List<Provider> providers = new ArrayList<>();
    private final List<Machine> machines = new ArrayList<>();
    private final List<Machine> lost = new ArrayList<>();

    /** Is done before each step. */
    Runnable meanwhile = () -> {};

    Household(int providerCount) {
        // Keeps the nodes on ChaCha20, with datagrams of the same size. AES-GCM is slow without the second JIT
        // compiler.
        network.swallow(datagram -> datagram.content()[Datagram.TYPE_AT] == Datagram.QUICK_DATA);
        for (int i = 0; i < providerCount; i++) {
            providers.add(new Provider(SimulatedNode.at(network, 2 + i).knows(consumer), new Flight(), new Flight()));
        }
        network.runFor(10 * SECOND);
    }

    /** Gives how many bytes a second that is. */
    long narrow(int kilobits, int queueKilobytes) {
        network.uplink(consumer, kilobits * 125L, queueKilobytes * 1_000L);
        return kilobits * 125L;
    }

    SimulatedNode provider(int number) {
        return providers.get(number).node;
    }

    Machine rent(int provider) {
        Machine machine = new Machine(providers.get(provider));
        machines.add(machine);
        return machine;
    }

    /** From now on nothing reaches the provider's end. */
    void lose(Machine machine) {
        machine.far.loseAll();
        lost.add(machine);
    }

    /** What has arrived of all streams. */
    long arrived() {
        return flows.stream().mapToLong(flow -> flow.arrived).sum();
    }

    void run(int seconds) {
        long end = network.now() + seconds * SECOND;
        while (network.now() < end) {
            step();
        }
    }

    /** Runs until something is so, and gives how many milliseconds that took; fails after a minute. */
    long until(BooleanSupplier condition) {
        long begin = network.now();
        while (!condition.getAsBoolean()) {
            if (network.now() - begin > 60 * SECOND) {
                throw new AssertionError("it did not happen within a minute");
            }
            step();
        }
        return (network.now() - begin) / MILLI;
    }

    private void step() {
        network.runFor(STEP);
        deliver(consumer);
        providers.forEach(provider -> deliver(provider.node));
        meanwhile.run();
        flows.forEach(Flow::step);
        for (Machine machine : machines) {
            for (Tunnel end : List.of(machine.near, machine.far)) {
                end.flush(network.now());
                if (end.wakeAt() <= network.now()) {
                    end.tick(network.now());
                }
            }
        }
    }

    private void deliver(SimulatedNode node) {
        List<SimulatedNode.Tunnelled> arrived = List.copyOf(node.tunnelled);
        node.tunnelled.clear();
        for (SimulatedNode.Tunnelled message : arrived) {
            Machine machine = machines.get(
                    Objects.requireNonNull(Tunnel.sessionOf(message.content())).intValue());
            if (!lost.contains(machine)) {
                (node == consumer ? machine.at.out : machine.at.back).pathTakes(message.roundTripNanos());
                (node == consumer ? machine.near : machine.far).receive(message.content(), network.now());
            }
        }
    }
}
