package io.omerta.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.machine.MachineWishOptions;
import io.omerta.cli.machine.RemoteCommand;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.process.EndHook;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.service.NodeRefusedException;
import io.omerta.node.swarm.TaskPlan;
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
            "Run a command many times on rented VMs.",
            "Prints the output in task order. A task whose VM is lost restarts elsewhere. Ctrl-C ends the job; after a crash of the node it continues."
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

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "A YAML job file with these options as keys, and run for the command.")
    private @Nullable Path file;

    @Option(names = "--count", paramLabel = "N", description = "Number of tasks; required without --args-from.")
    private @Nullable Integer count;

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
            description = "Most VMs at once (default: ${DEFAULT-VALUE}).")
    private int machines;

    @Option(
            names = "--tries",
            paramLabel = "N",
            defaultValue = "3",
            description = "How often a task is started if its VMs are lost (default: ${DEFAULT-VALUE}).")
    private int tries;

    @Option(
            names = "--sum",
            paramLabel = "CREDITS",
            description = "Spending limit of the job. Within it, busy VMs are renewed past --time.")
    private String sum = "";

    @Option(
            names = "--detach",
            description =
                    "Give the VMs all tasks and exit. The job goes on, also while this node is offline, as long as its"
                            + " VMs are paid for; \"omerta swarm results\" fetches the results.")
    private boolean detached;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "Write TASK.out, TASK.err, output files and tasks.csv into this folder (default: print, and put output files into job-ID).")
    private @Nullable Path out;

    @Mixin
    private TaskOptions tasks;

    @Mixin
    private MachineWishOptions wish;

    @Parameters(arity = "0..*", paramLabel = "COMMAND", description = "After --; one word is a line for the shell.")
    private List<String> command = List.of();

    SwarmRunCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        String written = file == null ? "" : JobFile.apply(file, spec);
        String line = command.isEmpty() ? written : RemoteCommand.line(spec, command);
        TaskPlan plan = tasks.plan(file != null);
        if (line.isBlank()) {
            throw new InvalidInputException(
                    "the job has no command; give it after --, or as run in a job file (--file)");
        }
        if (count == null && plan.arguments().isEmpty()) {
            throw new InvalidInputException("the job has no tasks; give --count N or --args-from FILE");
        }
        int taskCount = count == null ? plan.arguments().size() : count;
        // An older node would ignore the plan of a swarm_run; it refuses swarm_submit.
        ObjectNode order = DeskClient.command(plan.equals(TaskPlan.NONE) ? "swarm_run" : "swarm_submit")
                .put("count", taskCount)
                .put("line", line)
                .put("each", each)
                .put("machines", machines)
                .put("tries", tries)
                .put("away", detached);
        ObjectNode machine = wish.command(desk.folder(), terminal.err()::println);
        if (!machine.path("network").asText().isEmpty()) {
            throw new InvalidInputException("--network: the VMs of a job have a network of their own, and join no"
                    + " other; leave it out, or rent each VM with \"omerta machine request --network\"");
        }
        order.set("machine", machine);
        order.set("plan", plan.toJson());
        limit(order, sum);
        if (plan.arguments().isEmpty()
                && taskCount > 1
                && !each.isEmpty()
                && !each.contains("{i}")
                && !each.contains("OMERTA_TASK")) {
            terminal.err().println("warning: --each has no {i}, so it adds the same to the command of every task");
        }
        if (line.matches("(?s).*(?<!\\$)\\{i}.*")) {
            terminal.err().println("warning: {i} is replaced only in --each; in the command, write $OMERTA_TASK");
        }
        SwarmResults results = new SwarmResults(terminal, desk, out);
        Path inputs = tasks.hasInputs() ? pack() : null;
        if (inputs != null) {
            order.put("inputs", inputs.toString());
        }
        // Before the job is asked for: the node begins it whether or not this program is there to hear of it.
        CompletableFuture<String> begun = new CompletableFuture<>();
        EndHook end = EndHook.add(() -> end(
                begun.completeOnTimeout("", BEGINNING_SECONDS, TimeUnit.SECONDS).join()));
        try {
            String id = desk.ask(order).path("id").asText();
            begun.complete(id);
            if (inputs != null) {
                inputs.toFile().delete();
            }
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

    /** Adds the value of --sum to a request, unless it is empty. */
    static void limit(ObjectNode request, String sum) {
        if (!sum.isEmpty()) {
            try {
                request.put("micros_max", Amount.micros(sum));
            } catch (IllegalArgumentException e) {
                throw new InvalidInputException("--sum: " + e.getMessage());
            }
        }
    }

    private Path pack() {
        Path base = file == null || spec.commandLine().getParseResult().hasMatchedOption("--in")
                ? Path.of("")
                : file.resolveSibling("");
        terminal.err().println("packing the inputs");
        return tasks.pack(base, desk.folder().root(), out);
    }

    private int detach(String id, boolean departed) {
        terminal.err()
                .println(
                        departed
                                ? "next: omerta swarm results " + id + (out == null ? "" : " --out " + out)
                                : "the job has ended before its VMs had all tasks; what was done is kept: omerta swarm results "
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
                    .println("ended; its VMs are released, and finished results are kept: omerta swarm results " + id);
        } catch (NodeRefusedException e) {
            terminal.err().println("the job is not ended: " + e.getMessage() + "\nnext: omerta swarm end " + id);
        }
    }
}
