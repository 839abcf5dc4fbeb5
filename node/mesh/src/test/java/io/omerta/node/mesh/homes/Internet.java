package io.omerta.node.mesh.homes;

import io.omerta.node.mesh.Addresses;
import io.omerta.node.mesh.Arrival;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sites and their computers in virtual time. UDP takes 20 to 35 ms and loses 1 %. */
final class Internet {
    static final long SECOND = 1_000_000_000L;
    static final int PORT = 9999;
    private static final long DELAY = 20_000_000;
    private static final long TCP_IDLE = 45 * SECOND;

    private record Event(long at, long order, Runnable action) {}

    /** One end of a TCP connection. It hangs without a reset when either side moves or stops, until it is closed as idle. */
    static final class TcpEnd {
        private final Computer owner;
        private final InetSocketAddress remote;
        private final Site site;
        private final int epoch;
        private TcpEnd other;
        private long heardAt;

        private TcpEnd(Computer owner, InetSocketAddress remote) {
            this.owner = owner;
            this.remote = remote;
            this.site = owner.site;
            this.epoch = site.epoch;
            this.heardAt = owner.now();
            owner.connections.put(remote, this);
        }

        private boolean works() {
            return owner.site == site && site.epoch == epoch && owner.connections.get(remote) == this;
        }
    }

    final Random random;
    final List<Computer> computers = new ArrayList<>();
    final List<Site> sites = new ArrayList<>();
    long now = 1;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
    private final List<Integer> members =
            new ArrayList<>(IntStream.range(0, 16).boxed().toList());
    private long order;

    Internet(long seed) {
        random = new Random(seed);
        Collections.shuffle(members, random); // the order of keys decides who leads hole punching
    }

    Site site(Site.Nat nat) {
        Site site = new Site(sites.size() + 1, nat);
        sites.add(site);
        return site;
    }

    Computer computer(Site site) {
        Computer computer = new Computer(this, members.get(computers.size()), site);
        computers.add(computer);
        return computer;
    }

    private @Nullable Computer at(Site site, @Nullable InetSocketAddress address) {
        return computers.stream()
                .filter(each -> each.online && each.site == site && address != null && each.has(address))
                .findFirst()
                .orElse(null);
    }

    void sendUdp(Computer sender, int socket, InetSocketAddress to, byte[] datagram) {
        InetSocketAddress own = sender.sourceFor(to);
        Site home = sender.site;
        if (own == null || !sender.online) {
            return;
        }
        InetSocketAddress inside = new InetSocketAddress(own.getAddress(), PORT + socket);
        if (at(home, to) != null) {
            after(DELAY / 20, () -> deliver(home, inside, to, datagram));
        } else if (!home.blocksUdp && Addresses.isGlobal(to)) {
            InetSocketAddress from = home.out(inside, to, now, random);
            if (random.nextInt(100) > 0) {
                after(DELAY + random.nextInt(15_000_000), () -> sites.stream()
                        .filter(site -> site != home && !site.blocksUdp)
                        .forEach(site -> deliver(site, from, site.in(from, to, now), datagram)));
            }
        }
    }

    private void deliver(Site site, InetSocketAddress from, @Nullable InetSocketAddress to, byte[] datagram) {
        Computer receiver = to == null ? null : at(site, to);
        if (receiver != null) {
            receiver.program.receive(to.getPort() - PORT, from, datagram);
        }
    }

    /** Who gets unsolicited traffic from a computer to an address, or null. */
    private @Nullable Computer listener(Computer caller, InetSocketAddress to, boolean tcp) {
        if (caller.sourceFor(to) == null || to.getPort() != PORT) {
            return null;
        }
        return sites.stream()
                .filter(site -> site == caller.site || tcp || !(site.blocksUdp || caller.site.blocksUdp))
                .map(site -> at(site, site == caller.site ? to : site.forwarded(to, tcp)))
                .filter(found -> found != null)
                .findFirst()
                .orElse(null);
    }

    /** Whether the routers let one computer call another, by any address and protocol. */
    boolean canCall(Computer caller, Computer target) {
        return Stream.concat(Stream.of(target.publicAddress()), target.addresses.stream())
                .anyMatch(to -> canCall(caller, target, to));
    }

    boolean canCall(Computer caller, Computer target, InetSocketAddress at) {
        return listener(caller, at, false) == target || listener(caller, at, true) == target;
    }

    void sendTcp(Computer sender, InetSocketAddress to, boolean connect, byte[] datagram) {
        sender.connections.values().removeIf(end -> now - end.heardAt > TCP_IDLE);
        Computer listener =
                connect && sender.online && !sender.connections.containsKey(to) ? listener(sender, to, true) : null;
        if (listener != null) {
            InetSocketAddress source = listener.site != sender.site && to.getAddress() instanceof Inet4Address
                    ? sender.site.outside()
                    : sender.sourceFor(to);
            TcpEnd client = new TcpEnd(sender, to);
            client.other =
                    new TcpEnd(listener, new InetSocketAddress(source.getAddress(), 30_000 + random.nextInt(30_000)));
            client.other.other = client;
        }
        TcpEnd end = sender.connections.get(to);
        if (end != null) {
            after(2 * DELAY, () -> {
                TcpEnd far = end.other;
                if (end.works()
                        && far.works()
                        && far.owner.core().receiveTcp(now, far.remote, datagram, datagram.length)
                                == Arrival.AUTHENTIC) {
                    far.heardAt = now;
                }
            });
        }
    }

    private void after(long nanos, Runnable action) {
        events.add(new Event(now + nanos, order++, action));
    }

    void run(long seconds) {
        runUntil(now + seconds * SECOND);
    }

    void runUntil(long until) {
        while (now < until) {
            while (!events.isEmpty() && events.peek().at <= now) {
                events.remove().action.run();
            }
            long next = until;
            for (Computer computer : computers) {
                if (computer.online) {
                    if (computer.program.wakeAt() <= now) {
                        computer.program.tick();
                    }
                    next = Math.min(next, computer.program.wakeAt());
                }
            }
            now = Math.min(until, Math.max(now + 100_000, events.isEmpty() ? next : Math.min(next, events.peek().at)));
        }
    }

    /** All ordered pairs of computers that are online. */
    List<List<Computer>> pairs() {
        return computers.stream()
                .flatMap(from -> computers.stream()
                        .filter(to -> from != to && from.online && to.online)
                        .map(to -> List.of(from, to)))
                .toList();
    }

    /** Sends a message between all pairs, and returns those for which it does not arrive within ten seconds. */
    List<List<Computer>> failingPairs() {
        computers.forEach(computer -> computer.heardFrom.clear());
        pairs().forEach(pair -> pair.get(0).program.send(pair.get(1).member));
        run(10);
        return pairs().stream()
                .filter(pair -> !pair.get(1).heardFrom.contains(pair.get(0).member))
                .toList();
    }
}
