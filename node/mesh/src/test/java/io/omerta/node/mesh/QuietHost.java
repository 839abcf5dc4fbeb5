package io.omerta.node.mesh;

import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** What a mesh rests on where there is no network: datagrams wait for the test, and nobody hears what they bring. */
public final class QuietHost implements MeshEffects, Surroundings {
    private final Consumer<byte[]> draws;
    private final LongSupplier clockMillis;

    /** What was sent and not taken yet, the latest last. */
    public final Deque<byte[]> sent = new ArrayDeque<>();

    /**
     * @param draws fills an array with what counts as random
     * @param clockMillis time since 1970
     */
    public QuietHost(Consumer<byte[]> draws, LongSupplier clockMillis) {
        this.draws = draws;
        this.clockMillis = clockMillis;
    }

    @Override
    public void random(byte[] bytes) {
        draws.accept(bytes);
    }

    @Override
    public long epochMillis() {
        return clockMillis.getAsLong();
    }

    @Override
    public void send(InetSocketAddress to, byte[] datagram, int length) {
        sent.add(Arrays.copyOf(datagram, length));
    }

    @Override
    public void sendFrom(int socket, InetSocketAddress to, byte[] datagram, int length) {}

    @Override
    public void closeSocket(int socket) {}

    @Override
    public void received(PeerId from, byte[] message) {}

    @Override
    public void requested(PeerId from, long request, byte[] content) {}

    @Override
    public void responded(long request, byte @Nullable [] content) {}

    @Override
    public void clocksDiffer(PeerId peer) {}

    @Override
    public void joined(PeerId peer) {}

    @Override
    public void left(PeerId peer) {}
}
