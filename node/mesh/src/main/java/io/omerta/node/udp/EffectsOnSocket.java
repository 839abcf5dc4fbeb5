package io.omerta.node.udp;

import io.omerta.node.link.LinkListener;
import io.omerta.node.mesh.MeshEffects;
import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Does what the core wants: on the socket, and with whoever listens. */
final class EffectsOnSocket implements MeshEffects {
    /** Asks for the nanoseconds since 1970. Earlier versions return it as it is, like any question. */
    static final byte[] TIME = "omerta time".getBytes(StandardCharsets.US_ASCII);

    /** Takes the answer to a request. */
    interface Answering {
        void respond(PeerId to, long request, byte[] content);
    }

    private final MeshSockets sockets;
    private final LinkListener listener;
    private final Answering answering;
    private final Map<Long, CompletableFuture<byte[]>> awaited = new HashMap<>();

    /** Handlers of the requests that start with these ASCII texts. */
    final Map<String, RequestHandler> topics = new ConcurrentHashMap<>();

    /** What is answered to {@link #TIME}. */
    volatile LongSupplier wallNanos = () -> System.currentTimeMillis() * 1_000_000;

    @Nullable
    volatile RequestHandler requestHandler;

    @Nullable
    volatile TunnelHandler tunnelHandler;

    EffectsOnSocket(MeshSockets sockets, LinkListener listener, Answering answering) {
        this.sockets = sockets;
        this.listener = listener;
        this.answering = answering;
    }

    @Override
    public void send(InetSocketAddress to, byte[] datagram, int length) {
        sockets.send(to, datagram, length);
    }

    @Override
    public void sendTcp(InetSocketAddress to, boolean connect, byte[] datagram, int length) {
        sockets.sendTcp(to, connect, datagram, length);
    }

    @Override
    public void sendFrom(int socket, InetSocketAddress to, byte[] datagram, int length) {
        sockets.sendFrom(socket, to, datagram, length);
    }

    @Override
    public void closeSocket(int socket) {
        sockets.closeSocket(socket);
    }

    @Override
    public void received(PeerId from, byte[] message) {
        listener.received(from, message);
    }

    @Override
    public void tunnelled(PeerId from, byte[] message, long roundTripNanos) {
        TunnelHandler handler = tunnelHandler;
        if (handler != null) {
            handler.received(from, message, roundTripNanos);
        }
    }

    @Override
    public void requested(PeerId from, long request, byte[] content) {
        for (Map.Entry<String, RequestHandler> topic : topics.entrySet()) {
            byte[] start = topic.getKey().getBytes(StandardCharsets.US_ASCII);
            if (content.length >= start.length && Arrays.equals(content, 0, start.length, start, 0, start.length)) {
                topic.getValue()
                        .requested(
                                from,
                                Arrays.copyOfRange(content, start.length, content.length),
                                answer -> answering.respond(from, request, answer));
                return;
            }
        }
        RequestHandler handler = requestHandler;
        if (Arrays.equals(content, TIME)) {
            answering.respond(
                    from,
                    request,
                    ByteBuffer.allocate(Long.BYTES)
                            .putLong(wallNanos.getAsLong())
                            .array());
        } else if (handler != null) {
            handler.requested(from, content, answer -> answering.respond(from, request, answer));
        }
    }

    /** @param request 0 if it could not be sent */
    void await(long request, CompletableFuture<byte[]> answer) {
        if (request == 0) {
            answer.completeExceptionally(new IllegalStateException("the peer cannot be asked now"));
        } else {
            awaited.put(request, answer);
        }
    }

    @Override
    public void responded(long request, byte @Nullable [] content) {
        CompletableFuture<byte[]> answer = awaited.remove(request);
        if (answer != null && content != null) {
            answer.complete(content);
        } else if (answer != null) {
            answer.completeExceptionally(new TimeoutException("the peer did not answer in time"));
        }
    }

    @Override
    public void clocksDiffer(PeerId peer) {
        listener.clocksDiffer(peer);
    }

    @Override
    public void anotherSelf(PeerId by, long beganMillis, InetSocketAddress where) {
        listener.anotherSelf(by, beganMillis, where);
    }

    @Override
    public void twins(PeerId peer, InetSocketAddress earlier, InetSocketAddress later) {
        listener.twins(peer, earlier, later);
    }

    @Override
    public void joined(PeerId peer) {
        listener.joined(peer);
    }

    @Override
    public void left(PeerId peer) {
        listener.left(peer);
    }

    /** Nothing will be answered any more. */
    void close() {

        awaited.values()
                .forEach(answer -> answer.completeExceptionally(new IllegalStateException("the mesh is closed")));
        awaited.clear();
    }
}
