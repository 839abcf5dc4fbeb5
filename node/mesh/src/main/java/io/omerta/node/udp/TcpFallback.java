package io.omerta.node.udp;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.omerta.node.mesh.Addresses;
import io.omerta.node.mesh.Arrival;
import io.omerta.node.mesh.TcpOutcome;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Carries the mesh's datagrams over TCP where UDP is blocked. Like UDP it drops what does not fit. A connection is on probation
 * until it has carried a datagram of a session. Runs on the mesh's thread.
 */
final class TcpFallback {
    /** In each direction. */
    static final int ON_PROBATION_MAX = 64;

    static final long PROBATION_NANOS = 10_000_000_000L;

    /** Live peers send something every 15 s. */
    static final long IDLE_NANOS = 45_000_000_000L;

    private static final int CONNECTIONS_MAX = 512;
    private static final int DROPS_ON_PROBATION_MAX = 32;
    private static final int CONNECT_MILLIS = 5000;
    private static final WriteBufferWaterMark QUEUE_BYTES = new WriteBufferWaterMark(96 << 10, 128 << 10);

    /** The mesh's side. */
    interface Receiver {
        Arrival received(InetSocketAddress from, byte[] datagram, int length);

        void receivedAll();

        void closed(InetSocketAddress address, TcpOutcome outcome);
    }

    private final EventLoopGroup loop;
    private final InetAddress local;
    private final int datagramBytesMax;
    private final LongSupplier clockNanos;
    private final Receiver receiver;

    /** The oldest first. A closed outgoing one stays until the next {@link #expire}, which limits the rate of reconnection. */
    private final Map<InetSocketAddress, Pipe> pipes = new LinkedHashMap<>();

    private final Queue<Pipe> unflushed = new ArrayDeque<>();
    private volatile @Nullable Channel server;

    TcpFallback(
            EventLoopGroup loop, InetAddress local, int datagramBytesMax, LongSupplier clockNanos, Receiver receiver) {
        this.loop = loop;
        this.local = local;
        this.datagramBytesMax = datagramBytesMax;
        this.clockNanos = clockNanos;
        this.receiver = receiver;
    }

    /** Accepts connections until {@link #close}. */
    ChannelFuture listen(int port) {
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, QUEUE_BYTES)
                .childHandler(new ChannelInitializer<NioSocketChannel>() {
                    @Override
                    protected void initChannel(NioSocketChannel channel) {
                        accept(channel);
                    }
                })
                .bind(local, port);
        server = bound.channel();
        return bound;
    }

    void close() {
        List.copyOf(pipes.values()).forEach(Pipe::close);
        if (server != null && server.isOpen()) {
            ChannelFuture unused = server.close();
        }
    }

    private void accept(NioSocketChannel channel) {
        InetSocketAddress from = channel.remoteAddress();
        if (from == null || pipes.containsKey(from)) {
            ChannelFuture unused = channel.close();
            return;
        }
        List<Pipe> unproved = onProbation(false);
        if (unproved.size() >= ON_PROBATION_MAX) {
            evictOne(unproved);
        } else if (pipes.size() >= CONNECTIONS_MAX) {
            evictOne(pipes.values().stream().filter(pipe -> !pipe.outgoing).toList());
        }
        Pipe pipe = new Pipe(channel, from, false);
        pipes.put(from, pipe);
        channel.pipeline().addLast(pipe);
    }

    private List<Pipe> onProbation(boolean outgoing) {
        return pipes.values().stream()
                .filter(pipe -> !pipe.proved && pipe.outgoing == outgoing)
                .toList();
    }

    /** Closes the oldest connection of the subnet that has most, so that a flood displaces only itself. */
    private static void evictOne(List<Pipe> among) {
        among.stream()
                .collect(Collectors.groupingBy(
                        pipe -> Addresses.prefix(pipe.address), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .max(Comparator.comparingInt(List::size))
                .ifPresent(crowd -> crowd.get(0).close());
    }

    void send(InetSocketAddress to, boolean connect, byte[] datagram, int length) {
        Pipe pipe = pipes.get(to);
        if (pipe == null
                && connect
                && pipes.size() < CONNECTIONS_MAX + ON_PROBATION_MAX
                && onProbation(true).size() < ON_PROBATION_MAX) {
            pipe = connect(to);
        }
        if (pipe != null) {
            pipe.write(datagram, length);
        }
    }

    private @Nullable Pipe connect(InetSocketAddress to) {
        Channel channel;
        try {
            channel = new NioSocketChannel();
        } catch (ChannelException noFileDescriptor) {
            return null;
        }
        Pipe pipe = new Pipe(channel, to, true);
        pipes.put(to, pipe);
        channel.config().setWriteBufferWaterMark(QUEUE_BYTES).setConnectTimeoutMillis(CONNECT_MILLIS);
        channel.pipeline().addLast(pipe);
        ChannelFuture unused = loop.register(channel);
        channel.connect(to, local.isAnyLocalAddress() ? null : new InetSocketAddress(local, 0))
                .addListener(result -> {
                    if (result.isSuccess()) {
                        pipe.outcome = TcpOutcome.NO_HANDSHAKE;
                        channel.flush();
                    } else if (result.cause() instanceof ConnectException
                            && !(result.cause() instanceof ConnectTimeoutException)) {
                        pipe.outcome = TcpOutcome.REFUSED;
                    }
                });
        return pipe;
    }

    void flush() {
        for (Pipe pipe = unflushed.poll(); pipe != null; pipe = unflushed.poll()) {
            pipe.written = false;
            if (pipe.channel.isActive()) {
                pipe.channel.flush();
            }
        }
    }

    /** Closes what is overdue; to be called every second. */
    void expire() {
        long now = clockNanos.getAsLong();
        for (Pipe pipe : List.copyOf(pipes.values())) {
            if (!pipe.channel.isOpen() || now >= pipe.deadline) {
                pipe.close();
            }
        }
    }

    /** Closes the connections from addresses that the computer has lost, which would otherwise hang. */
    void retain(List<InetSocketAddress> addresses) {
        for (Pipe pipe : List.copyOf(pipes.values())) {
            if (pipe.channel.localAddress() instanceof InetSocketAddress own
                    && !own.getAddress().isLoopbackAddress()
                    && addresses.stream()
                            .noneMatch(address -> address.getAddress().equals(own.getAddress()))) {
                pipe.close();
            }
        }
    }

    /** One connection. */
    private final class Pipe extends SimpleChannelInboundHandler<ByteBuf> {
        private final Channel channel;
        private final InetSocketAddress address;
        private final boolean outgoing;
        private final TcpFrames frames = new TcpFrames(datagramBytesMax);
        private long deadline = clockNanos.getAsLong() + PROBATION_NANOS;
        private TcpOutcome outcome = TcpOutcome.SILENT;
        private boolean proved;
        private boolean written;
        private int drops;

        Pipe(Channel channel, InetSocketAddress address, boolean outgoing) {
            this.channel = channel;
            this.address = address;
            this.outgoing = outgoing;
        }

        void write(byte[] datagram, int length) {
            if (channel.isActive() && !channel.isWritable()) {
                channel.flush(); // the kernel may have room
            }
            if (channel.isOpen() && channel.isWritable()) {
                ByteBuf frame = channel.alloc()
                        .directBuffer(Short.BYTES + length)
                        .writeShort(length)
                        .writeBytes(datagram, 0, length);
                ChannelFuture unused = channel.write(frame);
                if (!written) {
                    written = true;
                    unflushed.add(this);
                }
            }
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            if (!frames.read(bytes, this::deliver)) {
                disconnect();
            }
        }

        private void deliver(byte[] datagram, int length) {
            if (!channel.isOpen()) {
                return;
            }
            Arrival arrival = receiver.received(address, datagram, length);
            if (arrival == Arrival.AUTHENTIC) {
                proved = true;
                outcome = TcpOutcome.NONE;
                deadline = clockNanos.getAsLong() + IDLE_NANOS;
            } else if (arrival == Arrival.DROPPED && !proved && ++drops > DROPS_ON_PROBATION_MAX) {
                disconnect();
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            receiver.receivedAll();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (!outgoing) {
                close();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (cause instanceof IOException) {
                disconnect();
            } else {
                context.fireExceptionCaught(cause);
            }
        }

        private void disconnect() {
            ChannelFuture unused = channel.close();
        }

        void close() {
            disconnect();
            if (pipes.remove(address, this)) {
                receiver.closed(address, outcome);
            }
        }
    }
}
