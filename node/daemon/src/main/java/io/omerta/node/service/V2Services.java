package io.omerta.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Binding;
import io.omerta.node.api.Commands;
import io.omerta.node.api.Request;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.supply.Steward;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What only protocol v2 needs: asking before signing, the check of its books, and the reserve with its portions and audits. */
final class V2Services implements LedgerServices {
    private static final Duration TALLY_PERIOD = Duration.ofMinutes(1);

    private final RunningNode.Start start;
    private volatile @Nullable Community community;
    private volatile @Nullable V2Migration migration;
    private volatile @Nullable V2BaseWatch base;

    V2Services(RunningNode.Start start) {
        this.start = start;
    }

    Community community() {
        return Objects.requireNonNull(community);
    }

    @Override
    public NodeConfig withDefaults(NodeConfig config) {
        return config;
    }

    @Override
    public LivePeer start(Launch launch) throws IOException {
        boolean isCopy = start.folder().origin().isCopy();
        if (isCopy) {
            Steward.requireConfirmation(start.folder().supply());
        }
        CompletableFuture<NeighbourClocks> clocks = launch.clocks();
        return launch.beginning()
                .start(
                        launch.self(),
                        launch.ports(),
                        launch.book(),
                        launch.clock(),
                        () -> clocks.isDone()
                                && (isCopy
                                        ? clocks.join().confirmExactly()
                                        : clocks.join().confirm()),
                        launch.begun(),
                        launch.refused());
    }

    @Override
    public boolean asksFirst() {
        return start.config().get(ConfigKey.LISTENING_MILLIS) > 0;
    }

    @Override
    public boolean bearsEarlierTime() {
        return false;
    }

    @Override
    public void prepare(RunningNode node) {
        new NodeMembers(node).follow();
    }

    @Override
    public void serve(RunningNode node, UdpMesh mesh, Consumer<AutoCloseable> opened) throws IOException {
        opened.accept(node.invariants().watch(node.peer(), LedgerWatch.PERIOD));
        community = new Community(node.peer(), mesh, node.neighbourTerms(), start.folder(), start.log());
        opened.accept(community());
        ReserveStatus.measure(node);
        migration = new V2Migration(node);
        base = new V2BaseWatch(node, mesh, start.log());
        opened.accept(new Recurring("base", V2BaseWatch.PERIOD, V2BaseWatch.PERIOD, base::step));
        if (new NodeMoney(node).hasMoney()) {
            opened.accept(new Recurring("tally", TALLY_PERIOD, TALLY_PERIOD, () -> tally(node)));
        }
    }

    private static void tally(RunningNode node) {
        try {
            var unused = new NodeMoney(node).tally();
        } catch (NodeRefusedException busy) {
            // The ledger keeps a deal for over a day, so a later step finds it.
        }
    }

    @Override
    public boolean mayCheckpoint(RunningNode node, Peer peer) {
        return node.invariants().check(peer);
    }

    @Override
    public Admissions admissions(RunningNode node) {
        return new V2Admissions(node);
    }

    @Override
    public JsonNode answer(RunningNode node, Request request) {
        return answer(node, Commands.name(request), Binding.write(request))
                .orElseThrow(() ->
                        new NodeRefusedException("this node knows no command \"" + Commands.name(request) + "\""));
    }

    private Optional<JsonNode> answer(RunningNode node, String command, JsonNode request) {
        if (changesWhatABaseFixes(command, request)) {
            V2BaseWatch.requireNoBase(node);
        }
        return Optional.ofNullable(
                switch (command) {
                    case "wallet" -> request.path("spend_disputed").asBoolean()
                            ? new NodeMoney(node)
                                    .releaseDisputed(request.path("for_people").asBoolean())
                            : new NodeMoney(node)
                                    .wallet(request.path("for_people").asBoolean());
                    case "earnings" -> Earnings.of(node);
                    case "carry" -> FirstBalances.list(
                            node,
                            request.path("hours").asLong(),
                            request.path("without_absent").asBoolean(),
                            request.path("without_open").asBoolean());
                    case "grace" -> GraceSwitch.announce(
                            node,
                            request.path("days").asInt(),
                            request.path("hours").asLong());
                    case "supply" -> new NodeSupply(node).supply(request);
                    case "audit" -> new AuditReport(node).of(peer(node, request));
                    case "pay" -> new NodeMoney(node)
                            .pay(
                                    peer(node, request),
                                    request.path("amount").asText(),
                                    request.path("from_reserve").asBoolean(),
                                    request.path("covers_split").asBoolean());
                    case "payment" -> new NodeMoney(node)
                            .payment(request.path("session").asText());
                    case "migrate" -> Objects.requireNonNull(migration).answer(request);
                    case "restore" -> new NodeRestore(node).answer(request);
                    default -> null;
                });
    }

    private static boolean changesWhatABaseFixes(String command, JsonNode request) {
        return switch (command) {
            case "carry", "grace" -> true;
            case "supply" -> Stream.of("reserve", "target", "portion", "grant", "received")
                    .anyMatch(request::has);
            case "pay" -> request.path("from_reserve").asBoolean();
            default -> false;
        };
    }

    private static PeerId peer(RunningNode node, JsonNode request) {
        return new PeerLookup(node).find(request.path("peer").asText());
    }

    @Override
    public void describe(RunningNode node, ObjectNode status) {
        if (node.peer().isMetered()) {
            NodeGrants grants = new NodeGrants(node);
            ReserveStatus audit = new ReserveStatus(node);
            grants.summary().ifPresent(text -> status.put("grant", text));
            audit.lines()
                    .forEach(line -> status.withArrayProperty("reserve_audit").add(line));
            Stream.concat(audit.warnings().stream(), grants.warnings().stream())
                    .forEach(status.withArrayProperty("warnings")::add);
        }
    }

    @Override
    public List<String> warnings(RunningNode node) {
        return Stream.of(Objects.requireNonNull(base).warning(), new NodeSupply(node).warning())
                .flatMap(Optional::stream)
                .toList();
    }
}
