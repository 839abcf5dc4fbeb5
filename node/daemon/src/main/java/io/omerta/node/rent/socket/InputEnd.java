package io.omerta.node.rent.socket;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import org.jspecify.annotations.Nullable;

/**
 * Ends the input of a Unix socket after a number of bytes, and leaves its output open. The other side cannot do that by the
 * socket: Netty closes one whose input has ended, whatever its options say. On the socket's thread.
 */
public final class InputEnd extends ChannelDuplexHandler {
    private long bytesRead;
    private long bytesInAll = -1;

    /** Of a read that nothing has come of yet. Only who asks for more has passed on all that came before. */
    private @Nullable ChannelHandlerContext reading;

    public void after(long bytes) {
        bytesInAll = bytes;
        if (reading != null && bytesRead == bytesInAll) {
            reading.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }

    @Override
    public void read(ChannelHandlerContext context) {
        if (bytesRead == bytesInAll) {
            context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        } else {
            reading = context;
            context.read();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        reading = null;
        bytesRead += ((ByteBuf) message).readableBytes();
        context.fireChannelRead(message);
    }
}
