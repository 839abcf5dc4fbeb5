package io.omerta.node.egress;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;

/** A socket for each port from which a machine sends datagrams. */
final class Datagrams {
    /** Takes what comes back. */
    interface Back {
        void received(int machinePort, int address, int port, ByteBuffer content);
    }

    private static final long IDLE_NANOS = 120_000_000_000L;
    private static final int SOCKETS_MAX = 256;
    private static final int PARTNERS_MAX = 1_024;
    private static final int DATAGRAM_BYTES_MAX = 65_507;

    private final class Association extends SimpleChannelInboundHandler<DatagramPacket> {
        final int machinePort;
        final Set<InetSocketAddress> partners = new HashSet<>();
        final Channel channel;
        long usedAt;

        Association(int machinePort) {
            this.machinePort = machinePort;
            // An unconnected datagram socket is bound at once.
            this.channel = new Bootstrap()
                    .group(loop)
                    .channel(NioDatagramChannel.class)
                    .option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(DATAGRAM_BYTES_MAX))
                    .handler(this)
                    .bind(new InetSocketAddress("0.0.0.0", 0))
                    .channel();
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
            // Only from where the machine has sent something: nobody else knows of it.
            if (partners.contains(packet.sender())) {
                usedAt = System.nanoTime();
                back.received(
                        machinePort,
                        Addressing.number(packet.sender().getAddress().getAddress()),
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
    private final Back back;
    private final Map<Integer, Association> associations = new HashMap<>();

    Datagrams(EventLoop loop, Back back) {
        this.loop = loop;
        this.back = back;
    }

    void send(int machinePort, int address, int port, ByteBuffer content) {
        long now = System.nanoTime();
        Association association = associations.get(machinePort);
        if (association == null) {
            forgetIdle(now);
            if (associations.size() >= SOCKETS_MAX) {
                return;
            }
            association = new Association(machinePort);
            associations.put(machinePort, association);
        }
        association.usedAt = now;
        InetSocketAddress to = new InetSocketAddress(Addressing.address(address), port);
        boolean hasRoom = association.partners.size() < PARTNERS_MAX || association.partners.contains(to);
        if (hasRoom && (association.channel.isWritable() || !association.channel.isActive())) {
            association.partners.add(to);
            ChannelFuture unused =
                    association.channel.writeAndFlush(new DatagramPacket(Unpooled.copiedBuffer(content), to));
        }
    }

    private void forgetIdle(long now) {
        for (Iterator<Association> i = associations.values().iterator(); i.hasNext(); ) {
            Association association = i.next();
            if (now - association.usedAt > IDLE_NANOS) {
                ChannelFuture unused = association.channel.close();
                i.remove();
            }
        }
    }

    void close() {
        associations.values().forEach(association -> {
            ChannelFuture unused = association.channel.close();
        });
        associations.clear();
    }
}
