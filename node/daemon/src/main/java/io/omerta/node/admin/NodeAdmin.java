package io.omerta.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.account.V3Payments;
import io.omerta.node.account.V3Wallet;
import io.omerta.node.api.Binding;
import io.omerta.node.api.Client;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.api.Request;
import io.omerta.node.api.Routes;
import io.omerta.node.folder.GrantFile;
import io.omerta.node.folder.InviteDetails;
import io.omerta.node.folder.StewardFile;
import io.omerta.node.folder.TermsFile;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.link.AddressText;
import io.omerta.node.market.NodeMarket;
import io.omerta.node.membership.NodeMembers;
import io.omerta.node.membership.NodeRekey;
import io.omerta.node.membership.PeerLookup;
import io.omerta.node.membership.StewardCommands;
import io.omerta.node.membership.V3Status;
import io.omerta.node.mesh.MeshStatus;
import io.omerta.node.mesh.NatStatus;
import io.omerta.node.migration.MigrationStatus;
import io.omerta.node.neighbours.NeighbourTerms;
import io.omerta.node.ops.NodeBuild;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.relay.RelayStatus;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the owner of a running node can ask of it. */
public final class NodeAdmin {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int BLOCKS_MAX = 100;

    public static final Supplier<JsonNode> NO_PAGE = () -> {
        throw new NodeRefusedException("the program that runs this node serves no page; use \"omerta node start\"");
    };

    private final AdministeredNode node;

    private final Map<Class<? extends Request>, Function<Request, JsonNode>> answers = new HashMap<>();
    private final long sinceNanos = System.nanoTime();

    public NodeAdmin(AdministeredNode node) {
        this(node, NO_PAGE);
    }

    public NodeAdmin(AdministeredNode node, Supplier<JsonNode> page) {
        this.node = node;

        on(NodeRequests.Status.class, request -> status());
        on(NodeRequests.Peers.class, request -> peers(node.peerVersions()));
        on(NodeRequests.Connect.class, request -> node.connectivity().connect(request.address()));
        on(NodeRequests.Connection.class, request -> node.connectivity().report());
        on(NodeRequests.Nat.class, request -> nat());
        on(NodeRequests.Relay.class, request -> relay());
        on(NodeRequests.Ping.class, request -> ping(request.peer()));
        on(NodeRequests.Tx.class, request -> sessions(request.session()));
        on(NodeRequests.Blocks.class, request -> chain(request.blocks()));
        on(NodeRequests.Trust.class, request -> trust(request.peer()));
        on(NodeRequests.Admit.class, this::admit);
        on(NodeRequests.Expel.class, this::expel);
        on(NodeRequests.Handover.class, request -> handOver(request.peer()));
        on(NodeRequests.MemberList.class, request -> new NodeMembers(node).table());
        on(NodeRequests.NewInvite.class, this::invite);
        on(
                NodeRequests.Name.class,
                request -> JSON.createObjectNode().put("peer", new PeerLookup(node).rename(request.peer())));
        on(NodeRequests.Rekey.class, this::rekey);
        on(NodeRequests.Drain.class, request -> drain(request.on()));
        on(
                NodeRequests.Page.class,
                request -> node.isStopping() ? JSON.createObjectNode().put("stopping", true) : page.get());
        on(NodeRequests.Owner.class, request -> new OwnerCommands(node).facts());
        on(NodeRequests.LendingForm.class, request -> new Lending(node).read());
        on(NodeRequests.Lend.class, request -> new OwnerCommands(node).lend(Binding.write(request)));
        on(NodeRequests.Reload.class, request -> reload());

        V3Commands.requests().forEach(type -> on(type, this::askLedger));
    }

    private <R extends Request> void on(Class<R> type, Function<R, JsonNode> answer) {
        answers.put(type, request -> answer.apply(type.cast(request)));
    }

    public Routes routes() {
        Routes routes = new Routes().urgent(NodeRequests.Stop.class, (request, client) -> stop(client));
        answers.keySet().forEach(type -> routes.prompt(type, this::answer));
        return routes;
    }

    public JsonNode answer(Request request) {
        return Objects.requireNonNull(answers.get(request.getClass())).apply(request);
    }

    private JsonNode askLedger(Request request) {
        if (request instanceof LedgerRequests.Pay) {
            node.access().requireIn();
        }
        return V3Commands.answer(node, request);
    }

    /** Answers first, since the node's end closes the connection. */
    private @Nullable JsonNode stop(Client client) throws IOException {
        ObjectNode answer = JSON.createObjectNode().put("stopped", true);
        int machines = node.machines();
        try {
            client.done(machines == 0 ? answer : answer.put("machines_ended", machines));
        } finally {
            node.stop();
        }
        client.hangUp();
        return null;
    }

    public ObjectNode status() {
        Chain chain = node.look(peer -> peer.chain());
        MeshStatus mesh = node.meshStatus();
        List<String> troubles = node.troubles();
        ObjectNode answer = JSON.createObjectNode();
        answer.put("ready", troubles.isEmpty());
        troubles.forEach(answer.putArray("troubles")::add);
        Stream.concat(NodeWarnings.of(node).stream(), node.providing().warning().stream())
                .forEach(answer.putArray("warnings")::add);
        answer.put("peer", node.peerId().toHex());
        answer.put("short_id", ShortPeerId.of(node.peerId()).hex());
        answer.put("offer", node.providing().summary());
        answer.put("network", node.folder().network().networkId());
        answer.put("grace_period", node.peer().terms().grace().text());
        new NodeMembers(node).describe(answer);
        node.policy().describe(answer);
        NodeMarket market = node.providing().market();
        market.scale().ifPresent(any -> answer.put("pricing", market.explanation()));
        new V3Status(node).describe(answer);
        answer.put("port", node.port());
        answer.put(
                "uptime_seconds",
                Duration.ofNanos(System.nanoTime() - sinceNanos).toSeconds());
        answer.put(
                "peers_connected",
                mesh.peers().stream().filter(MeshStatus.Peer::connected).count());
        ArrayNode connection = answer.putArray("connection");
        if (node.access().out().isEmpty()) {
            node.connectivity().lines().forEach(connection::add);
        }
        Stream.concat(V3Status.lines(node).stream(), MigrationStatus.lines(node).stream())
                .forEach(line -> line.addTo(answer));
        answer.put("chain_height", chain.height());
        answer.put("sessions_open", node.peer().book().open());
        answer.put("version", NodeBuild.VERSION);
        return answer;
    }

    /** Without versions, so that it waits for no peer. */
    public ObjectNode peers() {
        return peers(Map.of());
    }

    private ObjectNode peers(Map<PeerId, String> versions) {
        ObjectNode answer = JSON.createObjectNode();
        ArrayNode peers = answer.putArray("peers");
        NeighbourTerms terms = node.neighbourTerms();
        List<PeerId> older = terms.older();
        for (MeshStatus.Peer peer : node.meshStatus().peers()) {
            peers.addObject()
                    .put("short_id", ShortPeerId.of(peer.peer()).hex())
                    .put("name", node.names().of(peer.peer()))
                    .put("peer", peer.peer().toHex())
                    .put("connected", peer.connected())
                    .put("address", text(peer.path()))
                    .put("transport", peer.tcp() ? "TCP" : peer.path() == null ? "" : "UDP")
                    .put("relay", relayOf(peer))
                    .put("round_trip_ms", Math.round(peer.roundTripNanos() / 1e4) / 100.0)
                    .put("silent_s", peer.silentNanos() / 1_000_000_000)
                    .put("queued_bytes", peer.queuedBytes())
                    .put(
                            "terms",
                            older.contains(peer.peer())
                                    ? "must upgrade"
                                    : terms.difference(peer.peer())
                                            .map(found -> "differ")
                                            .orElse(""))
                    .put("version", versions.getOrDefault(peer.peer(), ""));
        }
        return answer;
    }

    private static String relayOf(MeshStatus.Peer peer) {
        if (peer.relay() != null) {
            return ShortPeerId.of(peer.relay()).hex();
        }
        return peer.usedUpRelay() == null ? "" : "used up: " + ShortPeerId.of(peer.usedUpRelay());
    }

    private static String text(@Nullable InetSocketAddress address) {
        return address == null ? "" : AddressText.of(address);
    }

    /** What stands between this node and others, and who relays for it. */
    private ObjectNode nat() {
        MeshStatus mesh = node.meshStatus();
        ObjectNode answer = JSON.createObjectNode();
        ArrayNode relays = answer.putArray("relay");
        mesh.relays().forEach(relay -> relays.add(ShortPeerId.of(relay).hex()));
        ArrayNode families = answer.putArray("families");
        nat(families.addObject().put("family", "IPv4"), mesh.ipv4());
        nat(families.addObject().put("family", "IPv6"), mesh.ipv6());
        return answer;
    }

    private static void nat(ObjectNode family, NatStatus nat) {
        family.put("router", nat.type().name().toLowerCase(Locale.ROOT).replace('_', ' '))
                .put("seen_at", text(nat.address()))
                .put("networks_asked", nat.observers());
    }

    /** What this node carries for others. */
    private ObjectNode relay() {
        RelayStatus relay = node.meshStatus().relay();
        ObjectNode answer = JSON.createObjectNode()
                .put("enabled", relay.limits().enabled())
                .put("routes", relay.routes())
                .put("carried_bytes", relay.bytes())
                .put("dropped_datagrams", relay.dropped());
        ArrayNode clients = answer.putArray("clients");
        relay.clients()
                .forEach(client -> clients.addObject()
                        .put("short_id", ShortPeerId.of(client.peer()).hex())
                        .put("routes", client.routes())
                        .put("bytes_left", client.bytesLeft())
                        .put("seconds_left", client.nanosLeft() / 1_000_000_000));
        return answer;
    }

    private PeerId peer(String text) {
        return new PeerLookup(node).find(text);
    }

    private ObjectNode ping(String text) {
        PeerId peer = peer(text);
        return JSON.createObjectNode()
                .put("peer", peer.toHex())
                .put("round_trip_ms", Math.round(node.pingNanos(peer) / 1e4) / 100.0);
    }

    private ObjectNode trust(String text) {
        int equals = text.indexOf('=');
        if (equals < 0) {
            throw new NodeRefusedException("trust is set by PEER=AMOUNT, and taken away by PEER=0");
        }
        PeerId peer = peer(text.substring(0, equals));
        ObjectNode answer = new V3Wallet(node).trust(peer, text.substring(equals + 1));
        return node.access().get().list().expelled().contains(peer)
                ? answer.put("note", "this peer was expelled; the limit counts once the steward admits it again")
                : answer;
    }

    private ObjectNode admit(NodeRequests.Admit request) {
        Set<PeerId> peers = new LinkedHashSet<>();
        PeerLookup lookup = new PeerLookup(node);
        peers.add(lookup.findNewcomer(request.peer()));
        request.morePeers().forEach(text -> peers.add(lookup.findNewcomer(text)));
        synchronized (this) {
            return node.admissions().admit(List.copyOf(peers), request.undo(), !request.noGrant());
        }
    }

    private synchronized ObjectNode expel(NodeRequests.Expel request) {
        return new StewardCommands(node).expel(request.peers(), request.dropUnlisted());
    }

    private synchronized ObjectNode handOver(String successor) {
        return new StewardCommands(node).handOver(successor);
    }

    private synchronized ObjectNode rekey(NodeRequests.Rekey request) {
        return new NodeRekey(node).rekey(request.key(), request.force());
    }

    private ObjectNode sessions(String session) {
        ObjectNode answer = JSON.createObjectNode();
        ArrayNode sessions = answer.putArray("sessions");
        node.peer().book().machines().forEach((key, machine) -> {
            if (key.session().toHex().startsWith(session) && !machine.state().initial()) {
                sessions.addObject()
                        .put("session", key.session().toHex())
                        .put("transaction", key.transaction())
                        .put("role", key.role())
                        .put("state", machine.state().name())
                        .put("ended", machine.state().terminal());
            }
        });
        new V3Payments(node).addSession(session, sessions);
        return answer;
    }

    private ObjectNode chain(int count) {
        if (count < 0) {
            throw new NodeRefusedException("a number of blocks is from 1 to " + BLOCKS_MAX + ", not " + count);
        }
        Chain chain = node.look(peer -> peer.chain());
        ObjectNode answer = JSON.createObjectNode();
        answer.put("height", chain.height())
                .put("head", chain.checkpoint().hash().toHex());
        ArrayNode blocks = answer.putArray("blocks");
        long from = Math.max(chain.firstHeight(), chain.height() + 1 - Math.min(count, BLOCKS_MAX));
        for (long height = from; height <= chain.height(); height++) {
            Block block = chain.blockAt(height);
            if (block != null) {
                blocks.addObject()
                        .put("height", height)
                        .put("time", Instant.ofEpochMilli(block.timeMillis()).toString())
                        .put("type", block.type());
            }
        }
        return answer;
    }

    private ObjectNode invite(NodeRequests.NewInvite request) {
        if (request.hours() > NodeRequests.NewInvite.HOURS_MAX) {
            throw new NodeRefusedException("\"hours\" is " + request.hours() + ", but an invite is valid for at most "
                    + NodeRequests.NewInvite.HOURS_MAX + ", which is a hundred years");
        }
        Duration validity = Duration.ofHours(request.hours());
        if (node.access().get().lacksPresentKey()) {
            throw new NodeRefusedException(
                    node.access()
                            .out()
                            .orElse(
                                    "the steward has changed the network key, and this node does not have it yet; try again when another member is online"));
        }
        long listed = node.look(Peer::members).grantMicros();
        InviteDetails details = new InviteDetails(listed > 0 ? listed : new GrantFile(node.folder()).micros());
        ObjectNode notes = JSON.createObjectNode();
        List<BootstrapPeer> bootstrap = node.connectivity().inviteAddresses(request, notes);
        NetworkTerms terms = node.folder().networkTerms();
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Invite invite = Invite.create(
                node.folder().network(),
                "omerta",
                bootstrap,
                now,
                now.plus(validity),
                node.identity().signer(),
                ByteString.of(TermsFile.encode(terms)));
        ObjectNode answer = JSON.createObjectNode()
                .put(
                        "invite",
                        InviteLink.of(new StewardFile(node.folder())
                                .addTo(
                                        details.addTo(invite, node.identity().signer()),
                                        node.identity().signer())))
                .put("expires", now.plus(validity).toString());
        return answer.setAll(notes);
    }

    private ObjectNode reload() {
        ObjectNode answer = JSON.createObjectNode();
        ArrayNode left = answer.putArray("keys_needing_a_restart");
        node.reload().forEach(left::add);
        return answer;
    }

    private ObjectNode drain(@Nullable Boolean on) {
        if (on != null) {
            node.providing().drain(on);
        }
        return JSON.createObjectNode()
                .put("draining", node.providing().isDraining())
                .put("rentals", Math.max(node.machines(), node.hosted().size()));
    }
}
