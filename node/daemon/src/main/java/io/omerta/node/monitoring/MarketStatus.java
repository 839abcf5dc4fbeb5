package io.omerta.node.monitoring;

import io.omerta.node.admin.AdministeredNode;
import io.omerta.node.api.VmRequests;
import io.omerta.node.market.NodeMarket;
import io.omerta.node.ops.StatusPage;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.protocol.job.Ranking;
import io.omerta.protocol.rental.BalancePrice;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Prices and ranks on the status page and in the metrics. */
public final class MarketStatus {
    private final AdministeredNode node;
    private CompletableFuture<Void> survey = CompletableFuture.completedFuture(null);
    private volatile List<List<String>> offers = List.of();

    public MarketStatus(AdministeredNode node) {
        this.node = node;
    }

    /** Starts the background work on prices, and registers the metrics. */
    public AutoCloseable start(PrometheusRegistry registry) {
        NodeMarket market = node.providing().market();
        GaugeWithCallback.builder()
                .name("omerta_price_factor")
                .help("Factor by which this node's balance scales its prices")
                .callback(each ->
                        each.call(market.scale().orElse(BalancePrice.START).factor()))
                .register(registry);
        return market.watch(node.peer());
    }

    void addTo(StatusPage page) {
        if (node.providing().hasVms()) {
            addPrice(page);
        }
        addProviders(page);
    }

    private void addPrice(StatusPage page) {
        NodeMarket market = node.providing().market();
        page.heading("This node's price").paragraph("Pricing: " + market.explanation() + ".");
        if (market.scale().isPresent() && !market.isFree()) {
            page.paragraph("Once a day, the price factor moves towards this node's credits divided by the grant."
                    + " A member that has spent its credits becomes cheaper, and so earns them back.");
        }
    }

    private void addProviders(StatusPage page) {
        String order = switch (node.providing().market().preference().order()) {
            case ADMITTED_FIRST ->
                "Only admitted providers are asked, and the cheapest comes first."
                        + " Once " + Ranking.CAUTION_FAILURES_MIN + " admitted providers have broken off, and "
                        + Ranking.CAUTION_OFFERS_MIN
                        + " or more make offers, cheap ones that have served this node come first.";
            case BY_RISK ->
                "Only admitted providers are asked, and the cheapest comes first."
                        + " Other members' complaints move a provider down.";
            case CHEAPEST -> "The cheapest comes first.";
        };
        page.heading("Providers")
                .paragraph(
                        "This node rents from the first provider that has a suitable VM available at a price that it accepts. "
                                + order + " A failure or a wrong result moves a provider down.")
                .table(
                        List.of(
                                "Rank",
                                "Provider",
                                "Why this rank",
                                "Credits an hour",
                                "Why this price",
                                "Available VMs"),
                        offers(),
                        "No provider has answered yet.");
    }

    /** A silent peer must not hold up the page, which then shows the last answers. */
    private synchronized List<List<String>> offers() {
        if (survey.isDone()) {
            survey = CompletableFuture.runAsync(() -> offers = ask());
        }
        survey.exceptionally(failed -> null)
                .completeOnTimeout(null, 1, TimeUnit.SECONDS)
                .join();
        return offers;
    }

    private List<List<String>> ask() {
        try {
            return DeskClient.ask(node.folder().machineSocket(), new VmRequests.Offers(null))
                    .path("offers")
                    .valueStream()
                    .sorted(Comparator.comparingInt(offer -> offer.path("rank").asInt()))
                    .map(offer -> List.of(
                            offer.path("rank").asText(),
                            node.names().text(offer.path("provider").asText()),
                            offer.path("rank_reason").asText(),
                            offer.path("price").asText(),
                            offer.path("pricing").asText(),
                            offer.path("free").asText()))
                    .toList();
        } catch (IOException starting) {
            return List.of();
        }
    }
}
