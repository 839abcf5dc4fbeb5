package io.omerta.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.cli.terminal.TextTable;
import io.omerta.node.api.JobRequests;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.scenarios.model.InvalidInputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Brings what came of a job. */
@Command(
        name = "results",
        description = "Wait for a job and write its results. Ctrl-C leaves the job alone.",
        sortOptions = false)
final class SwarmResultsCommand implements Callable<Integer> {
    private static final int CELL_BYTES = 60;

    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "Write TASK.out, TASK.err, output files and tasks.csv into this folder (default: print, and put output files into job-ID).")
    private @Nullable Path out;

    @Option(
            names = "--table",
            description = "Only print a row for each task that has ended so far, with the last line of each stream.")
    private boolean isTable;

    @Parameters(paramLabel = "ID", description = "Beginning of the job's id.")
    private String id = "";

    SwarmResultsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (isTable) {
            return printTable();
        }
        SwarmResults results = new SwarmResults(terminal, desk, out);
        return results.conclude(results.follow(id));
    }

    private int printTable() {
        if (out != null) {
            throw new InvalidInputException("--table writes no files; leave out --out, which gives tasks.csv");
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("task", "argument", "status", "output", "error"));
        for (int from = 0; from >= 0; ) {
            JsonNode table =
                    desk.ask(new JobRequests.JobTable(id, from, JobRequests.JobTable.ROWS_MAX, CELL_BYTES, false));
            table.path("rows")
                    .forEach(row -> rows.add(List.of(
                            row.path("task").asText(),
                            lastLine(row.path("argument")),
                            (row.path("exit_code").asText() + " " + lastLine(row.path("problem"))).strip(),
                            lastLine(row.path("output")),
                            lastLine(row.path("error_output")))));
            from = table.path("next").asInt(-1);
        }
        new TextTable(rows, List.of(true, false, false, false, false)).print(terminal.out(), Integer.MAX_VALUE);
        return CliExit.HELD.code();
    }

    private static String lastLine(JsonNode text) {
        return DeskClient.printable(text.asText().strip().lines().reduce("", (earlier, later) -> later));
    }
}
