package io.omerta.sim.agents.llm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.ChatReply.Ending;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Chat completions as OpenAI defines them and many servers speak them (platform.openai.com/docs/api-reference/chat). The
 * base address ends with the version, such as http://localhost:11434/v1.
 *
 * <p>Servers differ in how they let a model be held to a choice: as a tool that it must use, or by the schema of its answer. What
 * a server needs follows from its address, and otherwise from what it says to the first request.
 *
 * @param structured whether a choice is an answer of a schema, instead of a tool
 * @param newerName whether the longest answer has the name that newer models ask for
 */
record OpenAiChat(OpenAiServer server, boolean structured, boolean newerName) implements WireFormat {

    @Override
    public String path() {
        return "/chat/completions";
    }

    @Override
    public Map<String, String> headers(String key) {
        return server.headers(key);
    }

    @Override
    public @Nullable WireFormat afterRefusal(String reason) {
        String said = reason.toLowerCase(Locale.ROOT);
        boolean otherName = said.contains("max_completion_tokens") || said.contains("max_tokens");
        boolean noTools = !structured
                && (said.contains("tool") || said.contains("reasoning_effort") || said.contains("/v1/responses"));
        OpenAiChat other = new OpenAiChat(server, structured || noTools, newerName || otherName);
        return other.equals(this) ? null : other;
    }

    @Override
    public @Nullable WireFormat afterTalk() {
        return structured ? null : new OpenAiChat(server, true, newerName);
    }

    @Override
    public ObjectNode body(ChatRequest request) {
        ModelSettings settings = request.settings();
        ObjectNode body = Json.object();
        body.put("model", settings.model());
        body.put(newerName ? "max_completion_tokens" : "max_tokens", settings.longestAnswer());
        if (settings.temperature() != null) {
            body.put("temperature", settings.temperature());
        }
        if (settings.reasoningEffort() != null) {
            body.put("reasoning_effort", settings.reasoningEffort());
        }
        server.requestCaching(body, request);
        ArrayNode messages = body.putArray("messages");
        messages.addObject().put("role", "system").put("content", request.system());
        messages.addObject().put("role", "user").put("content", request.user());
        if (structured) {
            ObjectNode format = body.putObject("response_format").put("type", "json_schema");
            StructuredChoice.describe(
                    format.putObject("json_schema")
                            .put("name", "decision")
                            .put("strict", true)
                            .putObject("schema"),
                    request.tools());
            return body;
        }
        ArrayNode tools = body.putArray("tools");
        for (ChatTool tool : request.tools()) {
            tools.addObject()
                    .put("type", "function")
                    .putObject("function")
                    .put("name", tool.name())
                    .put("description", tool.description())
                    .set("parameters", tool.schema());
        }
        body.put("tool_choice", "required");
        body.put("parallel_tool_calls", false);
        return body;
    }

    @Override
    public void removeSchema(ObjectNode body) {
        body.remove(List.of("response_format", "tools", "tool_choice", "parallel_tool_calls"));
    }

    @Override
    public ChatReply reply(JsonNode body) {
        JsonNode choice = WireFormat.part(body, "choices").path(0);
        JsonNode message = WireFormat.part(choice, "message");
        JsonNode usage = WireFormat.part(body, "usage");
        JsonNode function = message.path("tool_calls").path(0).path("function");
        String text = WireFormat.text(message.path("content"));
        StructuredChoice answer = StructuredChoice.of(text);
        boolean usesTool = !function.isMissingNode();
        Ending ending = ending(choice.path("finish_reason").asText(), message, usesTool || answer.isMade());
        return new ChatReply(
                ending,
                usesTool ? function.path("name").asText() : answer.action(),
                ending != Ending.CHOSE ? Json.object() : usesTool ? arguments(function) : answer.arguments(),
                usesTool || ending != Ending.CHOSE ? text : "",
                WireFormat.part(usage, "prompt_tokens").asLong(),
                WireFormat.part(usage, "completion_tokens").asLong(),
                new ChatReply.Cached(
                        usage.at("/prompt_tokens_details/cached_tokens").asLong(),
                        usage.at("/prompt_tokens_details/cache_write_tokens").asLong()));
    }

    private static Ending ending(String finish, JsonNode message, boolean chose) {
        if (finish.equals("length")) {
            return Ending.CUT_OFF;
        }
        if (finish.equals("content_filter") || message.hasNonNull("refusal")) {
            return Ending.REFUSED;
        }
        return chose ? Ending.CHOSE : Ending.TALKED;
    }

    /** They are a text that holds JSON; what a model writes there need not be any, and is then checked as it stands. */
    private static JsonNode arguments(JsonNode function) {
        String text = WireFormat.part(function, "arguments").asText();
        try {
            return Json.read(text);
        } catch (JsonProcessingException e) {
            return Json.object().put("not_json", text);
        }
    }
}
