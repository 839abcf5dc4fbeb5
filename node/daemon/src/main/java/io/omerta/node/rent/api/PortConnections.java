package io.omerta.node.rent.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.omerta.node.api.Client;
import io.omerta.node.api.VmRequests;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.consumer.Rented;
import io.omerta.node.rent.consumer.Tenancy;
import io.omerta.node.rent.socket.InputEnd;
import io.omerta.node.rent.socket.PortPipe;
import io.omerta.node.stream.Reason;
import io.omerta.node.tunnel.Tunnels;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Leads connections of the desk to ports of machines. A Unix socket cannot be reset, so one that broke ends like any other; who
 * wants to know asks afterwards. For use by several threads.
 */
public final class PortConnections {
    /** Of programs that were ended before they had asked. */
    private static final int UNASKED_MAX = 4_096;

    private final Tunnels tunnels;
    private final Map<String, InputEnd> inputs = new ConcurrentHashMap<>();

    /** Those that have brought all that the machine sent, the oldest first. */
    private final Set<String> whole = new LinkedHashSet<>();

    public PortConnections(Tunnels tunnels) {
        this.tunnels = tunnels;
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public void open(Tenancy tenancy, int port, VmRequests.ConnectPort request, Client client) throws IOException {
        boolean confirmed = request.confirmed();
        String name = UUID.randomUUID().toString();
        boolean watched = request.watched();
        ObjectNode done = watched ? object().put("connection", name) : object();
        Runnable isWhole = watched ? () -> noteWhole(name) : () -> {};
        if (!confirmed) {
            client.done(object());
        }
        client.channel().configureBlocking(false);
        NioDomainSocketChannel channel = new NioDomainSocketChannel(client.channel());
        channel.config().setOption(ChannelOption.AUTO_READ, false);
        Consumer<JsonNode> answer = line -> {
            if (confirmed) { // a socket that nothing was written to has room for a line
                ChannelFuture unused =
                        channel.writeAndFlush(Unpooled.copiedBuffer(line + "\n", StandardCharsets.UTF_8));
            }
        };
        tunnels.loop().register(channel).addListener((ChannelFuture registered) -> {
            if (registered.isSuccess()) {
                if (watched) {
                    InputEnd input = new InputEnd();
                    channel.pipeline().addLast(input);
                    inputs.put(name, input);
                    channel.closeFuture().addListener(closed -> inputs.remove(name));
                }
                tenancy.connect(port, channel, () -> answer.accept(object().set("done", done)), isWhole, reason -> {
                    answer.accept(object().put("error", notTaken(tenancy.rented, port, reason)));
                    ChannelFuture unused = channel.close();
                });
            } else {
                client.channel().close();
            }
        });
    }

    private static String notTaken(Rented rented, int port, Reason reason) {
        return reason == Reason.REFUSED
                ? "nothing listens at port " + port + " of the VM " + rented.id()
                        + ", or only at its localhost instead of 0.0.0.0"
                : "port " + port + " of the VM " + rented.id() + " cannot be reached ("
                        + reason.name().toLowerCase(Locale.ROOT).replace('_', ' ')
                        + "); \"omerta machine list\" shows whether it runs";
    }

    public JsonNode endInput(VmRequests.EndInput request) {
        InputEnd input = inputs.get(request.connection());
        if (input != null) {
            tunnels.run(() -> input.after(request.bytes()));
        }
        return object();
    }

    private synchronized void noteWhole(String name) {
        whole.add(name);
        if (whole.size() > UNASKED_MAX) {
            whole.remove(whole.iterator().next());
        }
    }

    /**
     * Answers, once, for a connection that was read to its end.
     *
     * @throws RentException if that was not the end of what the machine had to send
     */
    public synchronized JsonNode ended(VmRequests.Ended request) {
        if (!whole.remove(request.connection())) {
            throw new RentException(PortPipe.BROKEN);
        }
        return object();
    }
}
