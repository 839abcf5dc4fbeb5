package io.omerta.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.cli.terminal.TextTable;
import io.omerta.node.rent.socket.DeskClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists jobs. */
@Command(name = "list", description = "Show the jobs of the last 30 days.", sortOptions = false)
final class SwarmListCommand implements Callable<Integer> {
    private static final int COMMAND_COLUMNS = 60;

    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    SwarmListCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        JsonNode jobs = desk.ask(DeskClient.command("swarm_list")).path("jobs");
        if (json) {
            terminal.out().println(jobs.toPrettyString());
        } else if (jobs.isEmpty()) {
            terminal.out().println("there is no job");
        } else {
            List<List<String>> rows = new ArrayList<>();
            rows.add(List.of("id", "state", "tasks", "done", "begun", "machines", "credits", "since", "command"));
            for (JsonNode job : jobs) {
                rows.add(List.of(
                        job.path("id").asText(),
                        job.path("state").asText(),
                        job.path("tasks").asText(),
                        "" + SwarmResults.done(job),
                        job.path("running").asText(),
                        job.path("machines").asText(),
                        job.path("credits").asText(job.path("credits_at_most").asText()),
                        job.path("since").asText().substring(0, 19),
                        shortLine(job.path("command").asText())));
            }
            new TextTable(rows, List.of(false, false, true, true, true, true, true, false, false))
                    .print(terminal.out(), TextTable.widthColumns(terminal));
        }
        return CliExit.HELD.code();
    }

    /** A command can be a whole program, as a Dask worker's is. */
    private static String shortLine(String command) {
        String line = DeskClient.printable(command).strip().replaceAll("\\s+", " ");
        return line.codePointCount(0, line.length()) <= COMMAND_COLUMNS
                ? line
                : line.substring(0, line.offsetByCodePoints(0, COMMAND_COLUMNS - 1)) + '…';
    }
}
