package io.omerta.node.egress;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * Makes the sockets of rented machines. What runs in them chooses how many it wants, so they get only those that leave the node
 * the files that it needs itself. For use by several threads.
 */
final class Sockets {
    /** Libraries, journals, images and the owner's commands. */
    private static final int OWN_FILES = 512;

    /** Of all machines of this process, as the system's limit is. */
    static final Sockets OF_PROCESS = new Sockets(allowedBy(filesMax()));

    private static final int KEEPALIVE_SECONDS = 60;
    /** So many minutes are longer than a machine waits for a consumer that has no network. */
    private static final int KEEPALIVES_UNANSWERED = 15;

    /** Sockets that are closed, and whose files the system gets back only when their thread next waits for news. */
    static final int LINGERING_MAX = 128;

    private final Semaphore left;
    private final Semaphore files;

    Sockets(int most) {
        left = new Semaphore(most);
        files = new Semaphore((int) Math.min(Integer.MAX_VALUE, (long) most + LINGERING_MAX));
    }

    private static long filesMax() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : -1;
    }

    /** @param filesMax negative where there is no limit */
    static int allowedBy(long filesMax) {
        return filesMax < 0 || filesMax > Integer.MAX_VALUE
                ? Integer.MAX_VALUE
                : (int) Math.max(filesMax - OWN_FILES, filesMax / 4);
    }

    private interface Making<T extends Channel> {
        T make() throws IOException;
    }

    private <T extends Channel> @Nullable T counted(Making<T> making) {
        if (!left.tryAcquire()) {
            return null;
        }
        if (files.tryAcquire()) {
            try {
                T channel = making.make();
                channel.closeFuture().addListener(closed -> release(channel.eventLoop()));
                return channel;
            } catch (IOException | ChannelException noFile) {
                files.release();
            }
        }
        left.release();
        return null;
    }

    private void release(EventLoop loop) {
        left.release();
        if (loop.isShuttingDown()) {
            files.release();
        } else {
            Future<?> unused = loop.schedule(() -> files.release(), 1, TimeUnit.MILLISECONDS);
        }
    }

    /**
     * A socket for a connection, or null if none is left. The machine's own keepalives end at its provider, so this one sends some:
     * they keep routers from forgetting a quiet connection, and end one whose other side is gone.
     */
    @Nullable
    NioSocketChannel forConnection() {
        return counted(() -> {
            NioSocketChannel channel = new NioSocketChannel();
            channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
            channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), KEEPALIVE_SECONDS);
            channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), KEEPALIVE_SECONDS);
            channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), KEEPALIVES_UNANSWERED);
            return channel;
        });
    }

    /** A socket for datagrams, or null if none is left. It has its port already: Netty would bind it later, and lose the first. */
    @Nullable
    NioDatagramChannel forDatagrams() {
        return counted(() -> {
            DatagramChannel socket = DatagramChannel.open(StandardProtocolFamily.INET);
            try {
                return new NioDatagramChannel(socket.bind(new InetSocketAddress(0)));
            } catch (IOException noPort) {
                socket.close();
                throw noPort;
            }
        });
    }
}
