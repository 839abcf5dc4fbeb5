package io.omerta.sim.network.topology;

import static io.omerta.sim.network.TestNetworks.MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.network.Contention;
import io.omerta.sim.network.DropReason;
import io.omerta.sim.network.TestNetwork;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.Fault.InFlight;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.region.AccessType;
import io.omerta.sim.network.region.DelayLaw;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.network.region.NodePlacement;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.region.Region;
import io.omerta.sim.network.transport.TransportOptions;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Random traffic and faults on random topologies with queues. The checks use only the times of sending and arrival, not the
 * simulator's own bookkeeping.
 */
final class LinkCapacityTest {
    private static final int SEEDS = Integer.getInteger("omerta.links.seeds", 200);

    /** Each turn on a link is rounded to nanoseconds. */
    private static final long ROUNDING_NANOS = 2_000;

    @Test
    void noLinkCarriesMoreThanRateTimesTimeAndNothingLeavesANodeThatIsDown() {
        long arrived = 0;
        long emptied = 0;
        for (int seed = 1; seed <= SEEDS; seed++) {
            World world = new World(seed);
            world.addTrafficAndFaults();
            boolean reliable = seed % 5 == 0;
            TestNetwork network = world.run(Contention.QUEUES, seed % 3 == 0 ? 30 * MILLIS : Long.MAX_VALUE, reliable);
            world.check(network, reliable);
            assertTrue(network.network().accounting().balances(), "seed " + seed);
            assertEquals(0, network.network().travelling(0), "seed " + seed);
            arrived += network.arrivals().size();
            emptied += network.drops().stream()
                    .filter(drop -> drop.reason() == DropReason.SENDER_DOWN
                            && drop.atNanos()
                                    > world.sends.get((int) drop.payload()).at())
                    .count();
        }
        assertTrue(arrived > 30L * SEEDS && emptied > SEEDS, arrived + " arrived, " + emptied + " lost in uplinks");
    }

    @Test
    void aLoneMessageTakesAsLongWithQueuesAsWithout() {
        for (int seed = 1; seed <= SEEDS; seed++) {
            World world = new World(seed);
            world.sends.add(new Send(0, 0, world.nodes - 1, 1 + world.random.nextInt(1_000_000)));
            assertEquals(
                    world.run(Contention.NONE, 0, false).arrivalTimes(),
                    world.run(Contention.QUEUES, 0, false).arrivalTimes(),
                    "seed " + seed);
        }
    }

    /** Queues can only help a lone message: they hold bytes that a throttled link has let through or cannot take yet. */
    @Test
    void throttlesCostALoneMessageNoMoreThanItsSlowestRateAtEachMoment() {
        for (int seed = 1; seed <= SEEDS; seed++) {
            World world = new World(seed);
            world.sends.add(new Send(0, 0, world.nodes - 1, 100_000_000));
            for (int i = 0; i < 3; i++) {
                world.faults.add(new Fault.Throttle(
                        world.random.nextInt(400_000) * MILLIS,
                        world.random.nextInt(300_000) * MILLIS,
                        TestNetwork.nodes(world.random.nextBoolean() ? 0 : world.nodes - 1),
                        0.05 + 0.9 * world.random.nextDouble()));
            }
            TestNetwork queued = world.run(Contention.QUEUES, 0, false);
            world.check(queued, false);
            double ratio = (double) queued.arrivalTimes().get(0)
                    / world.run(Contention.NONE, 0, false).arrivalTimes().get(0);
            assertTrue(ratio < 1.01, "seed " + seed + ": " + ratio);
        }
    }

    private record Send(long at, int from, int to, int bytes) {}

    /** @param node whose throttles slow it; -1 for an edge */
    private record Link(String name, double bitsPerSecond, int node) {}

    /** Bytes that must have crossed a link between two times. */
    private record Load(long earliest, long latest, int bytes) {}

    private static final class World {
        final int seed;
        final RandomStream random;
        final int nodes;
        final List<Arc> arcs = new ArrayList<>();
        final ShortestRoutes routes;
        final NodePopulation population;
        final List<Send> sends = new ArrayList<>();
        final List<Fault> faults = new ArrayList<>();

        World(int seed) {
            this.seed = seed;
            random = new RandomStreams(seed).stream("world");
            nodes = 3 + random.nextInt(5);
            List<Region> regions = new ArrayList<>();
            List<AccessType> connections = new ArrayList<>();
            List<NodePlacement> places = new ArrayList<>();
            for (int node = 0; node < nodes; node++) {
                String name = "n" + node;
                regions.add(new Region(name, name, 1.0 / nodes, 0, 0));
                connections.add(new AccessType(name, name, 1.0 / nodes, rate(), rate(), 0, 0));
                places.add(new NodePlacement(name, name, name));
                arcs.add(new Arc(node, node, MILLIS, 0, Double.POSITIVE_INFINITY));
                if (node > 0) {
                    boolean unlimited = seed % 7 == 0 || random.nextInt(5) == 0;
                    Arc arc = new Arc(
                            node,
                            random.nextInt(node),
                            random.nextInt(20) * MILLIS,
                            0,
                            unlimited ? Double.POSITIVE_INFINITY : (double) rate());
                    arcs.addAll(List.of(arc, arc.between(arc.to(), node)));
                }
            }
            routes = new ShortestRoutes(nodes, arcs, false);
            population = NodePopulation.of(
                    new NetworkPreset(
                            "tree",
                            "a random tree",
                            "drawn",
                            regions,
                            routes,
                            new DelayLaw.Constant(),
                            NetworkPreset.Assignment.QUOTA,
                            connections,
                            List.of()),
                    places);
        }

        private long rate() {
            return List.of(1, 1, 2, 3, 10, 100).get(random.nextInt(6)) * 1_000_000L;
        }

        void addTrafficAndFaults() {
            long at = 1;
            for (int i = 0; i < 100; i++) {
                at += random.nextBoolean() ? 0 : random.nextInt(80) * MILLIS;
                sends.add(new Send(
                        at,
                        random.nextInt(nodes),
                        random.nextInt(nodes),
                        random.nextInt(random.nextInt(4) == 0 ? 60_000 : 3_000)));
            }
            Send interrupted = sends.get(random.nextInt(sends.size()));
            faults.add(new Fault.Crash(
                    interrupted.at() + MILLIS,
                    50 * MILLIS,
                    TestNetwork.nodes(interrupted.from()),
                    false,
                    InFlight.DELIVER));
            for (int i = random.nextInt(12); i > 0; i--) {
                faults.add(fault(
                        random.nextInt(2500) * MILLIS,
                        (1 + random.nextInt(600)) * MILLIS,
                        TestNetwork.nodes(random.nextInt(nodes))));
            }
        }

        private Fault fault(long at, long duration, NodeSelector node) {
            InFlight inFlight = random.nextInt(4) == 0 ? InFlight.DROP : InFlight.DELIVER;
            return switch (random.nextInt(10)) {
                case 0, 1 -> new Fault.Crash(at, duration, node, false, inFlight);
                case 2 -> new Fault.Partition(
                        at,
                        duration,
                        Fault.PartitionShape.SYMMETRIC,
                        List.of(node, new NodeSelector.Others()),
                        0,
                        inFlight);
                case 3 -> new Fault.Duplicate(at, duration, node, 0.5);
                case 4 -> new Fault.Loss(at, duration, node, 0.3, null);
                case 5 -> new Fault.Slow(at, duration, node, 20 * MILLIS);
                case 6 -> new Fault.Pause(at, duration, node);
                default -> new Fault.Throttle(at, duration, node, random.nextBoolean() ? 0.01 : 0.5);
            };
        }

        TestNetwork run(Contention contention, long bufferNanos, boolean reliable) {
            TestNetwork network =
                    TestNetwork.of(population, contention, bufferNanos).faults(faults.toArray(Fault[]::new));
            if (reliable) {
                network.network().useReliableTransport(TransportOptions.DEFAULT);
            }
            for (int i = 0; i < sends.size(); i++) {
                Send send = sends.get(i);
                network.sendAt(send.at(), send.from(), send.to(), send.bytes(), i);
            }
            return network.run();
        }

        /** @param interleaved whether the messages of a node share its uplink instead of taking turns */
        void check(TestNetwork network, boolean interleaved) {
            Map<Integer, Long> arrivals = new TreeMap<>();
            network.arrivals().forEach(arrival -> arrivals.putIfAbsent((int) arrival.payload(), arrival.atNanos()));
            Map<Link, List<Load>> loads = new LinkedHashMap<>();
            long[] free = new long[nodes];
            arrivals.forEach((number, arrival) -> {
                Send send = sends.get(number);
                Link uplink = new Link("uplink", (double) population.uploadBitsPerSecond(send.from()), send.from());
                long start = interleaved ? send.at() : Math.max(send.at(), free[send.from()]);
                free[send.from()] = finish(uplink, start, send.bytes());
                long left = arrival - Math.round(routes.delayMillis(send.from(), send.to()) * MILLIS);
                add(loads, uplink, new Load(start, Math.min(left, nextCrash(send)), send.bytes()));
                long offset = 0;
                for (int arc : routes.path(send.from(), send.to())) {
                    add(
                            loads,
                            new Link("arc " + arc, routes.bitsPerSecond(arc), -1),
                            new Load(start + offset, left + offset, send.bytes()));
                    offset += arcs.get(arc).nanos();
                }
                add(
                        loads,
                        new Link("downlink", (double) population.downloadBitsPerSecond(send.to()), send.to()),
                        new Load(start + offset, arrival, send.bytes()));
            });
            loads.forEach(this::checkEveryWindow);
        }

        private static void add(Map<Link, List<Load>> loads, Link link, Load load) {
            loads.computeIfAbsent(link, none -> new ArrayList<>()).add(load);
        }

        /** A message must have left by then; before it was sent if its sender was down. */
        private long nextCrash(Send send) {
            return faults.stream()
                    .filter(fault -> fault instanceof Fault.Crash
                            && fault.nodes().equals(TestNetwork.nodes(send.from()))
                            && fault.at() + fault.duration() > send.at())
                    .mapToLong(Fault::at)
                    .min()
                    .orElse(Long.MAX_VALUE);
        }

        private void checkEveryWindow(Link link, List<Load> loads) {
            loads.sort(Comparator.comparingLong(Load::latest));
            for (Load first : loads) {
                long done = first.earliest() - ROUNDING_NANOS;
                for (Load load : loads) {
                    if (load.earliest() >= first.earliest()) {
                        done = finish(link, done, load.bytes());
                        long early = done - load.latest();
                        assertTrue(
                                early <= ROUNDING_NANOS,
                                () -> "seed " + seed + ": " + link + " ends " + load + " " + early + " ns too early");
                    }
                }
            }
        }

        /** When a link that works without a break has carried so many bytes. */
        private long finish(Link link, long start, double bytes) {
            double bytesPerNano = link.bitsPerSecond() / 8e9;
            long change = Long.MAX_VALUE / 2;
            for (Fault fault : faults) {
                if (fault instanceof Fault.Throttle throttle
                        && start < fault.at() + fault.duration()
                        && fault.nodes().equals(TestNetwork.nodes(link.node()))) {
                    bytesPerNano *= start < fault.at() ? 1 : throttle.factor();
                    change = Math.min(change, start < fault.at() ? fault.at() : fault.at() + fault.duration());
                }
            }
            double possible = (double) (change - start) * bytesPerNano;
            return bytes <= possible ? start + (long) (bytes / bytesPerNano) : finish(link, change, bytes - possible);
        }
    }
}
