package io.omerta.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.machine.MachineWishOptions;
import io.omerta.cli.machine.RemoteCommand;
import io.omerta.node.api.Binding;
import io.omerta.node.api.JobPolicy;
import io.omerta.node.api.JobRequests.Sources;
import io.omerta.node.api.TaskPlan;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.swarm.JobOrder;
import io.omerta.node.wallet.Amount;
import io.omerta.scenarios.model.InvalidInputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that {@code swarm run} and {@code swarm retry} share, and the request that they stand for. */
final class JobOptions {
    /** The fields of a request that each option sets. */
    private static final Map<String, List<String>> FIELDS = Map.ofEntries(
            Map.entry("--count", List.of("/count")),
            Map.entry("--each", List.of("/each")),
            Map.entry("--machines", List.of("/machines")),
            Map.entry("--tries", List.of("/tries", "/policy/default_tries")),
            Map.entry("--repeat", List.of("/policy/repeat_failed", "/policy/repeat_slow")),
            Map.entry("--verify", List.of("/policy/verify")),
            Map.entry("--queue", List.of("/policy/queue")),
            Map.entry("--sum", List.of("/micros_max")),
            Map.entry("--detach", List.of("/away")),
            Map.entry("--args-from", List.of("/count", "/plan/arguments")),
            Map.entry("--in", List.of("/plan/own_folder")),
            Map.entry("--cache-inputs", List.of("/plan/cache_inputs")),
            Map.entry("--output", List.of("/plan/outputs")),
            Map.entry("--output-max", List.of("/plan/output_bytes_max")),
            Map.entry("--env", List.of("/plan/env")),
            Map.entry("--setup", List.of("/plan/setup")),
            Map.entry("--checkpoint", List.of("/plan/checkpoint")),
            Map.entry("--checkpoint-every", List.of("/plan/checkpoint_seconds")),
            Map.entry("--task-time", List.of("/plan/task_seconds")),
            Map.entry("--image", List.of("/machine/image")),
            Map.entry("--arch", List.of("/machine/architecture")),
            Map.entry("--accelerated", List.of("/machine/accelerated")),
            Map.entry("--from", List.of("/machine/from")),
            Map.entry("--cpus", List.of("/machine/cpus")),
            Map.entry("--memory", List.of("/machine/memory_bytes")),
            Map.entry("--disk", List.of("/machine/scratch_bytes")),
            Map.entry("--time", List.of("/machine/seconds")),
            Map.entry("--hours", List.of("/machine/seconds")),
            Map.entry("--price-max", List.of("/machine/micros_per_hour_max")),
            Map.entry("--allow", List.of("/machine/allow")),
            Map.entry("--user-data", List.of("/machine/user_data")));

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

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
            description =
                    "How often a task is started if its VMs are lost (default: 3; with --sum or free VMs, more while its checkpoint advances or an untried provider is left).")
    private @Nullable Integer tries;

    @Option(
            names = "--repeat",
            paramLabel = "KINDS",
            description =
                    "failed: run a failed task again at another provider. slow: let an idle VM run a copy of the slowest task. Or failed,slow (default: none).")
    private List<String> repeat = new ArrayList<>();

    @Option(
            names = "--verify",
            paramLabel = "SHARE",
            description =
                    "Run this share of the tasks, such as 0.1, again at another provider and compare the outputs.")
    private String verify = "0";

    @Option(
            names = "--queue",
            description =
                    "Leave the job to the node: it waits for offers, and goes on after Ctrl-C or when the terminal closes.")
    private boolean queued;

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

    /** The options that the command line or the job file has set. */
    private final Set<String> given = new TreeSet<>();

    /** Where the job that is retried has put results. */
    private final List<Path> earlierResults = new ArrayList<>();

    boolean isDetached() {
        return detached;
    }

    boolean isQueued() {
        return queued;
    }

    @Nullable
    Path out() {
        return out;
    }

    /** Tells the node where the results go, for a job that outlives this command. */
    void addOut(ObjectNode request) {
        if (out != null) {
            request.put("out", out.toAbsolutePath().toString());
        }
    }

    /** The request for a new job, without its inputs. */
    ObjectNode submission(List<String> command, NodeFolder node, Consumer<String> warn) {
        String line = line(command);
        TaskPlan plan = tasks.plan(file != null);
        if (line.isBlank()) {
            throw new InvalidInputException(
                    "the job has no command; give it after --, or as run in a job file (--file)");
        }
        if (count == null && plan.arguments().isEmpty()) {
            throw new InvalidInputException("the job has no tasks; give --count N or --args-from FILE");
        }
        return fields(line, plan, node, warn);
    }

    /** Only the fields that were given, for a retry. */
    ObjectNode changes(List<String> command, NodeFolder node, Consumer<String> warn) {
        String line = line(command);
        ObjectNode all = fields(line, tasks.plan(file != null), node, warn);
        ObjectNode changes = RequestFields.select(
                all, given.stream().flatMap(option -> FIELDS.getOrDefault(option, List.of()).stream()));
        return line.isBlank() ? changes : changes.put("line", line);
    }

    /** Applies the job file; returns the command. */
    private String line(List<String> command) {
        spec.commandLine().getParseResult().matchedOptions().forEach(option -> given.add(option.longestName()));
        String written = file == null ? "" : JobFile.apply(file, spec, given::add);
        return command.isEmpty() ? written : RemoteCommand.line(spec, command);
    }

    private JobPolicy policy() {
        try {
            return JobPolicy.parse(queued, tries == null, verify, repeat);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
    }

    private ObjectNode fields(String line, TaskPlan plan, NodeFolder node, Consumer<String> warn) {
        int taskCount = count == null ? plan.arguments().size() : count;
        ObjectNode order = JsonNodeFactory.instance
                .objectNode()
                .put("count", taskCount)
                .put("line", line)
                .put("each", each)
                .put("machines", machines)
                .put("tries", tries == null ? JobOrder.DEFAULT_TRIES : tries)
                .put("away", detached);
        ObjectNode machine = Binding.write(wish.command(node, warn));
        if (!machine.path("network").asText().isEmpty()) {
            throw new InvalidInputException("--network: the VMs of a job have a network of their own, and join no"
                    + " other; leave it out, or rent each VM with \"omerta machine request --network\"");
        }
        order.set("machine", machine);
        order.set("plan", Binding.write(plan));
        order.set("policy", Binding.write(policy()));
        limit(order);
        return order;
    }

    private void limit(ObjectNode request) {
        if (!sum.isEmpty()) {
            try {
                request.put("micros_max", Amount.micros(sum));
            } catch (IllegalArgumentException e) {
                throw new InvalidInputException("--sum: " + e.getMessage());
            }
        }
    }

    /** Lets the new inputs of a retry leave out the job's results, and what its inputs did unless --exclude is given again. */
    void keepFilter(Supplier<JsonNode> job) {
        if (!tasks.hasInputs()) {
            return;
        }
        JsonNode view = job.get();
        earlierResults.add(Path.of("job-" + view.path("id").asText()));
        view.path("result_folders").forEach(folder -> earlierResults.add(Path.of(folder.asText())));
        JsonNode filter = view.path("filter");
        if (!given.contains("--exclude")) {
            spec.findOption("--exclude")
                    .setValue(filter.path("exclude")
                            .valueStream()
                            .map(JsonNode::asText)
                            .toList());
        }
    }

    /** Packs the inputs, if there are any, into a temporary file that the request then names. */
    Optional<Path> pack(ObjectNode request, NodeFolder node, Consumer<String> say) {
        if (!tasks.hasInputs()) {
            return Optional.empty();
        }
        Path base = file == null || spec.commandLine().getParseResult().hasMatchedOption("--in")
                ? Path.of("")
                : file.resolveSibling("");
        say.accept("packing the inputs");
        Path archive = tasks.pack(
                base,
                node.root(),
                Stream.concat(earlierResults.stream(), Stream.ofNullable(out)).toList());
        ObjectNode filter = request.putObject("filter");
        spec.findOption("--exclude").<List<String>>getValue().forEach(filter.putArray("exclude")::add);
        request.set("sources", Binding.write(Sources.of(base, tasks.inputs())));
        request.put("inputs", archive.toString());
        return Optional.of(archive);
    }
}
