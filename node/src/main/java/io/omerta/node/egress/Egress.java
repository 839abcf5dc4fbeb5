package io.omerta.node.egress;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.ScheduledFuture;
import io.omerta.node.guest.Addresses;
import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import io.omerta.node.stream.Target;
import io.omerta.node.stream.Tunnel;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The network of one machine, at its consumer: each connection of the machine is a socket here. On the tunnels' thread, but for
 * what says otherwise.
 */
public final class Egress implements Tunnels.Worker {
    /** What the machine said of itself, last. */
    public interface Pulse {
        /** It has answered a probe. */
        void alive(byte[] nonce, byte[] key, byte[] signature);
    }

    private static final int CONNECT_MILLIS = 30_000;
    private static final int NAMES_PORT = 53;

    /** A socket outlasts its stream until it has written the rest. */
    private static final int SOCKETS_MAX = Tunnel.STREAMS_MAX + 128;

    private static final int REFUSALS_MAX = 64;

    /** An answer may take longer than the next question. */
    private static final int PROBES_MAX = 32;

    private static final long HEAR_AGAIN_MILLIS = 100;

    /** By this name the machine finds the consumer's own computer. */
    private static final String CONSUMER_NAME = "consumer";

    private final EventLoop loop;
    private final EgressRules rules;
    private final Names names;
    private final Executor lookups;
    private final Pulse pulse;
    private final Tunnels.Line line;
    private final Datagrams datagrams;
    private final Map<Stream, Pump> pumps = new HashMap<>();
    private final Map<Stream, Channel> connecting = new HashMap<>();
    private final Map<Stream, Calling> calling = new HashMap<>();
    private final Map<String, Long> refusals = new LinkedHashMap<>();
    private final Deque<byte[]> asked = new ArrayDeque<>();
    private final Map<Stream, Consumer<Boolean>> greetings = new HashMap<>();
    private @Nullable PrivateNetwork network;
    private @Nullable StartData startData;
    private int number;
    private boolean closed;

    private record Calling(DuplexChannel channel, Runnable opened, Runnable whole, Consumer<Reason> failed) {}

    private Egress(
            Tunnels tunnels,
            Hash session,
            PeerId provider,
            EgressRules rules,
            Names names,
            Executor lookups,
            Pulse pulse) {
        this.loop = tunnels.loop();
        this.rules = rules;
        this.names = names;
        this.lookups = lookups;
        this.pulse = pulse;
        this.line = tunnels.open(session, provider, false, this);
        this.datagrams = new Datagrams(loop, this::back);
    }

    /**
     * Begins to be the network of a machine.
     *
     * @param lookups does what waits for the answers of {@code names}
     */
    public static Egress open(
            Tunnels tunnels,
            Hash session,
            PeerId provider,
            EgressRules rules,
            Names names,
            Executor lookups,
            Pulse pulse) {
        return new Egress(tunnels, session, provider, rules, names, lookups, pulse);
    }

    /** Lets the machine and its neighbours reach each other. */
    public void join(PrivateNetwork theirNetwork, int ownNumber) {
        network = theirNetwork;
        number = ownNumber;
        theirNetwork.add(ownNumber, this);
    }

    /** Answers the machine at its router from now on. */
    public void serve(StartData data) {
        startData = data;
    }

    private @Nullable Egress neighbour(int address) {
        return network == null ? null : network.at(address);
    }

    /** Asks the machine for a sign of life. */
    public void probe() {
        asked.addLast(line.probe());
        if (asked.size() > PROBES_MAX) {
            asked.removeFirst();
        }
    }

    /** Where the machine wanted to go and was not let, with how often. */
    public Map<String, Long> refusals() {
        return new LinkedHashMap<>(refusals);
    }

    private void refuse(int address, int port) {
        String where = Addressing.text(address) + ":" + port;
        if (refusals.size() < REFUSALS_MAX || refusals.containsKey(where)) {
            refusals.merge(where, 1L, Long::sum);
        }
    }

    @Override
    public void asked(Stream stream) {
        Target target = stream.target();
        if (network != null && PrivateNetwork.covers(target.address())) {
            askNeighbour(stream);
            return;
        }
        if (startData != null && target.address() == Addresses.ROUTER && target.port() == StartData.PORT) {
            stream.accept();
            pumps.put(stream, new StartDataPump(stream, startData));
            line.touch();
            return;
        }
        boolean local = target.address() == Addresses.CONSUMER;
        if (local ? !rules.allowsLocal(target.port()) : !rules.allows(target.address(), target.port())) {
            refuse(target.address(), target.port());
            stream.reset(Reason.FORBIDDEN);
            return;
        }
        if (pumps.size() + connecting.size() >= SOCKETS_MAX) {
            stream.reset(Reason.TOO_MANY);
        } else {
            connect(stream, local ? InetAddress.getLoopbackAddress() : Addressing.address(target.address()));
        }
    }

    private void connect(Stream stream, InetAddress to) {
        ChannelFuture attempt = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(new InetSocketAddress(to, stream.target().port()));
        connecting.put(stream, attempt.channel());
        attempt.addListener((ChannelFuture connected) -> {
            connecting.remove(stream);
            if (connected.isSuccess()) {
                stream.accept();
                start((DuplexChannel) connected.channel(), stream, () -> {});
            } else {
                stream.reset(connected.cause() instanceof ConnectException ? Reason.REFUSED : Reason.UNREACHABLE);
            }
            line.touch();
        });
    }

    private void askNeighbour(Stream stream) {
        Egress neighbour = neighbour(stream.target().address());
        Stream called = neighbour == null
                ? null
                : neighbour.line.tunnel.open(
                        new Target(Addresses.MACHINE + number, stream.target().port()), System.nanoTime());
        if (neighbour == null || called == null) {
            stream.reset(neighbour == null ? Reason.UNREACHABLE : Reason.TOO_MANY);
        } else {
            Pump joint = new StreamJoint(stream, called);
            pumps.put(stream, joint);
            neighbour.pumps.put(called, joint);
        }
        line.touch();
    }

    private void start(DuplexChannel channel, Stream stream, Runnable whole) {
        if (stream.isOpen()) {
            pumps.put(stream, SocketPump.start(channel, stream, line::touch, whole));
        } else {
            ChannelFuture unused = channel.close();
        }
    }

    /**
     * Leads a connection to a port of the machine.
     *
     * @param channel of the tunnels' thread; does not read by itself
     * @param failed is told if nothing comes of it; the channel stays open then
     */
    public void call(int port, DuplexChannel channel, Consumer<Reason> failed) {
        call(port, channel, () -> {}, failed);
    }

    /** The same, and tells when the machine has taken the connection, before anything goes through it. */
    public void call(int port, DuplexChannel channel, Runnable opened, Consumer<Reason> failed) {
        call(port, channel, opened, () -> {}, failed);
    }

    /** The same, and tells when the machine has ended its side and all of that is in the channel; not if it breaks before. */
    public void call(int port, DuplexChannel channel, Runnable opened, Runnable whole, Consumer<Reason> failed) {
        Stream stream = closed ? null : line.tunnel.open(new Target(0, port), System.nanoTime());
        if (stream == null) {
            failed.accept(Reason.TOO_MANY);
        } else {
            calling.put(stream, new Calling(channel, opened, whole, failed));
            line.touch();
        }
    }

    /**
     * Waits until somebody says something at a port of the machine.
     *
     * @param told is given whether that happened in time
     */
    public void hear(int port, long patienceNanos, Consumer<Boolean> told) {
        long until = System.nanoTime() + patienceNanos;
        Stream stream = closed ? null : line.tunnel.open(new Target(0, port), System.nanoTime());
        if (stream == null) {
            told.accept(false);
            return;
        }
        greetings.put(stream, heard -> {
            long left = until - System.nanoTime();
            if (heard || left < 0) {
                told.accept(heard);
            } else {
                ScheduledFuture<?> unused =
                        loop.schedule(() -> hear(port, left, told), HEAR_AGAIN_MILLIS, TimeUnit.MILLISECONDS);
            }
        });
        line.touch();
    }

    @Override
    public void opened(Stream stream) {
        Calling call = calling.remove(stream);
        if (call != null) {
            call.opened().run();
            start(call.channel(), stream, call.whole());
        }
        Pump pump = pumps.get(stream);
        if (pump != null) {
            pump.opened();
        }
    }

    @Override
    public void changed(Stream stream) {
        Pump pump = pumps.get(stream);
        if (pump != null) {
            pump.changed();
        }
        if (stream.readable() > 0 && greetings.containsKey(stream)) {
            stream.reset(Reason.ABORTED);
            greetings.remove(stream).accept(true);
        } else if (stream.hasWholeContent() && greetings.containsKey(stream)) {
            stream.reset(Reason.ABORTED);
            greetings.remove(stream).accept(false);
        }
    }

    @Override
    public void reset(Stream stream, Reason reason) {
        Consumer<Boolean> hearing = greetings.remove(stream);
        if (hearing != null) {
            hearing.accept(false);
        }
        Calling call = calling.remove(stream);
        if (call != null) {
            call.failed().accept(reason);
        }
        Channel attempt = connecting.remove(stream);
        if (attempt != null) {
            ChannelFuture unused = attempt.close();
        }
        Pump pump = pumps.get(stream);
        if (pump != null) {
            pump.lost(stream, reason);
        }
    }

    @Override
    public void settle(long now) {
        pumps.values().removeIf(Pump::isOver);
    }

    @Override
    public void datagram(int machinePort, int address, int port, ByteBuffer content) {
        if (address == Addresses.NAMES && port == NAMES_PORT) {
            lookUp(machinePort, content);
        } else if (network != null && PrivateNetwork.covers(address)) {
            Egress neighbour = neighbour(address);
            if (neighbour != null) {
                neighbour.back(port, Addresses.MACHINE + number, machinePort, content);
            }
        } else if (rules.allows(address, port)) {
            datagrams.send(machinePort, address, port, content);
        } else {
            refuse(address, port);
        }
    }

    private void back(int machinePort, int address, int port, ByteBuffer content) {
        line.tunnel.sendDatagram(machinePort, address, port, content, System.nanoTime());
        line.touch();
    }

    private void lookUp(int machinePort, ByteBuffer content) {
        DnsMessage question = DnsMessage.read(content);
        if (question == null) {
            return;
        }
        if (question.name().equals(CONSUMER_NAME)) {
            boolean asked = question.type() == DnsMessage.ADDRESS;
            answer(machinePort, question, DnsMessage.OK, asked ? List.of(Addresses.CONSUMER) : List.of());
        } else if (network != null && PrivateNetwork.covers(question.name())) {
            int address = network.lookUp(question.name());
            boolean asked = question.type() == DnsMessage.ADDRESS;
            int code = address == 0 ? DnsMessage.NO_SUCH_NAME : DnsMessage.OK;
            answer(machinePort, question, code, address != 0 && asked ? List.of(address) : List.of());
        } else if (!rules.allowsName(question.name())) {
            refuse(question.name());
            answer(machinePort, question, DnsMessage.REFUSED, List.of());
        } else if (question.type() != DnsMessage.ADDRESS) {
            answer(machinePort, question, DnsMessage.OK, List.of()); // the machine's network has nothing else
        } else {
            try {
                lookups.execute(() -> {
                    @Nullable List<Integer> found = found(question.name());
                    loop.execute(() -> {
                        List<Integer> addresses = found == null ? List.of() : found;
                        rules.learn(question.name(), addresses);
                        int code = found == null
                                ? DnsMessage.FAILED
                                : found.isEmpty() ? DnsMessage.NO_SUCH_NAME : DnsMessage.OK;
                        answer(machinePort, question, code, addresses);
                    });
                });
            } catch (RejectedExecutionException busy) {
                answer(machinePort, question, DnsMessage.FAILED, List.of());
            }
        }
    }

    private void refuse(String name) {
        if (refusals.size() < REFUSALS_MAX || refusals.containsKey(name)) {
            refusals.merge(name, 1L, Long::sum);
        }
    }

    private @Nullable List<Integer> found(String name) {
        try {
            return names.lookUp(name);
        } catch (IOException | RuntimeException failed) {
            return null;
        }
    }

    private void answer(int machinePort, DnsMessage question, int code, List<Integer> addresses) {
        back(machinePort, Addresses.NAMES, NAMES_PORT, question.answer(code, addresses));
    }

    @Override
    public void probed(byte[] nonce) {
        // The consumer has no machine.
    }

    @Override
    public void alive(byte[] nonce, byte[] key, byte[] signature) {
        if (asked.removeIf(own -> Arrays.equals(own, nonce))) {
            pulse.alive(nonce, key, signature);
        }
    }

    /** Ends everything that the machine had open. */
    public void close() {
        closed = true;
        if (network != null) {
            network.remove(number, this);
        }
        line.close(); // what waits is told so
        pumps.values().forEach(Pump::giveUpSoon);
        datagrams.close();
    }
}
