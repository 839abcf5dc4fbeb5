package io.omerta.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.machine.MachineWishOptions;
import io.omerta.cli.machine.RemoteCommand;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.process.EndHook;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.rent.DeskClient;
import io.omerta.node.service.NodeRefusedException;
import io.omerta.node.wallet.Amount;
import io.omerta.scenarios.model.InvalidInputException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a command many times. */
@Command(
        name = "run",
        description = {
            "Run a command many times, each time on one of several rented machines, which share a private network.",
            "Writes what the tasks write, in their order. A task whose machine is lost is begun again elsewhere. Ctrl-C ends"
                    + " everything; after a crash of the node or of this computer the job goes on by itself."
        },
        sortOptions = false)
final class SwarmRunCommand implements Callable<Integer> {
    /** Longer than a node takes to ask for offers and begin a job. */
    private static final long BEGINNING_SECONDS = 30;

    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Mixin
    private MachineDeskOptions desk;

    @Option(names = "--count", paramLabel = "N", required = true, description = "How many tasks there are.")
    private int count;

    @Option(
            names = "--each",
            paramLabel = "TEXT",
            defaultValue = "",
            description =
                    "Added to the command of each task, with its number, from 0 on, in place of {i}. Each task also finds"
                            + " it in OMERTA_TASK, and the count in OMERTA_TASKS.")
    private String each = "";

    @Option(
            names = "--machines",
            paramLabel = "N",
            defaultValue = "20",
            description = "Most machines at once (default: ${DEFAULT-VALUE}).")
    private int machines;

    @Option(
            names = "--tries",
            paramLabel = "N",
            defaultValue = "3",
            description = "How often a task is begun whose machine is lost (default: ${DEFAULT-VALUE}).")
    private int tries;

    @Option(
            names = "--sum",
            paramLabel = "CREDITS",
            description = "Most that all machines may cost. No machine is rented that could exceed it.")
    private String sum = "";

    @Option(
            names = "--detach",
            description =
                    "Give the machines all tasks and end. The job goes on, also while this node is away, as long as its"
                            + " machines are paid for; \"omerta swarm results\" fetches what came of it.")
    private boolean detached;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Write 0.out, 0.err and so on, and tasks.csv, into this folder instead of printing.")
    private @Nullable Path out;

    @Mixin
    private MachineWishOptions wish;

    @Parameters(arity = "1..*", paramLabel = "COMMAND", description = "After --; one word is a line for the shell.")
    private List<String> command = List.of();

    SwarmRunCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        ObjectNode order = DeskClient.command("swarm_run")
                .put("count", count)
                .put("line", RemoteCommand.line(spec, command))
                .put("each", each)
                .put("machines", machines)
                .put("tries", tries)
                .put("away", detached);
        ObjectNode machine = wish.command(desk.folder(), terminal.err()::println);
        if (!machine.path("network").asText().isEmpty()) {
            throw new InvalidInputException("--network: the machines of a job have a network of their own, and join no"
                    + " other; leave it out, or rent each machine with \"omerta machine request --network\"");
        }
        order.set("machine", machine);
        if (!sum.isEmpty()) {
            try {
                order.put("micros_max", Amount.micros(sum));
            } catch (IllegalArgumentException e) {
                throw new InvalidInputException("--sum: " + e.getMessage());
            }
        }
        if (count > 1 && !each.isEmpty() && !each.contains("{i}") && !each.contains("OMERTA_TASK")) {
            terminal.err().println("warning: --each has no {i}, so it adds the same to the command of every task");
        }
        SwarmResults results = new SwarmResults(terminal, desk, out);
        // Before the job is asked for: the node begins it whether or not this program is there to hear of it.
        CompletableFuture<String> begun = new CompletableFuture<>();
        EndHook end = EndHook.add(() -> end(
                begun.completeOnTimeout("", BEGINNING_SECONDS, TimeUnit.SECONDS).join()));
        try {
            String id = desk.ask(order).path("id").asText();
            begun.complete(id);
            terminal.err().println("job " + id);
            if (detached) {
                boolean departed = results.awaitDeparture(id);
                end.remove();
                return detach(id, departed);
            }
            JsonNode last = results.follow(id);
            end.remove();
            return results.conclude(last);
        } finally {
            begun.complete("");
        }
    }

    private int detach(String id, boolean departed) {
        terminal.err()
                .println(
                        departed
                                ? "next: omerta swarm results " + id + (out == null ? "" : " --out " + out)
                                : "the job has ended before its machines had all tasks; what was done is kept: omerta swarm results "
                                        + id);
        terminal.out().println(id);
        return (departed ? CliExit.HELD : CliExit.INCONCLUSIVE).code();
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
        try {
            desk.ask(DeskClient.command("swarm_end").put("id", id));
            terminal.err()
                    .println("ended; its machines are given back, and what was done is kept: omerta swarm results "
                            + id);
        } catch (NodeRefusedException e) {
            terminal.err().println("the job is not ended: " + e.getMessage() + "\nnext: omerta swarm end " + id);
        }
    }
}
