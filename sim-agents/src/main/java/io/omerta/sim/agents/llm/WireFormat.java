package io.omerta.sim.agents.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How requests and answers look on the wire. */
interface WireFormat {
    /** Path of the request below the server's base address. */
    String path();

    /**
     * Headers of the request, beside those of HTTP.
     *
     * @param key of the user, or "" if there is none
     */
    Map<String, String> headers(String key);

    ObjectNode body(ChatRequest request);

    /** Removes what holds the model to a schema from a request. */
    void removeSchema(ObjectNode body);

    /** Whether the server says that this answer must be discarded. */
    default boolean isVoid(JsonNode body) {
        return false;
    }

    /**
     * Reads the body of an answer with status 200.
     *
     * @throws MalformedAnswerException if it is not of this format
     */
    ChatReply reply(JsonNode body);

    /** An answer that is not of the format. */
    final class MalformedAnswerException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        MalformedAnswerException(String message) {
            super(message);
        }
    }

    static WireFormat of(ModelSettings settings) {
        OpenAiServer server = new OpenAiServer(settings.baseUrl());
        return switch (settings.api()) {
            case ANTHROPIC -> new AnthropicMessages();
            case OPENAI -> new OpenAiChat(
                    server, settings.structuredOutput() || server.needsStructuredOutput(), server.hasNewerModels());
            case OPENAI_RESPONSES -> new OpenAiResponses(server);
        };
    }

    /**
     * How to ask instead, after the server has refused a request as malformed.
     *
     * @param reason what it said
     * @return null if there is no other way
     */
    default @Nullable WireFormat afterRefusal(String reason) {
        return null;
    }

    /** How to ask instead, after a model has answered without choosing; null if there is no other way. */
    default @Nullable WireFormat afterTalk() {
        return null;
    }

    /** The address of a request. A base that ends with the path, or with the version that it begins with, does not get that twice. */
    default URI address(URI base) {
        String query = base.getRawQuery() == null ? "" : "?" + base.getRawQuery();
        String text = base.toString().substring(0, base.toString().length() - query.length());
        String server = text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
        String given = base.getRawPath().replaceFirst("/$", "");
        if (given.endsWith(path())) {
            return URI.create(server + query);
        }
        return URI.create(server + (given.endsWith("/v1") ? path().replaceFirst("^/v1/", "/") : path()) + query);
    }

    /** A part of an answer that must be there. */
    static JsonNode part(JsonNode object, String name) {
        JsonNode part = object.get(name);
        if (part == null || part.isNull()) {
            throw new MalformedAnswerException("it has no \"" + name + "\"");
        }
        return part;
    }

    /** The text of a message, which is a string or a list of parts. Other parts, such as the model's reasoning, are left out. */
    static String text(JsonNode content) {
        if (!content.isArray()) {
            return content.asText("");
        }
        StringBuilder text = new StringBuilder();
        for (JsonNode part : content) {
            if (part.isTextual()) {
                text.append(part.asText());
            } else if (part.path("type").asText().equals("text")) {
                text.append(part.path("text").asText(""));
            }
        }
        return text.toString();
    }
}
