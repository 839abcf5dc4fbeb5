package io.omerta.node.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.admin.AdministeredNode;
import io.omerta.node.admin.NodeAdmin;
import io.omerta.node.api.VmRequests;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.link.AddressText;
import io.omerta.node.market.RentedOutText;
import io.omerta.node.ops.HttpStatus;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.ops.StatusPage;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.wallet.Amount;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What a node serves on {@code admin.http}. */
public final class NodeHttp {
    /** The price factor is the balance divided by the grant. */
    private static final Set<String> MONEY_METRICS = Set.of("omerta_price_factor", "omerta_in_debt");

    private NodeHttp() {}

    public static HttpStatus open(InetSocketAddress where, PrometheusRegistry registry, AdministeredNode node) {
        NodeAdmin admin = new NodeAdmin(node);
        MarketStatus market = new MarketStatus(node);
        boolean showsPage = node.config().get(ConfigKey.STATUS_PAGE);
        boolean showsMoney = node.config().get(ConfigKey.MONEY_METRICS);
        try {
            return HttpStatus.open(where, registry, showsMoney ? Set.of() : MONEY_METRICS, node::troubles)
                    .withPage(showsPage ? () -> page(node, admin, market) : NodeHttp::closedPage);
        } catch (IOException e) {
            throw NodeRefusedException.of(
                    "cannot serve HTTP on " + AddressText.of(where) + ": " + e.getMessage()
                            + "; set admin.http to another address or to off",
                    e,
                    FileTrouble.isPassing(e));
        }
    }

    private static String closedPage() {
        return new StatusPage("Omerta")
                .paragraph(
                        "This node shows its page only to its owner. Open Omerta from the applications menu, or run \"omerta open\".")
                .html();
    }

    public static String page(AdministeredNode node, NodeAdmin admin, MarketStatus market) {
        JsonNode status = admin.status();
        List<String> attention = Stream.of("troubles", "warnings")
                .flatMap(field -> status.path(field).valueStream())
                .map(JsonNode::asText)
                .toList();
        StatusPage page = new StatusPage("Omerta node " + node.names().text(node.peerId()))
                .paragraph("Network " + status.path("network").asText() + ", UDP port " + node.port() + ", up for "
                        + duration(status.path("uptime_seconds").asLong()) + ".")
                .heading("Needs attention")
                .alerts(attention, "Nothing.");
        MoneySection.addTo(page, admin, status);
        page.heading("VMs on this computer")
                .paragraph("Offer: " + status.path("offer").asText() + ".")
                .table(
                        List.of("VM", "Consumer", "State", "CPUs", "Memory", "Credits an hour", "Age"),
                        hosted(node),
                        "No VM runs here.")
                .table(List.of("Notices and queue"), noticesAndQueue(node), "")
                .heading("VMs that this node rents")
                .table(
                        List.of("VM", "Provider", "State", "Image", "Credits an hour", "Until", "Problem"),
                        rented(node),
                        "None.");
        market.addTo(page);
        return JobSection.addTo(page, node.folder().machineSocket(), node.names())
                .heading("Peers")
                .table(
                        List.of("Diagnosis"),
                        status.path("connection")
                                .valueStream()
                                .map(line -> List.of(line.asText()))
                                .toList(),
                        "")
                .table(
                        List.of("Name", "Id", "Connection", "Round trip"),
                        admin.peers()
                                .path("peers")
                                .valueStream()
                                .map(NodeHttp::peer)
                                .toList(),
                        "None. \"omerta node invite\" creates an invite.")
                .html();
    }

    private static List<List<String>> hosted(AdministeredNode node) {
        return node.hosted().stream()
                .map(vm -> List.of(
                        vm.id(),
                        node.names().text(vm.consumer()),
                        vm.state(),
                        "" + vm.size().cpus(),
                        (vm.size().memoryBytes() >> 20) + " MiB",
                        Amount.text(vm.microsPerHour()),
                        duration(vm.seconds())))
                .toList();
    }

    private static List<List<String>> noticesAndQueue(AdministeredNode node) {
        try {
            JsonNode answer = DeskClient.ask(node.folder().machineSocket(), new VmRequests.RentedOut());
            return RentedOutText.lines(answer, node.names()::text).stream()
                    .map(List::of)
                    .toList();
        } catch (IOException | RentException starting) {
            return List.of();
        }
    }

    private static List<List<String>> rented(AdministeredNode node) {
        try {
            return DeskClient.rented(node.folder().machineSocket())
                    .valueStream()
                    .filter(vm -> !vm.path("state").asText().equals("over"))
                    .map(vm -> List.of(
                            vm.path("id").asText(),
                            node.names().text(vm.path("provider").asText()),
                            vm.path("state").asText(),
                            vm.path("image").asText(),
                            vm.path("credits_per_hour").asText(),
                            vm.path("until").asText(),
                            vm.at("/notice/text")
                                    .asText(vm.path("renewal_problem")
                                            .asText(vm.path("problem").asText()))))
                    .toList();
        } catch (IOException starting) {
            return List.of();
        }
    }

    private static List<String> peer(JsonNode peer) {
        boolean connected = peer.path("connected").asBoolean();
        return List.of(
                peer.path("name").asText(),
                peer.path("short_id").asText(),
                !connected ? "offline" : peer.path("relay").asText().isEmpty() ? "direct" : "relayed",
                connected ? peer.path("round_trip_ms").asText() + " ms" : "");
    }

    private static String duration(long seconds) {
        return seconds < 60
                ? seconds + " s"
                : (seconds < 3_600 ? "" : seconds / 3_600 + " h ") + seconds / 60 % 60 + " min";
    }
}
