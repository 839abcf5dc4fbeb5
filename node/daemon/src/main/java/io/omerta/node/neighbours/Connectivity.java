package io.omerta.node.neighbours;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.config.ConfigFile;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.egress.PublicAddresses;
import io.omerta.node.egress.PublicAddresses.Origin;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.folder.PeerNames;
import io.omerta.node.host.Recurring;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.link.AddressText;
import io.omerta.node.mesh.Addresses;
import io.omerta.node.mesh.MeshStatus;
import io.omerta.node.mesh.Obstacle;
import io.omerta.node.ops.EventLog;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.portmap.PortMapper;
import io.omerta.node.portmap.PortMapping;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.wire.PeerId;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How a running node can be reached: its port mapping, the addresses in its invites, and why members are not connected. */
public final class Connectivity implements AutoCloseable {
    private static final Duration LOG_PERIOD = Duration.ofSeconds(10);
    private static final Duration ROUTER_PATIENCE = Duration.ofSeconds(15);
    private static final int MEMBERS_NAMED_MAX = 5;
    private static final int CONNECT_POLLS = 40;
    private static final long POLL_MILLIS = 250;

    /** Until then UDP, TCP and relays have not all had their turn. */
    private static final long SILENCE_NANOS = 8_000_000_000L;

    private final UdpMesh mesh;
    private final PeerId self;
    private final NodeFolder folder;
    private final PeerNames names;
    private final EventLog log;
    private final boolean acceptsTcp;
    private final Optional<String> tcpProblem;
    private final List<InetSocketAddress> advertised;
    private final PublicAddresses own;
    private final Recurring logging;
    private volatile @Nullable PortMapper mapper;
    private volatile List<BootstrapPeer> invitedAt = List.of();
    private Set<String> logged = Set.of();

    /** @param own is told each address that the node learns for itself */
    public Connectivity(
            UdpMesh mesh,
            PublicAddresses own,
            PeerId self,
            NodeFolder folder,
            NodeConfig config,
            PeerNames names,
            EventLog log) {
        this.mesh = mesh;
        this.self = self;
        this.folder = folder;
        this.names = names;
        this.log = log;
        boolean wantsTcp = config.get(ConfigKey.LISTEN_TCP);
        this.tcpProblem = wantsTcp && NodeSettings.httpHasMeshPort(config)
                ? Optional.of("admin.http uses it")
                : mesh.tcpProblem();
        this.acceptsTcp = wantsTcp && tcpProblem.isEmpty();
        this.advertised = config.get(ConfigKey.ADVERTISE);
        this.own = own;
        advertised.forEach(address -> own.add(Origin.ADVERTISED, address.getAddress()));
        mesh.onSeenAt(own::seenFrom);
        this.logging = new Recurring("connectivity", LOG_PERIOD, LOG_PERIOD, this::logObstacles);
        busyTcpPort().ifPresent(finding -> log.warn(finding.text()));
        apply(config);
    }

    /** Also calls these members, until the next reload. */
    public synchronized void introduce(List<BootstrapPeer> members) {
        mesh.ask(Stream.concat(
                        NodeSettings.bootstrap(NodeConfig.read(folder.config()), folder).stream(), members.stream())
                .distinct()
                .toList());
    }

    /** Takes the reloadable keys. */
    public synchronized void apply(NodeConfig config) {
        mesh.limitUpload(config.get(ConfigKey.UPLOAD_LIMIT));
        mapPort(config.get(ConfigKey.MAP_PORT));
    }

    private synchronized void mapPort(boolean wanted) {
        PortMapper running = mapper;
        if (wanted && running == null) {
            mapper = PortMapper.start(mesh.port(), acceptsTcp, self.toHex(), this::mappingChanged);
        } else if (!wanted && running != null) {
            mapper = null;
            running.close();
            mesh.setMappedAddresses(List.of());
        }
    }

    private void mappingChanged(PortMapping mapping) {
        mapping.publicAddress().ifPresent(address -> own.add(Origin.MAPPED, address.getAddress()));
        mesh.setMappedAddresses(mapping.publicAddress().stream().toList());
        log.log(mapping.remedy().isEmpty() ? ConfigKey.LogLevel.INFO : ConfigKey.LogLevel.WARN, mapping.describe());
    }

    private Optional<PortMapping> mapping(Duration patience) {
        return Optional.ofNullable(mapper).map(running -> running.await(patience));
    }

    /**
     * The addresses for an invite.
     *
     * @param notes gets what the inviter should know about them
     */
    public List<BootstrapPeer> inviteAddresses(NodeRequests.NewInvite request, ObjectNode notes) {
        String address = request.address();
        List<BootstrapPeer> given = address.isEmpty() ? List.of() : List.of(parse(address, mesh.port()));
        given.forEach(peer -> resolve(peer).forEach(each -> own.add(Origin.INVITE, each.getAddress())));
        if (request.openPort()) {
            synchronized (this) {
                ConfigFile.enable(folder.config(), ConfigKey.MAP_PORT);
                mapPort(true);
            }
        }
        Optional<PortMapping> mapping = mapping(ROUTER_PATIENCE);
        List<BootstrapPeer> all = mesh.inviteAddresses(
                given,
                Stream.concat(
                                mapping.flatMap(PortMapping::publicAddress).stream(),
                                mesh.status().join().announced().stream())
                        .toList());
        if (all.isEmpty()) {
            throw new NodeRefusedException(
                    "this computer has no network address; connect it, or give one: \"omerta node invite HOST:PORT\"");
        }
        invitedAt = all;
        notes.put("addresses", all.stream().map(BootstrapPeer::address).collect(Collectors.joining(", ")));
        mapping.ifPresent(state -> notes.put("router", state.describe()));
        if (given.isEmpty()
                && all.stream().flatMap(peer -> peer.literal().stream()).noneMatch(Connectivity::isPublicIpv4)) {
            notes.put(
                    "warning",
                    "the invite has no public IPv4 address, so it may work only in this LAN; "
                            + (mapping.isEmpty() ? "run \"omerta node invite --open-port\", or " : "")
                            + "give this home's address: \"omerta node invite HOST:PORT\"");
        }
        return all;
    }

    private static boolean isPublicIpv4(InetSocketAddress address) {
        return address.getAddress() instanceof Inet4Address && Addresses.isGlobal(address);
    }

    private static BootstrapPeer parse(String address, int defaultPort) {
        try {
            BootstrapPeer peer = BootstrapPeer.parse(address, defaultPort);
            if (!peer.host().matches("[\\p{L}\\p{N}._:%-]+")) {
                throw new IllegalArgumentException("no host has such a name");
            }
            if (peer.literal()
                    .map(InetSocketAddress::getAddress)
                    .filter(ip -> ip.isAnyLocalAddress() || ip.isMulticastAddress())
                    .isPresent()) {
                throw new NodeRefusedException(
                        peer.host() + " is not the address of one computer; give the one that others call");
            }
            return peer;
        } catch (IllegalArgumentException e) {
            throw new NodeRefusedException(
                    "no node can be reached at \"" + address + "\": an address is written HOST:PORT or HOST", e);
        }
    }

    /** Calls a member at an address, now and after each start, and waits a few seconds for its answer. */
    public ObjectNode connect(String address) {
        BootstrapPeer peer = parse(address, Integer.parseInt(ConfigKey.LISTEN_PORT.initial()));
        List<InetSocketAddress> targets = resolve(peer);
        if (invitedAt.contains(new BootstrapPeer(self.toHex(), peer.host(), peer.port()))
                || targets.stream().anyMatch(this::isOwn)) {
            throw new NodeRefusedException(peer.address() + " is this node's own address; give the other member's");
        }
        synchronized (this) {
            ConfigFile.addBootstrap(folder.config(), peer);
            mesh.ask(NodeSettings.bootstrap(NodeConfig.read(folder.config()), folder));
        }
        ObjectNode answer = JsonNodeFactory.instance
                .objectNode()
                .put("calling", peer.address())
                .put("saved", "under bootstrap in " + folder.config());
        if (targets.isEmpty()) {
            answer.put("warning", "cannot resolve " + peer.host());
        }
        try {
            for (int poll = 0; poll < CONNECT_POLLS && !targets.isEmpty(); poll++) {
                Thread.sleep(POLL_MILLIS);
                if (targets.stream()
                        .anyMatch(target -> mesh.isConnectedTo(target).join())) {
                    return answer.put("connected", true);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        answer.put(
                "next",
                "the node keeps calling; if the address is wrong, delete it from that file and run \"omerta node reload\"");
        lines().forEach(answer.put("connected", false).putArray("connection")::add);
        return answer;
    }

    private static List<InetSocketAddress> resolve(BootstrapPeer peer) {
        try {
            return Stream.of(InetAddress.getAllByName(peer.host()))
                    .map(ip -> new InetSocketAddress(ip, peer.port()))
                    .toList();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    private boolean isOwn(InetSocketAddress address) {
        return mesh.listensAt(address)
                || advertised.contains(address)
                || mapping(Duration.ZERO).flatMap(PortMapping::publicAddress).equals(Optional.of(address));
    }

    /** All findings, once the router has had time to answer. */
    public ObjectNode report() {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        ArrayNode list = answer.putArray("findings");
        findings(mapping(ROUTER_PATIENCE))
                .forEach(finding -> list.addObject()
                        .put("what", finding.what())
                        .put("detail", finding.detail())
                        .put("remedy", finding.remedy()));
        logObstacles(); // what the owner is told may be over before the next period
        return answer;
    }

    /** The findings as lines of the status. */
    public List<String> lines() {
        return findings(mapping(Duration.ZERO)).stream()
                .map(ConnectionFinding::text)
                .toList();
    }

    private List<ConnectionFinding> findings(Optional<PortMapping> mapping) {
        MeshStatus status = mesh.status().join();
        List<Obstacle> obstacles = mesh.obstacles().join();
        List<ConnectionFinding> findings = new ArrayList<>();
        findings.add(
                summary(status, !obstacles.isEmpty() || !mesh.unknownHosts().isEmpty(), mapping));
        mapping.ifPresent(state -> findings.add(router(state, status)));
        busyTcpPort().ifPresent(findings::add);
        mesh.unknownHosts()
                .forEach(host -> findings.add(new ConnectionFinding(
                        "host name",
                        "cannot resolve " + host,
                        "check the name and this computer's DNS; the node keeps trying")));
        List<Obstacle> lasting = lasting(obstacles);
        lasting.stream().limit(MEMBERS_NAMED_MAX).map(this::explain).forEach(findings::add);
        if (lasting.size() > MEMBERS_NAMED_MAX) {
            findings.add(new ConnectionFinding(
                    "member",
                    (lasting.size() - MEMBERS_NAMED_MAX) + " more are not connected",
                    "\"omerta node peers\" lists them"));
        }
        return findings;
    }

    private ConnectionFinding summary(MeshStatus status, boolean isCalling, Optional<PortMapping> mapping) {
        List<MeshStatus.Peer> connected =
                status.peers().stream().filter(MeshStatus.Peer::connected).toList();
        if (!connected.isEmpty()) {
            long tcp = connected.stream().filter(MeshStatus.Peer::tcp).count();
            long relayed = connected.stream()
                    .filter(peer -> !peer.tcp() && peer.path() == null)
                    .count();
            return new ConnectionFinding(
                    "peers",
                    (connected.size() - tcp - relayed) + " over UDP, " + tcp + " over TCP, " + relayed + " relayed",
                    "");
        }
        if (isCalling) {
            return new ConnectionFinding("peers", "none is connected", "the node keeps trying");
        }
        boolean isMapped = mapping.flatMap(PortMapping::publicAddress).isPresent();
        return new ConnectionFinding(
                "peers",
                "no member has reached this node",
                "if one is trying, allow port " + mesh.port() + " (UDP and TCP) in this computer's firewall"
                        + (isMapped ? "" : " and, behind a NAT router, run \"omerta node invite --open-port\"")
                        + "; or run \"omerta node connect ADDRESS\" with its public address");
    }

    private ConnectionFinding router(PortMapping mapping, MeshStatus status) {
        return mapping.publicAddress()
                .flatMap(claimed -> status.announced().stream()
                        .filter(seen -> isPublicIpv4(seen)
                                && !advertised.contains(seen)
                                && !seen.getAddress().equals(claimed.getAddress()))
                        .findFirst())
                .map(seen -> new ConnectionFinding(
                        "router",
                        mapping.detail() + ", but members last saw this node at " + AddressText.of(seen),
                        "if that lasts, a second NAT or a VPN is in the way; let another member open a port"))
                .orElseGet(() -> new ConnectionFinding("router", mapping.detail(), mapping.remedy()));
    }

    private Optional<ConnectionFinding> busyTcpPort() {
        return tcpProblem.map(why -> new ConnectionFinding(
                "TCP port",
                "cannot listen on TCP port " + mesh.port() + ": " + why
                        + ". UDP works, but members without it cannot call this node",
                "free the port or change listen.port, and restart; or set listen.tcp: false"));
    }

    /** Members that have stopped come last. */
    private static List<Obstacle> lasting(List<Obstacle> obstacles) {
        return obstacles.stream()
                .filter(obstacle -> obstacle.tried().isEmpty()
                        || obstacle.tried().stream().anyMatch(each -> each.silentNanos() >= SILENCE_NANOS))
                .sorted(Comparator.comparing(obstacle -> obstacle.cause() == Obstacle.Cause.STOPPED))
                .toList();
    }

    private ConnectionFinding explain(Obstacle obstacle) {
        PeerId peer = obstacle.peer();
        return ConnectionFinding.of(obstacle, peer == null ? "a member" : names.text(peer));
    }

    /** Logs each obstacle once. Members go offline every day, so it is a warning only if the node is alone. */
    private synchronized void logObstacles() {
        boolean isAlone = mesh.status().join().peers().stream().noneMatch(MeshStatus.Peer::connected);
        Set<String> present = new HashSet<>();
        for (Obstacle obstacle : lasting(mesh.obstacles().join())) {
            String key = obstacle.peer() + " " + obstacle.cause();
            if ((isAlone || obstacle.cause() != Obstacle.Cause.STOPPED)
                    && present.size() < MEMBERS_NAMED_MAX
                    && present.add(key)
                    && !logged.contains(key)) {
                log.log(
                        isAlone ? ConfigKey.LogLevel.WARN : ConfigKey.LogLevel.INFO,
                        explain(obstacle).text());
            }
        }
        logged = present;
    }

    @Override
    public void close() {
        logging.close();
        mapPort(false);
    }
}
