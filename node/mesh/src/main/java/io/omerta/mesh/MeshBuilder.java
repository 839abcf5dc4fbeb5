package io.omerta.mesh;

import io.omerta.node.mesh.MeshSettings;
import io.omerta.node.relay.RelayLimits;
import io.omerta.node.udp.UdpMesh;
import io.omerta.node.udp.UdpSettings;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Configures a {@link Mesh}. By default it creates a new network with a temporary key, on a free port of all interfaces.
 *
 * <p>Each channel has one handler and one thread, so a handler may block without delaying other channels.
 */
@API(status = API.Status.STABLE)
public final class MeshBuilder {
    /** Computes the response to a request. An exception is logged here; the caller learns only that the handler failed. */
    @API(status = API.Status.STABLE)
    @FunctionalInterface
    public interface RequestHandler {
        byte[] respond(PeerId from, byte[] payload) throws Exception;
    }

    /** Consumes a message. An exception is logged. */
    @API(status = API.Status.STABLE)
    @FunctionalInterface
    public interface MessageHandler {
        void receive(PeerId from, byte[] payload) throws Exception;
    }

    private final Map<String, Channels.Handler> handlers = new LinkedHashMap<>();
    private InetSocketAddress address = new InetSocketAddress(0);
    private @Nullable Path folder;
    private @Nullable KeyPair keys;
    private @Nullable String invite;
    private int queueCapacity = 1024;
    private boolean relay = true;
    private RelayLimits relayLimits = RelayLimits.DEFAULT;
    private boolean tcp = true;
    private long uploadBytesPerSecond;
    private final List<InetSocketAddress> advertised = new ArrayList<>();

    MeshBuilder() {}

    /** Stores keys and known peers in this folder, so that a restarted peer keeps its id and rejoins its network. */
    public MeshBuilder folder(Path folder) {
        this.folder = Objects.requireNonNull(folder);
        return this;
    }

    /** Uses a private key from {@link Mesh#generateKey} that the application stores. It is never written to the folder. */
    public MeshBuilder key(byte[] privateKey) {
        this.keys = KeyPair.ofPrivateKey(privateKey);
        return this;
    }

    /** Joins the network of a link from {@link Mesh#invite}. It may have expired if the folder has already joined. */
    public MeshBuilder join(String invite) {
        this.invite = Objects.requireNonNull(invite);
        return this;
    }

    /** Listens on this address and UDP port. A peer that invites others needs a fixed port. */
    public MeshBuilder bind(InetSocketAddress address) {
        if (address.isUnresolved()) {
            throw new IllegalArgumentException(
                    "cannot resolve \"" + address.getHostString() + "\"; give an address of this computer");
        }
        this.address = address;
        return this;
    }

    /** Whether to relay encrypted traffic for members that cannot reach each other; true by default. */
    public MeshBuilder relay(boolean enabled) {
        this.relay = enabled;
        return this;
    }

    /** Limits the bytes relayed for each member; 1 MiB a second and 1 GiB an hour by default. */
    public MeshBuilder relayLimits(long bytesPerSecond, long bytesPerHour) {
        RelayLimits usual = RelayLimits.DEFAULT;
        this.relayLimits = new RelayLimits(
                true, usual.peersMax(), usual.routesPerPeer(), bytesPerSecond, bytesPerHour, usual.reservation());
        return this;
    }

    /** Limits what this peer sends and relays to all others together, to at least 32 KiB a second. By default there is no limit. */
    public MeshBuilder uploadLimit(long bytesPerSecond) {
        if (bytesPerSecond < 32 << 10) {
            throw new IllegalArgumentException(
                    "an upload limit must be at least 32768 bytes a second, but was " + bytesPerSecond);
        }
        this.uploadBytesPerSecond = bytesPerSecond;
        return this;
    }

    /** Adds an address at which every member reaches this peer, such as a forwarded port. It goes into announcements and invites. */
    public MeshBuilder advertise(InetSocketAddress address) {
        if (address.isUnresolved()
                || address.getPort() == 0
                || address.getAddress().isAnyLocalAddress()
                || address.getAddress().isMulticastAddress()) {
            throw new IllegalArgumentException(
                    "cannot advertise " + address + "; give the address and port that other members call");
        }
        advertised.add(address);
        return this;
    }

    /** Whether to accept TCP at the UDP port's number, for members whose UDP is blocked; true by default. */
    public MeshBuilder acceptTcp(boolean enabled) {
        this.tcp = enabled;
        return this;
    }

    /** How many calls each channel holds, the running one included; 1,024 by default, and never more than 16 MiB. */
    public MeshBuilder queueCapacity(int calls) {
        if (calls < 1) {
            throw new IllegalArgumentException("the queue capacity must be at least 1, but was " + calls);
        }
        this.queueCapacity = calls;
        return this;
    }

    /** Serves {@link Mesh#request} on a channel, whose name has 1 to 64 ASCII letters, digits or {@code . _ - /}. */
    public MeshBuilder onRequest(String channel, RequestHandler handler) {
        return add(channel, new Channels.Handler(true, Objects.requireNonNull(handler)));
    }

    /** Serves {@link Mesh#send} on a channel. */
    public MeshBuilder onMessage(String channel, MessageHandler handler) {
        Objects.requireNonNull(handler);
        return add(channel, new Channels.Handler(false, (from, payload) -> {
            handler.receive(from, payload);
            return new byte[0];
        }));
    }

    private MeshBuilder add(String channel, Channels.Handler handler) {
        ChannelFrame.checkName(channel);
        if (handlers.putIfAbsent(channel, handler) != null) {
            throw new IllegalArgumentException(
                    "channel \"" + channel + "\" already has a handler; choose another name");
        }
        return this;
    }

    /**
     * Opens the port and connects in the background.
     *
     * @throws IOException if the port or the folder cannot be used
     * @throws IllegalArgumentException if the invite is malformed, altered, expired or for another network than the folder's
     */
    public Mesh start() throws IOException {
        Membership membership =
                folder == null ? Membership.temporary(keys, invite) : Membership.stored(folder, keys, invite);
        try {
            Channels channels = new Channels(handlers, queueCapacity);
            ConnectedPeers peers = new ConnectedPeers();
            UdpSettings settings = new UdpSettings(
                    address,
                    membership.bootstrap(),
                    folder == null ? null : folder.resolve("peers"),
                    MeshSettings.DEFAULT.advertising(advertised).relaying(relay ? relayLimits : RelayLimits.OFF),
                    tcp);
            UdpMesh transport = UdpMesh.open(
                    membership.identity(),
                    membership.network(),
                    settings,
                    peers,
                    Map.of(ChannelFrame.TOPIC, channels::dispatch));
            transport.limitUpload(uploadBytesPerSecond);
            transport.tcpProblem().ifPresent(why -> peers.tcpUnavailable(transport.port(), why));
            return new Mesh(membership, channels, peers, transport, List.copyOf(advertised));
        } catch (IOException | RuntimeException e) {
            membership.close();
            throw e;
        }
    }
}
