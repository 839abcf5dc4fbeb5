package io.omerta.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.rent.socket.DeskClient;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Repeats the tasks of a job that have not succeeded. */
@Command(
        name = "retry",
        description =
                "Run the failed and unfinished tasks of a job again. They get the same inputs and their checkpoints. Ctrl-C leaves the job running.",
        footer = {"", "Examples:", "  omerta swarm retry 3f2a --sum 10 --out results"},
        sortOptions = false)
final class SwarmRetryCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Parameters(index = "0", paramLabel = "ID", description = "Beginning of the job's id.")
    private String id = "";

    @Option(
            names = "--sum",
            paramLabel = "CREDITS",
            description = "A new spending limit, which includes the cost so far.")
    private String sum = "";

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "Write TASK.out, TASK.err, output files and tasks.csv into this folder (default: print, and put output files into job-ID).")
    private @Nullable Path out;

    SwarmRetryCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        ObjectNode request = DeskClient.command("swarm_retry").put("id", id);
        SwarmRunCommand.limit(request, sum);
        SwarmResults results = new SwarmResults(terminal, desk, out);
        JsonNode job = desk.ask(request);
        terminal.err()
                .println("job " + job.path("id").asText() + ": "
                        + (job.path("tasks").asInt() - job.path("ends").size()) + " of "
                        + job.path("tasks").asInt() + " tasks run again");
        return results.conclude(results.follow(id));
    }
}
