package io.omerta.node.udp;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.omerta.node.link.AddressText;
import io.omerta.node.link.LinkListener;
import io.omerta.node.mesh.Arrival;
import io.omerta.node.mesh.MeshCore;
import io.omerta.node.mesh.TcpOutcome;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** All sockets of a mesh: its port over UDP and TCP, and further UDP ports for hole punching. Runs on the mesh's thread. */
final class MeshSockets implements TcpFallback.Receiver {
    /** Taken at once, before one stranger is answered. */
    static final int DATAGRAMS_PER_READ = 64;

    /** How many free UDP ports are drawn to find one that is free for TCP too. */
    private static final int DRAWS_MAX = 8;

    private final EventLoopGroup loop;
    private final UdpSettings settings;
    private final LongSupplier now;
    private final LinkListener listener;
    private final Channel channel;
    private final InetSocketAddress address;
    private final SourceSockets sources;
    private final TcpFallback tcp;
    private final LocalAddresses local = new LocalAddresses();
    private final Map<Integer, ChannelFuture> further = new HashMap<>();
    private volatile Optional<String> tcpProblem = Optional.empty();
    private boolean hasIpv6 = true;
    private @Nullable MeshCore core;
    private Runnable settle = () -> {};

    /** Binds the port, from another thread than the mesh's. Nothing is delivered before {@link #start}. */
    MeshSockets(EventLoopGroup loop, UdpSettings settings, LongSupplier now, LinkListener listener) throws IOException {
        this.loop = loop;
        this.settings = settings;
        this.now = now;
        this.listener = listener;
        this.tcp = new TcpFallback(
                loop, settings.bind().getAddress(), settings.mesh().datagramBytesMax(), now, this);
        this.channel = bind();
        this.address = (InetSocketAddress) channel.localAddress();
        this.sources = new SourceSockets(channel, this::mainSocket);
    }

    private Channel bind() throws IOException {
        for (int draw = 1; ; draw++) {
            ChannelFuture udp = mainSocket()
                    .channel(NioDatagramChannel.class)
                    .option(ChannelOption.AUTO_READ, false)
                    .bind(settings.bind())
                    .awaitUninterruptibly();
            if (!udp.isSuccess()) {
                throw new IOException(
                        "cannot listen on UDP " + AddressText.of(settings.bind()) + ": "
                                + udp.cause().getMessage()
                                + "; another program uses the port, or the address is not this computer's",
                        udp.cause());
            }
            if (settings.tcp()) {
                noteListening(tcp.listen(((InetSocketAddress) udp.channel().localAddress()).getPort())
                        .awaitUninterruptibly());
            }
            if (tcpProblem.isEmpty() || settings.bind().getPort() != 0 || draw == DRAWS_MAX) {
                return udp.channel();
            }
            udp.channel().close().awaitUninterruptibly();
        }
    }

    private void noteListening(ChannelFuture bound) {
        tcpProblem = Optional.ofNullable(bound.cause()).map(cause -> String.valueOf(cause.getMessage()));
    }

    private Bootstrap mainSocket() {
        return socket(loop, settings.mesh().datagramBytesMax(), new Incoming(this, 0))
                .option(ChannelOption.SO_RCVBUF, UdpMesh.SOCKET_BUFFER_BYTES)
                .option(ChannelOption.SO_SNDBUF, UdpMesh.SOCKET_BUFFER_BYTES);
    }

    /** The settings of each UDP socket. */
    static Bootstrap socket(EventLoopGroup loop, int datagramBytesMax, ChannelHandler incoming) {
        return new Bootstrap()
                .group(loop)
                .option(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new FixedRecvByteBufAllocator(datagramBytesMax + 1).maxMessagesPerRead(DATAGRAMS_PER_READ))
                .handler(incoming);
    }

    /** @param afterReading is run after each batch of datagrams */
    void start(MeshCore receiver, Runnable afterReading) {
        core = receiver;
        settle = afterReading;
        readAddresses(receiver);
        channel.config().setAutoRead(true);
    }

    private void readAddresses(MeshCore receiver) {
        List<InetSocketAddress> addresses = LocalAddresses.withPort(address);
        receiver.setLocalAddresses(addresses);
        sources.update(addresses);
        tcp.retain(addresses);
    }

    /** To be called every second. Returns whether the computer's addresses have changed. */
    boolean maintain() {
        tcp.expire();
        sources.bindMissing();
        if (core == null || !local.haveChanged()) {
            return false;
        }
        readAddresses(core);
        core.networkChanged(now.getAsLong());
        return true;
    }

    InetSocketAddress address() {
        return address;
    }

    Optional<String> tcpProblem() {
        return tcpProblem;
    }

    void send(InetSocketAddress to, byte[] datagram, int length) {
        if (hasIpv6 || !(to.getAddress() instanceof Inet6Address)) {
            Channel socket = sources.socketFor(to);
            ChannelFuture unused = socket.write(packet(to, datagram, length), socket.voidPromise());
        }
    }

    private DatagramPacket packet(InetSocketAddress to, byte[] datagram, int length) {
        return new DatagramPacket(channel.alloc().directBuffer(length).writeBytes(datagram, 0, length), to);
    }

    void sendTcp(InetSocketAddress to, boolean connect, byte[] datagram, int length) {
        tcp.send(to, connect, datagram, length);
    }

    void sendFrom(int socket, InetSocketAddress to, byte[] datagram, int length) {
        DatagramPacket packet = packet(to, datagram, length);
        // Opening takes a moment; what is sent meanwhile follows in order.
        further.computeIfAbsent(socket, this::openFurther).addListener((ChannelFuture opened) -> {
            if (opened.isSuccess()) {
                ChannelFuture unused =
                        opened.channel().writeAndFlush(packet, opened.channel().voidPromise());
            } else {
                packet.release();
            }
        });
    }

    private ChannelFuture openFurther(int number) {
        return socket(loop, settings.mesh().datagramBytesMax(), new Incoming(this, number))
                .channel(NioDatagramChannel.class)
                .bind(address.getAddress(), 0);
    }

    void closeSocket(int socket) {
        ChannelFuture opened = further.remove(socket);
        if (opened != null) {
            opened.addListener((ChannelFuture open) -> {
                ChannelFuture unused = open.channel().close();
            });
        }
    }

    /** @param number of the socket, 0 for the mesh's own port */
    void receivedUdp(Channel socket, int number, InetSocketAddress from, byte[] datagram, int length) {
        MeshCore receiver = core;
        if (receiver != null && number == 0) {
            sources.deliver(socket, from, () -> receiver.receive(now.getAsLong(), from, datagram, length));
        } else if (receiver != null) {
            receiver.receive(now.getAsLong(), number, from, datagram, length);
        }
    }

    @Override
    public Arrival received(InetSocketAddress from, byte[] datagram, int length) {
        return core == null ? Arrival.DROPPED : core.receiveTcp(now.getAsLong(), from, datagram, length);
    }

    @Override
    public void receivedAll() {
        if (core != null) {
            core.answerStranger(now.getAsLong());
            settle.run();
        }
    }

    @Override
    public void closed(InetSocketAddress peer, TcpOutcome outcome) {
        if (core != null) {
            core.tcpClosed(peer, outcome);
        }
    }

    /** The socket takes no IPv6 addresses; peers there are reached through others. */
    void lacksIpv6() {
        if (hasIpv6) {
            hasIpv6 = false;
            listener.lacksIpv6();
        }
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    void flush() {
        sources.flush();
        tcp.flush();
    }

    /** Sends what was written and closes all sockets. An event loop that is shut down by one of its own tasks leaves them open. */
    void close() {
        core = null;
        flush();
        tcp.close();
        sources.update(List.of());
        List.copyOf(further.keySet()).forEach(this::closeSocket);
        ChannelFuture unused = channel.close();
    }
}
