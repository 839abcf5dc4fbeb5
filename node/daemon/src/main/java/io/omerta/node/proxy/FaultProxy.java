package io.omerta.node.proxy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Stands between nodes on UDP. Each node has a port here at which the others reach it, and from which they hear it: to them
 * it is there, and its own port is known to the proxy alone.
 */
public final class FaultProxy implements AutoCloseable {
    private static final int DATAGRAM_BYTES_MAX = 65_535;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Way way;
    private final Selector selector;
    private final List<DatagramChannel> doors = new ArrayList<>();
    private final Map<SocketAddress, Integer> nodes = new HashMap<>();
    private final SocketAddress[] homes;
    private final Thread thread = new Thread(this::run, "fault proxy");
    private final long openedNanos = System.nanoTime();

    private FaultProxy(int count, Way way) throws IOException {
        this.way = way;
        this.selector = Selector.open();
        this.homes = new SocketAddress[count];
        for (int node = 0; node < count; node++) {
            DatagramChannel door =
                    DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            door.configureBlocking(false).register(selector, SelectionKey.OP_READ, node);
            doors.add(door);
        }
        thread.setDaemon(true);
        thread.start();
    }

    /** Opens a port for each of so many nodes, on the loopback interface. */
    public static FaultProxy open(int count, Way way) throws IOException {
        return new FaultProxy(count, way);
    }

    /** Where others reach a node. */
    public int port(int node) {
        return doors.get(node).socket().getLocalPort();
    }

    /** Says where a node really is. Before that nothing reaches it, and nothing comes from it. */
    public synchronized void attach(int node, int port) {
        SocketAddress home = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        homes[node] = home;
        nodes.put(home, node);
    }

    /** Time since it was opened, as the way is told it. */
    public long sinceNanos() {
        return System.nanoTime() - openedNanos;
    }

    private void run() {
        ByteBuffer buffer = ByteBuffer.allocate(DATAGRAM_BYTES_MAX);
        try {
            while (selector.isOpen()) {
                deliver();
                long next = way.nextNanos();
                long early = next - sinceNanos();
                if (next == Long.MAX_VALUE) {
                    selector.select(key -> receive(key, buffer));
                } else if (early >= NANOS_PER_MILLI) {
                    selector.select(key -> receive(key, buffer), early / NANOS_PER_MILLI);
                } else {
                    // A selector knows no less than a millisecond, which a short way would show.
                    LockSupport.parkNanos(early);
                    selector.selectNow(key -> receive(key, buffer));
                }
            }
        } catch (IOException | ClosedSelectorException closed) {
            // The end.
        }
    }

    private void receive(SelectionKey key, ByteBuffer buffer) {
        try {
            DatagramChannel door = (DatagramChannel) key.channel();
            for (SocketAddress sender = door.receive(buffer.clear());
                    sender != null;
                    sender = door.receive(buffer.clear())) {
                take(sender, (Integer) key.attachment(), buffer.flip());
            }
        } catch (IOException lost) {
            // As any datagram can be.
        }
    }

    private synchronized void take(SocketAddress sender, int to, ByteBuffer datagram) {
        Integer from = nodes.get(sender);
        if (from != null) {
            byte[] content = new byte[datagram.remaining()];
            datagram.get(content);
            way.take(new Way.Datagram(from, to, content), sinceNanos());
        }
    }

    private synchronized void deliver() throws IOException {
        for (Way.Datagram datagram : way.arrived(sinceNanos())) {
            SocketAddress home = homes[datagram.to()];
            if (home != null) {
                doors.get(datagram.from()).send(ByteBuffer.wrap(datagram.content()), home);
            }
        }
    }

    @Override
    public void close() throws IOException {
        selector.close();
        for (DatagramChannel door : doors) {
            door.close();
        }
    }
}
