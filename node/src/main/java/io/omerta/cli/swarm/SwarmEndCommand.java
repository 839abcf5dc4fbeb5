package io.omerta.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.JobRequests;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Ends a job. */
@Command(
        name = "end",
        description = "End a job and release its VMs. Its results are kept for 30 days.",
        sortOptions = false)
final class SwarmEndCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Option(names = "--forget", description = "Delete its results, too.")
    private boolean forget;

    @Parameters(paramLabel = "ID", description = "Beginning of the job's id.")
    private String id = "";

    SwarmEndCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        JsonNode job = desk.ask(new JobRequests.EndJob(id));
        if (forget) {
            JsonNode unused = desk.ask(new JobRequests.ForgetJob(id));
        }
        terminal.out()
                .println("job " + job.path("id").asText() + " is over: " + SwarmResults.done(job) + " of "
                        + job.path("tasks").asInt() + " tasks are done");
        return CliExit.HELD.code();
    }
}
