package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.VmLostException;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The node's advice names the options and commands of the command line. This puts a model's arguments and tools in their place. */
final class ToolAdvice {
    private static final Map<String, String> ARGUMENTS = Map.ofEntries(
            Map.entry("time", "minutes"),
            Map.entry("memory", "memory_mib"),
            Map.entry("disk", "disk_mib"),
            Map.entry("price-max", "price_max"),
            Map.entry("from", "providers"),
            Map.entry("task-time", "task_seconds"),
            Map.entry("in", "inputs"),
            Map.entry("output", "outputs"),
            Map.entry("args-from", "args"),
            Map.entry("stored-inputs", "stored_inputs"),
            Map.entry("sum", "sum"),
            Map.entry("count", "count"),
            Map.entry("env", "env"),
            Map.entry("setup", "setup"),
            Map.entry("checkpoint", "checkpoint"),
            Map.entry("queue", "queue"),
            Map.entry("repeat", "repeat"),
            Map.entry("verify", "verify"));

    private static final Map<String, String> TOOLS = Map.of(
            "machine list", "machine_list",
            "machine offers", "machine_offers",
            "machine extend", "machine_extend",
            "machine copy", "machine_download",
            "machine image remove", "machine_image_remove",
            "swarm list", "swarm_status",
            "swarm end", "swarm_end",
            "swarm retry", "swarm_retry");

    /** Of answers. No output of a VM is among them. */
    private static final Set<String> FIELDS =
            Set.of("error", "waiting_for", "last_events", "problem", "renewal_problem", "progress", "lost");

    /** Advice that a model cannot follow. */
    private static final Pattern UNAVAILABLE = Pattern.compile(
            ",? (or )?(leave it out with|use|queue for one with) --(exclude|wait)\\b| \\(in a program: \\w+\\)|cd .* && (?=omerta swarm retry)|omit --arch or "
                    + "|; [^;]*omerta swarm end --forget ID\"");

    private static final Pattern COMMAND =
            Pattern.compile("\"?omerta (" + String.join("|", TOOLS.keySet()) + ")( [0-9a-f]+\\b)?\"?");
    private static final Pattern HOURS = Pattern.compile("--time ([0-9]{1,4})h");
    private static final Pattern OPTION = Pattern.compile("(?<![\\w/-])--([a-z]+(?:-[a-z]+)*)");
    private static final JsonMapper JSON = new JsonMapper();

    private ToolAdvice() {}

    static String reworded(String text) {
        String left = UNAVAILABLE.matcher(text).replaceAll("");
        left = HOURS.matcher(left).replaceAll(hours -> "--time " + 60 * Integer.parseInt(hours.group(1)));
        left = COMMAND.matcher(left).replaceAll(ToolAdvice::tool);
        return OPTION.matcher(left).replaceAll(option -> ARGUMENTS.getOrDefault(option.group(1), option.group()));
    }

    private static String tool(MatchResult command) {
        return TOOLS.get(command.group(1)) + (command.group(2) == null ? "" : " for" + command.group(2));
    }

    /** The tool with reworded progress, errors and advice in its answers. */
    static AgentTool around(AgentTool tool) {
        return tool.with((arguments, say) -> {
            try {
                return inFields(tool.action().run(arguments, line -> say.accept(reworded(line))));
            } catch (VmLostException lost) {
                throw new VmLostException(reworded(String.valueOf(lost.getMessage())));
            } catch (RentException | IOException | IllegalArgumentException e) {
                String message = String.valueOf(e.getMessage());
                if (reworded(message).equals(message)) {
                    throw e;
                }
                throw new ToolException(reworded(message));
            }
        });
    }

    private static String inFields(String answer) throws IOException {
        return answer.startsWith("{") && (answer.contains("--") || answer.contains("omerta "))
                ? reworded(JSON.readTree(answer), false).toPrettyString()
                : answer;
    }

    private static JsonNode reworded(JsonNode value, boolean isAdvice) {
        if (value instanceof ObjectNode object) {
            object.properties()
                    .forEach(field -> field.setValue(reworded(field.getValue(), FIELDS.contains(field.getKey()))));
        } else if (value.isArray()) {
            return JSON.createArrayNode()
                    .addAll(value.valueStream()
                            .map(item -> reworded(item, isAdvice))
                            .toList());
        }
        return isAdvice && value.isTextual() ? JSON.getNodeFactory().textNode(reworded(value.asText())) : value;
    }
}
