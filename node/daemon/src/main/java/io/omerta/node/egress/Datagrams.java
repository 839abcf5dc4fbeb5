package io.omerta.node.egress;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.omerta.protocol.crypto.RecentlyUsed;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A socket for each port from which a machine sends datagrams. Nobody says when a port or a partner is done with, so those that
 * were quiet for longest give way to new ones.
 */
final class Datagrams {
    /** Takes what comes back. */
    interface Back {
        void received(int machinePort, int address, int port, ByteBuffer content);
    }

    static final int SOCKETS_MAX = 256;
    static final int PARTNERS_MAX = 1_024;
    private static final long IDLE_NANOS = 120_000_000_000L;
    private static final int DATAGRAM_BYTES_MAX = 65_507;

    private final class Association extends SimpleChannelInboundHandler<DatagramPacket> {
        final int machinePort;
        /** Each with the address by which the machine knows it. */
        final Map<InetSocketAddress, Integer> partners = new RecentlyUsed<>(PARTNERS_MAX);

        final Channel channel;
        long usedAt;

        Association(int machinePort, Channel channel) {
            this.machinePort = machinePort;
            this.channel = channel;
        }

        void send(int address, InetSocketAddress to, ByteBuffer content) {
            usedAt = System.nanoTime();
            partners.put(to, address);
            if (channel.isWritable()) {
                ChannelFuture unused = channel.writeAndFlush(new DatagramPacket(Unpooled.copiedBuffer(content), to));
            }
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
            // Only from where the machine has sent something: nobody else knows of it.
            Integer address = partners.get(packet.sender());
            // Looking itself up moves it to the end of those that give way.
            if (address != null && equals(associations.get(machinePort))) {
                usedAt = System.nanoTime();
                back.received(
                        machinePort,
                        address,
                        packet.sender().getPort(),
                        packet.content().nioBuffer());
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            // That nobody listens there is told of the datagram before; the next one may fare better.
        }
    }

    private final EventLoop loop;
    private final Sockets sockets;
    private final Back back;
    /** In the order of their use. */
    private final Map<Integer, Association> associations = new LinkedHashMap<>(16, 0.75f, true);

    Datagrams(EventLoop loop, Sockets sockets, Back back) {
        this.loop = loop;
        this.sockets = sockets;
        this.back = back;
    }

    /**
     * Sends a datagram; gives false if there is no socket for it.
     *
     * @param address by which the machine knows the place {@code to}
     */
    boolean send(int machinePort, int address, InetSocketAddress to, ByteBuffer content) {
        Association association = associations.get(machinePort);
        if (association == null) {
            Channel channel = associations.size() < SOCKETS_MAX ? sockets.forDatagrams() : null;
            if (channel == null && !associations.isEmpty()) {
                forget(quietest());
                channel = sockets.forDatagrams();
            }
            if (channel == null) {
                return false;
            }
            association = new Association(machinePort, channel);
            associations.put(machinePort, association);
            channel.config()
                    .setOption(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(DATAGRAM_BYTES_MAX));
            channel.pipeline().addLast(association);
            ChannelFuture unused = loop.register(channel);
        }
        association.send(address, to, content);
        return true;
    }

    private Association quietest() {
        return associations.values().iterator().next();
    }

    private void forget(Association association) {
        associations.remove(association.machinePort);
        ChannelFuture unused = association.channel.close();
    }

    void forgetIdle(long now) {
        while (!associations.isEmpty() && now - quietest().usedAt > IDLE_NANOS) {
            forget(quietest());
        }
    }

    void close() {
        while (!associations.isEmpty()) {
            forget(quietest());
        }
    }
}
