package io.omerta.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.Binding;
import io.omerta.node.api.JobRequests;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Repeats the tasks of a job that have not succeeded. */
@Command(
        name = "retry",
        description =
                "Run the failed and unfinished tasks of a job again. Finished tasks and checkpoints are kept. An option that is left out keeps the job's value, not its default; --sum includes the cost so far. Ctrl-C leaves the job running.",
        footer = {
            "",
            "Examples:",
            "  omerta swarm retry 3f2a --sum 10 --out results",
            "  omerta swarm retry 3f2a --memory 2GiB --from ann",
            "  omerta swarm retry 3f2a --file job.yaml"
        },
        sortOptions = false)
final class SwarmRetryCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Parameters(index = "0", paramLabel = "ID", description = "Beginning of the job's id.")
    private String id = "";

    @Mixin
    private JobOptions options;

    @Option(names = "--stored-inputs", description = "Use the job's stored inputs although the originals have changed.")
    private boolean usesStoredInputs;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "COMMAND", description = "A new command, after --.")
    private List<String> command = List.of();

    SwarmRetryCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        ObjectNode changes = options.changes(command, desk.folder(), terminal.err()::println);
        SwarmResults results = new SwarmResults(terminal, desk, options.out());
        Supplier<JsonNode> view = () -> desk.ask(new JobRequests.ViewJob(id, 0, 0));
        results.requireFreeFolder(view);
        options.keepFilter(view);
        if (usesStoredInputs) {
            changes.put("stored_inputs", true);
        }
        Optional<Path> inputs = options.pack(changes, desk.folder(), terminal.err()::println);

        options.addOut(changes);
        JsonNode job = desk.ask(Binding.read(changes.put("id", id), JobRequests.RetryJob.class));
        inputs.ifPresent(archive -> archive.toFile().delete());
        terminal.err()
                .println("job " + job.path("id").asText() + ": "
                        + (job.path("tasks").asInt() - job.path("ends").size()) + " of "
                        + job.path("tasks").asInt() + " tasks run again");
        return options.isDetached()
                ? results.detach(id, results.awaitDeparture(id))
                : results.conclude(results.follow(id));
    }
}
