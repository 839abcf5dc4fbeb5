package io.omerta.mesh;

import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.mesh.MeshStatus;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeoutException;
import org.apiguardian.api.API;

/**
 * One peer of an encrypted network over UDP. It discovers other members, traverses NATs and reconnects by itself.
 * Thread-safe. Its threads are daemon threads.
 *
 * <pre>{@code
 * try (Mesh mesh = Mesh.builder().join(invite).start()) {
 *     PeerId server = Mesh.inviter(invite);
 *     mesh.awaitPeer(server, timeout);
 *     byte[] response = mesh.request(server, "echo", payload, timeout).get();
 * }
 * }</pre>
 */
@API(status = API.Status.STABLE)
public final class Mesh implements AutoCloseable {
    /** Largest payload of a request, response or message. */
    public static final int PAYLOAD_BYTES_MAX = 1_000_000;

    private static final Duration TIMEOUT_MAX = Duration.ofDays(1);

    private final Membership membership;
    private final Channels channels;
    private final ConnectedPeers peers;
    private final UdpMesh transport;
    private final List<InetSocketAddress> advertised;

    /** Keeps callers' continuations off the network thread. Needs no shutdown: idle workers exit. */
    private final Executor completions =
            new ForkJoinPool(2, ForkJoinPool.defaultForkJoinWorkerThreadFactory, null, true);

    Mesh(
            Membership membership,
            Channels channels,
            ConnectedPeers peers,
            UdpMesh transport,
            List<InetSocketAddress> advertised) {
        this.advertised = advertised;
        this.membership = membership;
        this.channels = channels;
        this.peers = peers;
        this.transport = transport;
    }

    public static MeshBuilder builder() {
        return new MeshBuilder();
    }

    /** A new Ed25519 private key of 32 bytes, for {@link MeshBuilder#key}. */
    public static byte[] generateKey() {
        return Membership.randomKey();
    }

    /**
     * The peer that signed an invite, even an expired one.
     *
     * @throws IllegalArgumentException if the invite is malformed, altered or unsigned
     */
    public static PeerId inviter(String invite) {
        Invite.Terms terms = Membership.parse(invite, Instant.MIN).terms();
        if (terms == null) {
            throw new IllegalArgumentException("the invite is not signed; ask a member for a new one");
        }
        return terms.inviter();
    }

    /** This peer's public key, by which others address it. */
    public PeerId id() {
        return membership.identity().peerId();
    }

    /** The local port, for UDP and TCP. */
    public int port() {
        return transport.port();
    }

    /**
     * A link with which others join. It contains the network key, so share it like a password.
     *
     * @param address {@code host:port} at which the newcomer reaches this peer; its advertised, LAN and IPv6 addresses are added
     * @param validity how long this library accepts the link; the key in it does not expire
     */
    public String invite(String address, Duration validity) {
        if (validity.toSeconds() < 1) {
            throw new IllegalArgumentException(
                    "an invite must be valid for at least a second, but was given " + validity);
        }
        List<BootstrapPeer> self = transport.inviteAddresses(List.of(BootstrapPeer.parse(address)), advertised);
        NetworkKey key = membership.network();
        Instant now = Instant.now();
        return InviteLink.of(Invite.create(
                key,
                key.networkId(),
                self,
                now,
                now.plus(validity),
                membership.identity().signer()));
    }

    /** The peers that are connected now, directly or through a relay. */
    public List<PeerId> peers() {
        return peers.snapshot();
    }

    /** How a peer is reached now; empty if it is not connected or the mesh is closed. */
    public Optional<PeerPath> path(PeerId peer) {
        return transport.status().thenApply(MeshStatus::peers).exceptionally(closed -> List.of()).join().stream()
                .filter(known -> known.connected() && known.peer().equals(peer))
                .findFirst()
                .map(PeerPath::of);
    }

    /**
     * Blocks until a peer is among {@link #peers}.
     *
     * @throws MeshException if the time passes or the mesh closes first
     */
    public void awaitPeer(PeerId peer, Duration timeout) throws MeshException, InterruptedException {
        peers.await(peer, checked(timeout));
    }

    /**
     * Calls a peer's {@link MeshBuilder#onRequest} handler at most once. Never blocks; the payload is copied.
     *
     * @param timeout positive, at most a day
     * @return the response, or a failure with a {@link MeshException}
     */
    public CompletableFuture<byte[]> request(PeerId to, String channel, byte[] payload, Duration timeout) {
        return call(to, new ChannelFrame(true, channel, payload), timeout);
    }

    /**
     * Like {@link #request}, for a peer's {@link MeshBuilder#onMessage} handler.
     *
     * @return completes when the peer has queued the message, without waiting for its handler
     */
    public CompletableFuture<Void> send(PeerId to, String channel, byte[] payload, Duration timeout) {
        return call(to, new ChannelFrame(false, channel, payload), timeout).thenAccept(acknowledgement -> {});
    }

    private CompletableFuture<byte[]> call(PeerId to, ChannelFrame frame, Duration timeout) {
        if (to.equals(id())) {
            throw new IllegalArgumentException("a peer cannot send to itself; choose one of peers()");
        }
        return transport
                .request(to, ChannelFrame.TOPIC, frame.encode(), checked(timeout))
                .handleAsync(
                        (response, failure) -> {
                            MeshException.Reason reason =
                                    failure == null ? ChannelFrame.refusal(response) : reason(failure);
                            if (reason != null) {
                                throw new CompletionException(new MeshException(
                                        reason, "channel \"" + frame.channel() + "\" of peer " + to.toHex()));
                            }
                            return ChannelFrame.result(response);
                        },
                        completions);
    }

    private MeshException.Reason reason(Throwable failure) {
        if (failure instanceof TimeoutException) {
            return MeshException.Reason.TIMEOUT;
        }
        return peers.isClosed() ? MeshException.Reason.CLOSED : MeshException.Reason.NOT_SENT;
    }

    private static Duration checked(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(TIMEOUT_MAX) > 0) {
            throw new IllegalArgumentException("a timeout must be positive and at most a day, but was " + timeout);
        }
        return timeout;
    }

    /** Disconnects, fails pending calls, drops queued messages, interrupts handlers, and releases the port and folder. */
    @Override
    public void close() throws IOException {
        peers.close();
        transport.close();
        channels.close();
        membership.close();
    }
}
