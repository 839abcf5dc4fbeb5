package io.omerta.node.udp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import java.io.IOException;
import java.nio.channels.UnsupportedAddressTypeException;
import org.jspecify.annotations.Nullable;

/** Brings the datagrams of a socket to the mesh. */
final class Incoming extends SimpleChannelInboundHandler<DatagramPacket> {
    private static final int DATAGRAM_BYTES_MAX = 65_535;

    private final int socket;
    private byte[] datagram = new byte[0];

    /** Null until it is there; what arrives before is dropped. */
    @Nullable
    UdpMesh mesh;

    /** @param socket 0 for the usual one */
    Incoming(int socket) {
        this.socket = socket;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
        ByteBuf content = packet.content();
        int length = content.readableBytes();
        if (mesh != null && length <= DATAGRAM_BYTES_MAX) {
            if (length > datagram.length) {
                datagram = new byte[length];
            }
            content.readBytes(datagram, 0, length);
            mesh.received(socket, packet.sender(), datagram, length);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (mesh != null) {
            mesh.receivedAll();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // Such as "port unreachable" for an earlier datagram: UDP promises nothing, and the core repeats what
        // matters.
        if (cause instanceof UnsupportedAddressTypeException) {
            if (mesh != null) {
                mesh.lacksIpv6();
            }
        } else if (!(cause instanceof IOException)) {
            context.fireExceptionCaught(cause);
        }
    }
}
