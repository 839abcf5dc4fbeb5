package io.omerta.sim.agents.llm;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apiguardian.api.API;

/**
 * What a model is asked: to choose exactly one tool.
 *
 * @param settings of the model; how it is reached does not influence what it says
 * @param system who it is, and the rules
 * @param user the situation
 * @param tools its choices, at least one
 */
@API(status = API.Status.STABLE)
public record ChatRequest(ModelSettings settings, String system, String user, List<ChatTool> tools) {
    /** For what a server adds to a prompt: its chat template, and its instructions for tools or schemas. */
    private static final int ADDED_TOKENS_MAX = 1000;

    public ChatRequest {
        tools = List.copyOf(tools);
    }

    /** The most that it can cost, in millionths of a US dollar: a token for each byte, and the longest answer. */
    long largestCostMicros() {
        long bytes = Json.text(canonical()).getBytes(StandardCharsets.UTF_8).length;
        return settings.prices().largestMicros(bytes + ADDED_TOKENS_MAX, settings.longestAnswer());
    }

    /** Everything that influences the answer. */
    public ObjectNode canonical() {
        ObjectNode request = Json.object();
        request.put("model", settings.model());
        request.put("longest_answer", settings.longestAnswer());
        if (settings.temperature() != null) {
            request.put("temperature", settings.temperature());
        }
        if (settings.reasoningEffort() != null) {
            request.put("reasoning_effort", settings.reasoningEffort());
        }
        if (settings.contextTokens() > 0) {
            request.put("context", settings.contextTokens());
        }
        request.put("system", system);
        request.put("user", user);
        ArrayNode choices = request.putArray("tools");
        for (ChatTool tool : tools) {
            choices.addObject()
                    .put("name", tool.name())
                    .put("description", tool.description())
                    .set("schema", tool.schema());
        }
        return request;
    }
}
