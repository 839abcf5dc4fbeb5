package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.swarm.RequestFields;
import io.omerta.node.api.Binding;
import io.omerta.node.api.JobPolicy;
import io.omerta.node.api.TaskPlan;
import io.omerta.node.swarm.JobOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The arguments that swarm_run and swarm_retry share, and the fields of the node's request that they stand for. */
final class JobArguments {
    private static final Map<String, List<String>> FIELDS = Map.ofEntries(
            Map.entry("command", List.of("/line")),
            Map.entry("sum", List.of("/micros_max")),
            Map.entry("count", List.of("/count")),
            Map.entry("args", List.of("/count", "/plan/arguments")),
            Map.entry("cache_inputs", List.of("/plan/cache_inputs")),
            Map.entry("outputs", List.of("/plan/outputs")),
            Map.entry("env", List.of("/plan/env")),
            Map.entry("setup", List.of("/plan/setup")),
            Map.entry("checkpoint", List.of("/plan/checkpoint")),
            Map.entry("task_seconds", List.of("/plan/task_seconds")),
            Map.entry("machines", List.of("/machines")),
            Map.entry("tries", List.of("/tries", "/policy/default_tries")),
            Map.entry("queue", List.of("/policy/queue")),
            Map.entry("verify", List.of("/policy/verify")),
            Map.entry("repeat", List.of("/policy/repeat_failed", "/policy/repeat_slow")),
            Map.entry("minutes", List.of("/machine/seconds")),
            Map.entry("image", List.of("/machine/image")),
            Map.entry("cpus", List.of("/machine/cpus")),
            Map.entry("memory_mib", List.of("/machine/memory_bytes")),
            Map.entry("disk_mib", List.of("/machine/scratch_bytes")),
            Map.entry("accelerated", List.of("/machine/accelerated")),
            Map.entry("providers", List.of("/machine/from")),
            Map.entry("price_max", List.of("/machine/micros_per_hour_max")));

    private JobArguments() {}

    /** @param results the folder that inputs may come from */
    static ToolInput addTo(ToolInput input, Path results) {
        return MachineTools.withSize(
                input.optionalNumber(
                                "count",
                                1,
                                JobOrder.COUNT_MAX,
                                "Number of tasks (default: 1, or one for each of args).")
                        .optionalTexts(
                                "args",
                                "One for each task: its $OMERTA_ARG, and its last argument unless the command names that variable.")
                        .optionalTexts(
                                "inputs",
                                "Files or folders inside " + results
                                        + " that each task gets. A folder goes without .git, .env files and what Git ignores, unless you list them.")
                        .optionalFlag(
                                "cache_inputs",
                                "Ask providers to keep the inputs, so that later jobs need not send them.")
                        .optionalTexts("outputs", "Patterns of files to fetch from each task, such as out/*.csv.")
                        .optionalTexts("env", "Variables, each as NAME=VALUE.")
                        .optionalText("setup", "A line of sh that runs once on each VM.")
                        .optionalText(
                                "checkpoint", "A folder of the task that is restored if it restarts on another VM.")
                        .optionalNumber("task_seconds", 1, 86_400, "Kill a task after this time (default: 3600).")
                        .optionalNumber("machines", 1, 200, "Most VMs at once (default: 4).")
                        .optionalNumber(
                                "minutes",
                                1,
                                MachineTools.MINUTES_MAX,
                                "Rent and renew VMs in steps of this length. Shorter steps let the sum pay for more VMs at once (default: 15).")
                        .optionalNumber(
                                "tries",
                                1,
                                100,
                                "How many lost VMs end a task (default: 3, and more while it makes progress).")
                        .optionalTexts(
                                "repeat",
                                "failed: run a failed task again at another provider. slow: let an idle VM run a copy of the slowest task.")
                        .optionalText(
                                "verify",
                                "Share of the tasks, such as 0.1, that run again at another provider to compare outputs.")
                        .optionalFlag("queue", "Wait for offers if none suits now. Returns the job's id at once.")
                        .optionalFlag(
                                BackgroundCalls.ARGUMENT,
                                "Return the job's id at once, for swarm_status; or a handle for machine_output, if its image must be pulled."));
    }

    private static JobPolicy policy(ToolArguments arguments) {
        return JobPolicy.parse(
                arguments.flag("queue"),
                !arguments.has("tries"),
                arguments.text("verify", "0"),
                arguments.texts("repeat"));
    }

    /** All fields, with defaults for the arguments that are left out. */
    static ObjectNode fields(ToolArguments arguments, ObjectNode machine) {
        ObjectNode order = machine.objectNode()
                .put("line", arguments.text("command"))
                .put(
                        "count",
                        arguments.number(
                                "count", Math.max(1, arguments.texts("args").size())))
                .put("machines", arguments.number("machines", 4))
                .put("tries", arguments.number("tries", JobOrder.DEFAULT_TRIES))
                .put("micros_max", MachineTools.credits(arguments, "sum"));
        order.set("plan", Binding.write(plan(arguments)));
        order.set("policy", Binding.write(policy(arguments)));
        return order.set("machine", machine);
    }

    /** The fields of the arguments that are given, and the egress rules that the node's owner has now. */
    static ObjectNode changes(ToolArguments arguments, ObjectNode machine) {
        return RequestFields.select(
                fields(arguments, machine),
                Stream.concat(
                        Stream.of("/machine/allow"),
                        FIELDS.entrySet().stream()
                                .filter(each -> arguments.has(each.getKey()))
                                .flatMap(each -> each.getValue().stream())));
    }

    private static TaskPlan plan(ToolArguments arguments) {
        return new TaskPlan(
                true,
                arguments.texts("outputs"),
                TaskPlan.NONE.outputBytesMax(),
                TaskPlan.variables(arguments.texts("env")),
                arguments.text("setup"),
                arguments.texts("args"),
                arguments.text("checkpoint"),
                TaskPlan.NONE.checkpointSeconds(),
                arguments.number("task_seconds", 3_600),
                arguments.flag("cache_inputs"));
    }
}
