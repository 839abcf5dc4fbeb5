package io.omerta.node.udp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import java.io.IOException;
import java.nio.channels.UnsupportedAddressTypeException;

/** Brings the datagrams of a socket to the mesh. */
final class Incoming extends SimpleChannelInboundHandler<DatagramPacket> {
    private static final int DATAGRAM_BYTES_MAX = 65_535;

    private final MeshSockets sockets;
    private final int socket;
    private byte[] datagram = new byte[0];

    /** @param socket 0 for the usual one */
    Incoming(MeshSockets sockets, int socket) {
        this.sockets = sockets;
        this.socket = socket;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
        ByteBuf content = packet.content();
        int length = content.readableBytes();
        if (length <= DATAGRAM_BYTES_MAX) {
            if (length > datagram.length) {
                datagram = new byte[length];
            }
            content.readBytes(datagram, 0, length);
            sockets.receivedUdp(context.channel(), socket, packet.sender(), datagram, length);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        sockets.receivedAll();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // Such as "port unreachable" for an earlier datagram: UDP promises nothing, and the core repeats what
        // matters.
        if (cause instanceof UnsupportedAddressTypeException) {
            sockets.lacksIpv6();
        } else if (!(cause instanceof IOException)) {
            context.fireExceptionCaught(cause);
        }
    }
}
