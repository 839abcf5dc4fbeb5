package io.omerta.node.egress;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.ScheduledFuture;
import io.omerta.node.guest.Addresses;
import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import io.omerta.node.stream.Target;
import io.omerta.node.stream.Tunnel;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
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

    /** A socket outlasts its stream until it has written the rest. */
    private static final int SOCKETS_MAX = Tunnel.STREAMS_MAX + 128;

    /** An answer may take longer than the next question. */
    private static final int PROBES_MAX = 32;

    private static final long HEAR_AGAIN_MILLIS = 100;

    private final EventLoop loop;
    private final EgressRules rules;
    private final IntPredicate home;
    private final TrafficRecord traffic;
    private final NameService names;
    private final Sockets sockets;
    private final Pulse pulse;
    private final Tunnels.Line line;
    private final Datagrams datagrams;
    private final Map<Stream, Pump> pumps = new HashMap<>();
    private final Map<Stream, Channel> connecting = new HashMap<>();
    private final Map<Stream, Calling> calling = new HashMap<>();
    private final Deque<byte[]> asked = new ArrayDeque<>();
    private final Map<Stream, Consumer<Boolean>> greetings = new HashMap<>();
    private @Nullable PrivateNetwork network;
    private @Nullable StartData startData;
    private final AtomicReference<@Nullable OfferedFile> offered = new AtomicReference<>();
    private int number;
    private boolean closed;

    private record Calling(DuplexChannel channel, Runnable opened, Runnable whole, Consumer<Reason> failed) {}

    Egress(
            Tunnels tunnels,
            Hash session,
            PeerId provider,
            EgressRules rules,
            ConsumerNetwork consumer,
            Executor lookups,
            Sockets sockets,
            Pulse pulse) {
        this.loop = tunnels.loop();
        this.rules = rules;
        this.home = consumer.home();
        this.traffic = consumer.traffic(session);
        this.names = new NameService(loop, rules, consumer, home, lookups, traffic);
        this.sockets = sockets;
        this.pulse = pulse;
        this.line = tunnels.open(session, provider, false, this);
        this.datagrams = new Datagrams(loop, sockets, this::answered);
    }

    /**
     * Begins to be the network of a machine.
     *
     * @param lookups does what waits for the answers of DNS
     */
    public static Egress open(
            Tunnels tunnels,
            Hash session,
            PeerId provider,
            EgressRules rules,
            ConsumerNetwork consumer,
            Executor lookups,
            Pulse pulse) {
        return new Egress(tunnels, session, provider, rules, consumer, lookups, Sockets.OF_PROCESS, pulse);
    }

    /** Lets the machine and its neighbours reach each other. */
    public void join(PrivateNetwork theirNetwork, int ownNumber) {
        network = theirNetwork;
        number = ownNumber;
        names.join(theirNetwork);
        theirNetwork.add(ownNumber, this);
    }

    /** Answers the machine at its router from now on. */
    public void serve(StartData data) {
        startData = data;
    }

    /** Lets the machine fetch a file once. For any thread. */
    public void offer(OfferedFile file) {
        offered.set(file);
    }

    private void later(Runnable step) {
        loop.execute(step);
        loop.execute(line::touch);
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

    /** Where a place of the machine is for this computer; null, and noted, if the machine may not go there. */
    private @Nullable InetSocketAddress allowed(int address, int port) {
        boolean local = address == Addresses.CONSUMER;
        if (local ? rules.allowsLocal(port) : rules.allows(address, port, home)) {
            return new InetSocketAddress(local ? NetUtil.LOCALHOST4 : Addressing.address(address), port);
        }
        traffic.refuse(Addressing.text(address) + ":" + port);
        return null;
    }

    @Override
    public void asked(Stream stream) {
        Target target = stream.target();
        if (network != null && PrivateNetwork.covers(target.address())) {
            askNeighbour(stream);
        } else if (startData != null && target.address() == Addresses.ROUTER && target.port() == StartData.PORT) {
            answerHere(
                    stream,
                    new StartDataPump(
                            stream, startData, () -> Optional.ofNullable(offered.getAndSet(null)), this::later));
        } else if (target.address() == Addresses.NAMES && target.port() == NameService.PORT) {
            answerHere(stream, new NamesPump(stream, names, line::touch));
        } else {
            connect(stream, target);
        }
    }

    private void answerHere(Stream stream, Pump pump) {
        stream.accept();
        pumps.put(stream, pump);
        line.touch();
    }

    private void connect(Stream stream, Target target) {
        InetSocketAddress to = allowed(target.address(), target.port());
        if (to == null || pumps.size() + connecting.size() >= SOCKETS_MAX) {
            stream.reset(to == null ? Reason.FORBIDDEN : Reason.TOO_MANY);
            return;
        }
        NioSocketChannel socket = sockets.forConnection();
        if (socket == null) {
            traffic.refuse(TrafficRecord.NO_SOCKET);
            stream.reset(Reason.TOO_MANY);
            return;
        }
        TrafficRecord.Place place = new TrafficRecord.Place("tcp", target.address(), target.port());
        traffic.add(place, 1, 0, 0);
        ChannelFactory<NioSocketChannel> made = () -> socket;
        ChannelFuture attempt = new Bootstrap()
                .group(loop)
                .channelFactory(made)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .handler(new ByteCounter(traffic, place))
                .connect(to);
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
        Stream called = neighbour == null || !neighbour.line.tunnel.hasSpareStream()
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
        datagrams.forgetIdle(now);
    }

    @Override
    public void datagram(int machinePort, int address, int port, ByteBuffer content) {
        if (address == Addresses.NAMES && port == NameService.PORT) {
            DnsMessage question = DnsMessage.read(content);
            if (question != null) {
                names.answer(question, answer -> back(machinePort, address, port, question.forDatagram(answer)));
            }
        } else if (network != null && PrivateNetwork.covers(address)) {
            Egress neighbour = neighbour(address);
            if (neighbour != null) {
                neighbour.back(port, Addresses.MACHINE + number, machinePort, content);
            }
        } else {
            InetSocketAddress to = allowed(address, port);
            int bytes = content.remaining();
            if (to != null && datagrams.send(machinePort, address, to, content)) {
                traffic.add(new TrafficRecord.Place("udp", address, port), 1, bytes, 0);
            } else if (to != null) {
                traffic.refuse(TrafficRecord.NO_SOCKET);
            }
        }
    }

    private void answered(int machinePort, int address, int port, ByteBuffer content) {
        traffic.add(new TrafficRecord.Place("udp", address, port), 0, 0, content.remaining());
        back(machinePort, address, port, content);
    }

    private void back(int machinePort, int address, int port, ByteBuffer content) {
        line.tunnel.sendDatagram(machinePort, address, port, content, System.nanoTime());
        line.touch();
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
