package io.omerta.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.cli.terminal.TextTable;
import io.omerta.node.api.JobRequests;
import io.omerta.node.rent.socket.DeskClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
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
        JsonNode jobs = desk.ask(json ? new JobRequests.ListJobEnds() : new JobRequests.ListJobs())
                .path("jobs");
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
            tellWaits(jobs);
        }
        return CliExit.HELD.code();
    }

    /** One line for each reason, with the first job that waits for it. */
    private void tellWaits(JsonNode jobs) {
        jobs.valueStream()
                .filter(job -> job.has("waiting_since"))
                .collect(Collectors.groupingBy(
                        job -> job.path("waiting_for").asText(), LinkedHashMap::new, Collectors.toList()))
                .forEach((why, waiting) -> terminal.err()
                        .println(waiting.get(0).path("id").asText()
                                + (waiting.size() == 1 ? " waits" : " and " + (waiting.size() - 1) + " more wait")
                                + " since "
                                + waiting.get(0).path("waiting_since").asText().substring(0, 19) + ": "
                                + DeskClient.printable(why)));
    }

    /** A command can be a whole program, as a Dask worker's is. */
    private static String shortLine(String command) {
        String line = DeskClient.printable(command).strip().replaceAll("\\s+", " ");
        return line.codePointCount(0, line.length()) <= COMMAND_COLUMNS
                ? line
                : line.substring(0, line.offsetByCodePoints(0, COMMAND_COLUMNS - 1)) + '…';
    }
}
