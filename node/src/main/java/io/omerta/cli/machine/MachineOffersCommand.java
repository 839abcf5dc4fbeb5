package io.omerta.cli.machine;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.cli.terminal.TextTable;
import io.omerta.node.api.VmRequests;
import io.omerta.node.folder.PeerNames;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists what others rent out. */
@Command(
        name = "offers",
        description =
                "List providers, prices, ranks and complaints. The hours are the time that can be had now; a + means that rentals can be renewed beyond them.",
        sortOptions = false)
final class MachineOffersCommand implements Callable<Integer> {
    private static final int COMPLAINTS_SHOWN_MAX = 5;

    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    MachineOffersCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        JsonNode answer = desk.ask(new VmRequests.Offers(null));
        JsonNode offers = answer.path("offers");
        if (json) {
            terminal.out().println(offers.toPrettyString());
        } else if (offers.isEmpty()) {
            terminal.out().println("no reachable peer offers VMs");
        } else {
            PeerNames names = desk.folder().names();
            List<List<String>> rows = new ArrayList<>();
            rows.add(List.of(
                    "provider",
                    "credits/h",
                    "free",
                    "cpus",
                    "MiB",
                    "disk",
                    "hours",
                    "ms away",
                    "confined",
                    "accel",
                    "boot s",
                    "arch"));
            for (JsonNode offer : offers) {
                rows.add(List.of(
                        names.text(offer.path("provider").asText()),
                        offer.path("price")
                                .asText(offer.path("credits_per_hour").asText()),
                        offer.path("free").asText(),
                        offer.path("cpus").asText(),
                        "" + (offer.path("memory_bytes").asLong() >> 20),
                        offer.path("scratch_bytes").asLong() == 0
                                ? "none"
                                : "" + (offer.path("scratch_bytes").asLong() >> 20),
                        hours(offer),
                        offer.path("round_trip_ms").asText(),
                        offer.path("confined").asBoolean() ? "yes" : "no",
                        offer.path("accelerator").asText().isEmpty()
                                ? "untried"
                                : offer.path("accelerator").asText(),
                        offer.path("boot_seconds").asLong() == 0
                                ? ""
                                : offer.path("boot_seconds").asText(),
                        offer.path("architecture").asText("amd64")));
            }
            new TextTable(rows, List.of(false, true, true, true, true, true, true, true, false, false, true, false))
                    .print(terminal.out(), TextTable.widthColumns(terminal));
            terminal.out().println("");
            terminal.out().println("asked in this order, if free, suitable and affordable:");
            offers.valueStream()
                    .sorted(Comparator.comparingInt(offer -> offer.path("rank").asInt()))
                    .forEach(offer -> terminal.out()
                            .println("  " + offer.path("rank").asText() + ". "
                                    + names.text(offer.path("provider").asText()) + ": "
                                    + offer.path("rank_reason").asText() + "; "
                                    + offer.path("pricing").asText()));
            printComplaints(offers, names);
        }
        if (answer.has("advice")) {
            terminal.err().println(answer.get("advice").asText());
        }
        return CliExit.HELD.code();
    }

    /** Rounded down, so that a request for as much is not refused. */
    static String hours(JsonNode offer) {
        return offer.has("seconds_max")
                ? BigDecimal.valueOf(offer.get("seconds_max").asLong() / 360, 1)
                        .stripTrailingZeros()
                        .toPlainString()
                : offer.path("hours").asText() + "+";
    }

    private void printComplaints(JsonNode offers, PeerNames names) {
        List<JsonNode> accused = offers.valueStream()
                .filter(offer -> !offer.path("complaints").isEmpty())
                .toList();
        if (!accused.isEmpty()) {
            terminal.out().println("");
            terminal.out().println("complaints that a session broke off without notice (a member can lie):");
        }
        for (JsonNode offer : accused) {
            JsonNode all = offer.path("complaints");
            terminal.out()
                    .println("  about " + names.text(offer.path("provider").asText()) + ": "
                            + all.valueStream()
                                    .limit(COMPLAINTS_SHOWN_MAX)
                                    .map(complaint -> text(complaint, names))
                                    .collect(Collectors.joining("; "))
                            + (all.size() > COMPLAINTS_SHOWN_MAX
                                    ? "; and " + (all.size() - COMPLAINTS_SHOWN_MAX) + " older ones, which --json lists"
                                    : ""));
        }
    }

    private static String text(JsonNode complaint, PeerNames names) {
        String day = " on " + complaint.path("at").asText().split("T", -1)[0];
        if (complaint.path("own").asBoolean()) {
            return "this node" + day;
        }
        return names.text(complaint.path("accuser").asText())
                + day
                + (complaint.path("weight").asDouble() == 0 ? ", not believed" : "");
    }
}
