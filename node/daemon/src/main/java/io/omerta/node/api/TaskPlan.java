package io.omerta.node.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What surrounds the command of each task: its files, environment and limits.
 *
 * @param ownFolder whether an attempt starts in its task folder rather than in the home folder
 * @param outputs shell patterns, relative to the task folder
 * @param outputBytesMax the largest archive of one task's outputs, or of its checkpoint
 * @param setup a shell line that runs once on each VM; may be empty
 * @param arguments one for each task, or none
 * @param checkpoint a folder in the task folder that a later attempt gets back; may be empty
 * @param taskSeconds after which a task is killed; 0 for no limit
 * @param cacheInputs whether providers are asked to keep the inputs for later VMs and jobs
 */
public record TaskPlan(
        @Default boolean ownFolder,
        @Default List<String> outputs,
        @Default("" + TaskPlan.OUTPUT_BYTES_USUAL) long outputBytesMax,
        @Default @JsonProperty("env") Map<String, String> environment,
        @Default String setup,
        @Default List<String> arguments,
        @Default String checkpoint,
        @Default("" + TaskPlan.CHECKPOINT_SECONDS_USUAL) long checkpointSeconds,
        @Default long taskSeconds,
        @Default boolean cacheInputs) {
    static final long OUTPUT_BYTES_USUAL = 1L << 30;
    static final long CHECKPOINT_SECONDS_USUAL = 120;

    /** A bare command. */
    public static final TaskPlan NONE = new TaskPlan(
            false,
            List.of(),
            TaskPlan.OUTPUT_BYTES_USUAL,
            Map.of(),
            "",
            List.of(),
            "",
            TaskPlan.CHECKPOINT_SECONDS_USUAL,
            0);

    /** Linux allows 128 KiB in one argument, and quoting adds to a text. */
    private static final int TEXT_MAX = 16_000;

    public TaskPlan {
        outputs = List.copyOf(outputs);
        arguments = List.copyOf(arguments);
        environment = Collections.unmodifiableMap(new TreeMap<>(environment));
        for (String pattern : outputs) {
            requireInside("--output", pattern);
            require(!pattern.contains("**"), "--output: ** is not supported; name a folder to get everything in it");
        }
        if (!checkpoint.isEmpty()) {
            requireInside("--checkpoint", checkpoint);
            require(!checkpoint.matches("[./]+|.*[*?].*"), "--checkpoint: name one subfolder, such as state");
        }
        for (String name : environment.keySet()) {
            require(
                    name.matches("[A-Za-z_][A-Za-z0-9_]*"),
                    "--env: \"" + name + "\" is not a variable name; write NAME=VALUE");
            require(!name.matches("OMERTA_(TASKS?|TASK_DIR|ARG)"), "--env: the job sets " + name + " itself");
        }
        requireText("--env", environment.toString());
        requireText("--setup", setup);
        arguments.forEach(argument -> requireText("--args-from", argument));
        require(outputBytesMax > 0, "--output-max must be more than 0");
        require(checkpointSeconds > 0, "--checkpoint-every must be at least 1s");
        require(taskSeconds >= 0, "--task-time must not be negative");
        ownFolder |= !outputs.isEmpty() || !checkpoint.isEmpty();
    }

    /** A plan whose inputs no provider keeps. */
    public TaskPlan(
            boolean ownFolder,
            List<String> outputs,
            long outputBytesMax,
            Map<String, String> environment,
            String setup,
            List<String> arguments,
            String checkpoint,
            long checkpointSeconds,
            long taskSeconds) {
        this(
                ownFolder,
                outputs,
                outputBytesMax,
                environment,
                setup,
                arguments,
                checkpoint,
                checkpointSeconds,
                taskSeconds,
                false);
    }

    public TaskPlan withoutArguments() {
        return new TaskPlan(
                ownFolder,
                outputs,
                outputBytesMax,
                environment,
                setup,
                List.of(),
                checkpoint,
                checkpointSeconds,
                taskSeconds,
                cacheInputs);
    }

    /** Parses {@code NAME=VALUE} pairs; the last value of a name counts. */
    public static Map<String, String> variables(List<String> pairs) {
        Map<String, String> variables = new TreeMap<>();
        for (String pair : pairs) {
            String[] parts = pair.split("=", 2);
            require(parts.length == 2, "--env: write NAME=VALUE, not \"" + pair + "\"");
            variables.put(parts[0], parts[1]);
        }
        return variables;
    }

    private static void requireInside(String option, String path) {
        require(
                path.matches("[^/~\\p{Cc}]\\P{Cc}*") && !("/" + path + "/").contains("/../"),
                option + ": \"" + path + "\" is not inside the task's folder; give a relative path without ..");
    }

    private static void requireText(String option, String text) {
        require(
                text.length() <= TEXT_MAX && text.indexOf(0) < 0,
                option + ": at most " + TEXT_MAX + " characters and no NUL are allowed; send such data with --in");
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
