package io.omerta.node.egress;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.omerta.node.platform.ClientUser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** A port of this computer, for this user's programs alone, that leads to a port of a machine. */
public final class Forward {
    private final Channel server;
    private final int port;
    private final int machinePort;

    private Forward(Channel server, int machinePort) {
        this.server = server;
        this.port = ((InetSocketAddress) server.localAddress()).getPort();
        this.machinePort = machinePort;
    }

    /**
     * Opens the port; from any thread but the tunnels'.
     *
     * @param localPort 0 for any free one
     * @throws IOException if it is taken
     */
    public static Forward open(EventLoop loop, Egress egress, int localPort, int machinePort) throws IOException {
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        GlobalEventExecutor.INSTANCE.execute(() -> admit(channel, egress, machinePort));
                    }
                })
                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), localPort))
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "port " + localPort + " of this computer cannot be used: "
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        return new Forward(bound.channel(), machinePort);
    }

    /** Not on the tunnels' thread, which the look-up of the user would hold up. */
    private static void admit(Channel channel, Egress egress, int machinePort) {
        boolean isOwn = ClientUser.isThisUser(
                (InetSocketAddress) channel.remoteAddress(), (InetSocketAddress) channel.localAddress());
        Runnable close = () -> {
            ChannelFuture unused = channel.close();
        };
        channel.eventLoop()
                .execute(
                        isOwn
                                ? () -> egress.call(machinePort, (DuplexChannel) channel, refused -> close.run())
                                : close);
    }

    public int port() {
        return port;
    }

    public int machinePort() {
        return machinePort;
    }

    /** Takes no more connections; those that there are go on. */
    public void close() {
        ChannelFuture unused = server.close();
    }
}
