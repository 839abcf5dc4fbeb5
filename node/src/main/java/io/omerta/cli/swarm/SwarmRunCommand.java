package io.omerta.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.process.EndHook;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.Binding;
import io.omerta.node.api.JobRequests;
import io.omerta.node.api.JobRequests.SubmitJob;
import io.omerta.node.ops.NodeRefusedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Runs a command many times. */
@Command(
        name = "run",
        description = {
            "Run a command many times on rented VMs.",
            "Prints the output in task order. A task whose VM is lost restarts elsewhere. Ctrl-C ends the job, unless it has --queue; after a crash of the node it continues."
        },
        sortOptions = false)
final class SwarmRunCommand implements Callable<Integer> {
    /** Longer than a node takes to ask for offers and begin a job. */
    private static final long BEGINNING_SECONDS = 30;

    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Mixin
    private JobOptions options;

    @Parameters(arity = "0..*", paramLabel = "COMMAND", description = "After --; one word is a line for the shell.")
    private List<String> command = List.of();

    SwarmRunCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        ObjectNode order = options.submission(command, desk.folder(), terminal.err()::println);
        SwarmResults results = new SwarmResults(terminal, desk, options.out());
        results.requireFreeFolder(MissingNode::getInstance);
        options.addOut(order);
        Optional<Path> inputs = options.pack(order, desk.folder(), terminal.err()::println);
        // Before the job is asked for: the node begins it whether or not this program is there to hear of it.
        CompletableFuture<String> begun = new CompletableFuture<>();
        EndHook end = EndHook.add(() -> end(
                begun.completeOnTimeout("", BEGINNING_SECONDS, TimeUnit.SECONDS).join()));
        order.put("held", !options.isQueued() && !options.isDetached());
        try {
            return desk.hold(Binding.read(order, SubmitJob.class), (connection, job) -> {
                String id = job.path("id").asText();
                begun.complete(id);
                inputs.ifPresent(archive -> archive.toFile().delete());
                try (JobHold unused = new JobHold(desk.folder().machineSocket(), connection, job)) {
                    return follow(id, results, end);
                }
            });
        } finally {
            begun.complete("");
        }
    }

    private int follow(String id, SwarmResults results, EndHook end) throws InterruptedException {
        terminal.err().println("job " + id);
        if (options.isQueued()) {
            terminal.err().println("the node runs it even if this command ends; next: " + results.command(id));
        }
        if (options.isDetached()) {
            boolean departed = results.awaitDeparture(id);
            end.remove();
            return results.detach(id, departed);
        }
        JsonNode last = results.follow(id);
        end.remove();
        return results.conclude(last);
    }

    /**
     * After Ctrl-C.
     *
     * @param id empty if no job has begun
     */
    private void end(String id) {
        if (id.isEmpty()) {
            return;
        }
        if (options.isQueued()) {
            terminal.err().println("the job goes on; to stop it: omerta swarm end " + id);
            return;
        }
        try {
            desk.ask(new JobRequests.EndJob(id));
            terminal.err()
                    .println("ended; its VMs are released, and finished results are kept: omerta swarm results " + id);
        } catch (NodeRefusedException e) {
            terminal.err().println("the job is not ended: " + e.getMessage() + "\nnext: omerta swarm end " + id);
        }
    }
}
