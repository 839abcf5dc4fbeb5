package io.omerta.cli.machine;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.cli.terminal.TextTable;
import io.omerta.node.api.VmRequests;
import io.omerta.node.folder.PeerNames;
import io.omerta.node.rent.socket.DeskClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists the machines that this node has rented. */
@Command(
        name = "list",
        description = "List your VMs. Shows end times, costs, forwarded ports and destinations.",
        sortOptions = false)
final class MachineListCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    MachineListCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        JsonNode machines = desk.ask(new VmRequests.ListVms()).path("machines");
        if (json) {
            terminal.out().println(machines.toPrettyString());
            return CliExit.HELD.code();
        }
        if (machines.isEmpty()) {
            terminal.out().println("no VM is rented");
            return CliExit.HELD.code();
        }
        PeerNames names = desk.folder().names();
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("id", "state", "image", "name", "provider", "credits/h", "paid", "until"));
        for (JsonNode machine : machines) {
            Instant until = Instant.parse(machine.path("since").asText())
                    .plusSeconds(machine.path("seconds").asLong())
                    .truncatedTo(ChronoUnit.SECONDS);
            boolean over = machine.path("state").asText().equals("over");
            rows.add(List.of(
                    machine.path("id").asText(),
                    machine.path("state").asText(),
                    machine.path("image").asText(),
                    machine.path("name").asText(),
                    names.text(machine.path("provider").asText()),
                    machine.path("credits_per_hour").asText(),
                    machine.path("credits_paid").asText(),
                    over ? "" : machine.path("until").asText(until.toString())));
        }
        new TextTable(rows, List.of(false, false, false, false, false, true, true, false))
                .print(terminal.out(), TextTable.widthColumns(terminal));
        for (JsonNode machine : machines) {
            MachineTraffic.lines(machine).forEach(terminal.out()::println);
            machine.path("forwarded_ports")
                    .properties()
                    .forEach(port -> terminal.out()
                            .println("127.0.0.1:" + port.getKey() + " leads to port " + port.getValue() + " of "
                                    + machine.path("id").asText()));
            RenewalNotice.of(machine).ifPresent(terminal.out()::println);
            MachineSilence.notice(machine).ifPresent(terminal.out()::println);
            MachineSilence.of(machine).ifPresent(terminal.out()::println);
            if (!machine.path("problem").asText().isEmpty()) {
                terminal.out()
                        .println(machine.path("id").asText() + ": "
                                + DeskClient.printable(machine.path("problem").asText()));
            }
        }
        return CliExit.HELD.code();
    }
}
