package io.omerta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.machine.StopNotice;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.cli.terminal.TextTable;
import io.omerta.node.api.VmRequests;
import io.omerta.node.folder.PeerNames;
import io.omerta.node.market.RentedOutText;
import io.omerta.node.rent.provider.OfferPause;
import io.omerta.node.rent.socket.DeskClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists what a node rents out. */
@Command(
        name = "machines",
        description = "List the VMs that this node hosts. Shows their consumers, start times and failed clean-ups.",
        sortOptions = false)
final class NodeMachinesCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    NodeMachinesCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        JsonNode answer = desk.ask(new VmRequests.RentedOut());
        boolean isPaused = answer.path("paused").asBoolean()
                || new OfferPause(desk.folder().root()).isOn();
        if (json) {
            terminal.out()
                    .println(answer.<ObjectNode>deepCopy()
                            .put("paused", isPaused)
                            .toPrettyString());
            return CliExit.HELD.code();
        }
        PeerNames names = desk.folder().names();
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("session", "state", "consumer", "cpus", "MiB", "for"));
        for (JsonNode machine : answer.path("machines")) {
            rows.add(List.of(
                    machine.path("session").asText().substring(0, 12),
                    machine.path("state").asText(),
                    names.text(machine.path("consumer").asText()),
                    machine.path("cpus").asText(),
                    "" + (machine.path("memory_bytes").asLong() >> 20),
                    StopNotice.age(machine)));
        }
        if (rows.size() > 1) {
            new TextTable(rows, List.of(false, false, false, true, true, true))
                    .print(terminal.out(), TextTable.widthColumns(terminal));
        } else {
            terminal.out().println("no VM is rented out");
        }
        RentedOutText.lines(answer, names::text).forEach(terminal.out()::println);
        if (isPaused) {
            terminal.out().println("paused: no new VMs and no renewals until \"omerta node resume\"");
        }
        answer.path("not_gone").forEach(line -> terminal.out().println(DeskClient.printable(line.asText())));
        return CliExit.HELD.code();
    }
}
