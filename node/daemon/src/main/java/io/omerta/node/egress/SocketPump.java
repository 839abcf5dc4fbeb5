package io.omerta.node.egress;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.socket.SocketChannel;
import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Moves bytes between a socket and a stream, each as fast as the other takes them. */
final class SocketPump extends ChannelInboundHandlerAdapter implements Pump {
    private static final int PIECE_BYTES_MIN = 2 << 10;
    private static final int PIECE_BYTES = 64 << 10;
    private static final long LAST_WRITES_SECONDS = 600;

    private final DuplexChannel channel;
    private final Stream stream;
    private final Runnable touch;
    private final Runnable whole;
    private @Nullable ByteBuf waiting;
    private boolean reading;
    private boolean ended;

    /** The system has taken all of the stream, which is later than its end. */
    private boolean outputEnded;

    private boolean inputEnded;

    private SocketPump(DuplexChannel channel, Stream stream, Runnable touch, Runnable whole) {
        this.channel = channel;
        this.stream = stream;
        this.touch = touch;
        this.whole = whole;
    }

    /**
     * Begins to move bytes.
     *
     * @param channel open, of the tunnels' thread, and does not read by itself
     * @param touch is called when something was done to the stream
     * @param whole is called when the socket has taken all of the stream, before it is told of the end
     */
    static SocketPump start(DuplexChannel channel, Stream stream, Runnable touch, Runnable whole) {
        SocketPump pump = new SocketPump(channel, stream, touch, whole);
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        channel.config()
                .setOption(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new AdaptiveRecvByteBufAllocator(PIECE_BYTES_MIN, PIECE_BYTES, PIECE_BYTES)
                                .maxMessagesPerRead(1));
        channel.pipeline().addLast(pump);
        pump.changed();
        return pump;
    }

    @Override
    public void changed() {
        while (stream.readable() > 0 && channel.isWritable()) {
            int length = Math.min(stream.readable(), PIECE_BYTES);
            ByteBuf piece = channel.alloc().directBuffer(length);
            stream.copy(0, length, piece.internalNioBuffer(0, length));
            stream.consume(length);
            ChannelFuture unused = channel.write(piece.writerIndex(length), channel.voidPromise());
        }
        channel.flush();
        if (!ended && stream.hasWholeContent() && stream.readable() == 0) {
            ended = true;
            afterWrites(written -> {
                if (written.isSuccess()) {
                    outputEnded = true;
                    whole.run();
                    ChannelFuture unused = channel.shutdownOutput();
                    closeIfDone();
                } else {
                    abort();
                }
            });
        }
        pass();
    }

    private void pass() {
        ByteBuf held = waiting;
        if (held != null) {
            int length = Math.min(held.readableBytes(), stream.room());
            if (length > 0) {
                stream.write(held.nioBuffer(held.readerIndex(), length));
                held.skipBytes(length);
                touch.run();
            }
            if (!held.isReadable()) {
                held.release();
                waiting = null;
            }
        }
        if (waiting == null && !reading && stream.room() > 0) {
            reading = true;
            channel.read();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        waiting = (ByteBuf) message; // one at a time: the socket is asked for each
        reading = false;
        pass();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        reading = false;
        pass();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        changed();
        touch.run();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == ChannelInputShutdownEvent.INSTANCE) {
            reading = true;
            inputEnded = true;
            stream.end();
            touch.run();
            closeIfDone();
        }
    }

    private void closeIfDone() {
        if (outputEnded && inputEnded) {
            ChannelFuture unused = channel.close();
        }
    }

    private void afterWrites(ChannelFutureListener action) {
        ChannelFuture unused = channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(action);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        abort();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        abort();
    }

    private void abort() {
        if (waiting != null) {
            waiting.release();
            waiting = null;
        }
        reading = true;
        if (!outputEnded || !inputEnded) {
            stream.reset(Reason.ABORTED);
            touch.run();
        }
        ChannelFuture unused = channel.close();
    }

    /** What was written is handed to the system first. Who has not got all is reset: an orderly end would say that it has. */
    @Override
    public void lost(Stream lost, Reason reason) {
        reading = true;
        if (!ended) {
            resetOnClose();
        }
        afterWrites(ChannelFutureListener.CLOSE);
        giveUpSoon();
    }

    private void resetOnClose() {
        if (channel.isOpen() && channel instanceof SocketChannel tcp) {
            tcp.config().setSoLinger(0);
        }
    }

    @Override
    public void giveUpSoon() {
        Future<?> deadline = channel.eventLoop()
                .schedule(
                        () -> {
                            resetOnClose();
                            ChannelFuture unused = channel.close();
                        },
                        LAST_WRITES_SECONDS,
                        TimeUnit.SECONDS);
        channel.closeFuture().addListener(closed -> deadline.cancel(false));
    }

    @Override
    public boolean isOver() {
        return !channel.isOpen();
    }
}
