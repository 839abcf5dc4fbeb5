package io.omerta.node.udp;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.omerta.node.mesh.Arrival;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Makes replies leave from the address that was called, since the caller's router drops any other. Java cannot choose the source
 * of a datagram, so a computer with several addresses of one IP version gets a socket for each, beside the wildcard socket.
 */
final class SourceSockets {
    private static final int SOCKETS_MAX = 32;
    private static final int CALLERS_MAX = 4096;

    /** A peer that calls two addresses is answered from one. Otherwise it would migrate between them without end. */
    private static final long STICKY_NANOS = 2_000_000_000L;

    private static final long MEMORY_NANOS = 60_000_000_000L;

    private record Call(Channel socket, long at) {}

    private final Channel wildcard;
    private final Supplier<Bootstrap> template;
    private final Map<InetSocketAddress, Channel> sockets = new LinkedHashMap<>();
    private final Map<InetSocketAddress, Call> calls = new LinkedHashMap<>(16, 0.75f, true);
    private List<InetSocketAddress> wanted = List.of();

    /** @param template gives the settings of a socket, without a channel type */
    SourceSockets(Channel wildcard, Supplier<Bootstrap> template) {
        this.wildcard = wildcard;
        this.template = template;
    }

    /** The computer has these addresses now. */
    void update(List<InetSocketAddress> local) {
        long ipv4 = local.stream()
                .filter(address -> address.getAddress() instanceof Inet4Address)
                .count();
        wanted = local.stream()
                .filter(address -> (address.getAddress() instanceof Inet4Address ? ipv4 : local.size() - ipv4) > 1)
                .limit(SOCKETS_MAX)
                .toList();
        sockets.forEach((address, socket) -> {
            if (!wanted.contains(address)) {
                ChannelFuture unused = socket.close();
            }
        });
        sockets.keySet().retainAll(wanted);
        bindMissing();
    }

    /** To be repeated: a new IPv6 address cannot be bound until duplicate address detection has ended. */
    void bindMissing() {
        for (InetSocketAddress address : wanted) {
            if (!sockets.containsKey(address)) {
                try {
                    DatagramChannel socket = bind(address);
                    ChannelFactory<Channel> bound = () -> new NioDatagramChannel(socket);
                    sockets.put(
                            address,
                            template.get().channelFactory(bound).register().channel());
                } catch (IOException e) {
                    // The wildcard socket serves this address meanwhile.
                }
            }
        }
    }

    /** The port is shared only for this moment, so that a second node still finds it in use. */
    private DatagramChannel bind(InetSocketAddress address) throws IOException {
        DatagramChannel socket = DatagramChannel.open();
        try {
            wildcard.config().setOption(ChannelOption.SO_REUSEADDR, true);
            return socket.setOption(StandardSocketOptions.SO_REUSEADDR, true)
                    .bind(address)
                    .setOption(StandardSocketOptions.SO_REUSEADDR, false);
        } catch (IOException e) {
            socket.close();
            throw e;
        } finally {
            wildcard.config().setOption(ChannelOption.SO_REUSEADDR, false);
        }
    }

    /** Delivers a datagram and remembers its socket, unless the mesh drops it. */
    void deliver(Channel socket, InetSocketAddress from, Supplier<Arrival> delivery) {
        long now = System.nanoTime();
        Call before = calls.get(from);
        if (!sockets.isEmpty() && (before == null || before.socket.equals(socket) || now - before.at > STICKY_NANOS)) {
            calls.put(from, new Call(socket, now));
        }
        if (delivery.get() == Arrival.DROPPED) {
            calls.compute(from, (address, tentative) -> before);
        } else if (calls.size() > CALLERS_MAX) {
            calls.remove(calls.keySet().iterator().next());
        }
    }

    Channel socketFor(InetSocketAddress to) {
        Call call = calls.get(to);
        return call != null && call.socket.isOpen() && System.nanoTime() - call.at < MEMORY_NANOS
                ? call.socket
                : wildcard;
    }

    void flush() {
        wildcard.flush();
        sockets.values().forEach(Channel::flush);
    }
}
