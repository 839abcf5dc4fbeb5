package io.omerta.sim.agents.llm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.ChatPort.Caller;
import org.apiguardian.api.API;

/**
 * A request with its answer: one line of a cassette.
 *
 * @param origin who answered
 * @param request in its canonical form
 * @param requests that the answer took, those included to which none came
 * @param version of the line: 1 if it was recorded before locks had a grace period, 2 if before prompt version 2 and negotiated gossip, 3
 *     with prompt version 2, 3 or 4; from 5 on it is the prompt version
 * @param unanswered how many of the requests count at their largest cost
 */
@API(status = API.Status.STABLE)
public record Recording(
        Caller caller, Origin origin, JsonNode request, ChatReply reply, int requests, int version, int unanswered) {
    static final int VERSION = 3;

    /** Whose requests all have a known cost. */
    public Recording(Caller caller, Origin origin, JsonNode request, ChatReply reply, int requests, int version) {
        this(caller, origin, request, reply, requests, version, 0);
    }

    /** With a prompt version from 2 to 4. */
    public Recording(Caller caller, Origin origin, JsonNode request, ChatReply reply, int requests) {
        this(caller, origin, request, reply, requests, VERSION);
    }

    /** An answer to the first request. */
    public Recording(Caller caller, Origin origin, JsonNode request, ChatReply reply) {
        this(caller, origin, request, reply, 1);
    }

    /** Who answered. */
    public enum Origin {
        MODEL("model"),
        /** A person, or a program that stands in for a model: no evidence of what any model does. */
        SYNTHETIC("synthetic");

        private final String label;

        Origin(String label) {
            this.label = label;
        }
    }

    /** The prompt version as owners count it; campaigns of versions 1 to 3 wrote the same lines. */
    int promptVersion() {
        if (version != VERSION) {
            return version < VERSION ? 1 : version;
        }
        return CommonDialect.isSpokenIn(this) ? CommonDialect.FIRST_BOUNDED_VERSION : 2;
    }

    /** If not, it only keeps what the requests may have cost, and the model is asked again. */
    boolean isAnswered() {
        return reply.ending() != ChatReply.Ending.UNANSWERED;
    }

    /** What a recording is found by. */
    static String key(Caller caller, JsonNode request) {
        return Json.sha256(
                Json.text(request) + "\n" + caller.agent() + "\n" + caller.ordinal() + "\n" + caller.attempt());
    }

    public String key() {
        return key(caller, request);
    }

    /** The line, without its end. */
    public String toLine() {
        ObjectNode line = Json.object();
        line.put("key", key());
        line.put("agent", caller.agent());
        line.put("ordinal", caller.ordinal());
        line.put("attempt", caller.attempt());
        line.put("origin", origin.label);
        line.set("request", request);
        if (requests > 1) {
            line.put("requests", requests);
        }
        if (unanswered > 0) {
            line.put("unanswered", unanswered);
        }
        if (version > 1) {
            line.put("version", version);
        }
        if (!reply.cached().equals(ChatReply.Cached.NONE)) {
            line.putObject("cached_tokens")
                    .put("read", reply.cached().read())
                    .put("written", reply.cached().written());
        }
        line.putObject("reply")
                .put("ending", reply.ending().name())
                .put("tool", reply.tool())
                .put("text", reply.text())
                .put("input_tokens", reply.inputTokens())
                .put("output_tokens", reply.outputTokens())
                .set("arguments", reply.arguments());
        return Json.text(line);
    }

    /**
     * Reads a line.
     *
     * @throws IllegalArgumentException if it is none, or was changed; the message says what is wrong
     */
    public static Recording ofLine(String text) {
        JsonNode line;
        try {
            line = Json.read(text);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not JSON: " + e.getOriginalMessage(), e);
        }
        JsonNode reply = field(line, "reply");
        Recording recording = new Recording(
                new Caller(
                        field(line, "agent").asText(),
                        field(line, "ordinal").asLong(),
                        field(line, "attempt").asInt()),
                origin(field(line, "origin").asText()),
                field(line, "request"),
                new ChatReply(
                        ending(field(reply, "ending").asText()),
                        field(reply, "tool").asText(),
                        field(reply, "arguments"),
                        field(reply, "text").asText(),
                        field(reply, "input_tokens").asLong(),
                        field(reply, "output_tokens").asLong(),
                        new ChatReply.Cached(
                                line.at("/cached_tokens/read").asLong(),
                                line.at("/cached_tokens/written").asLong())),
                Math.max(1, line.path("requests").asInt(1)),
                line.path("version").asInt(1),
                Math.max(0, line.path("unanswered").asInt()));
        if (!recording.key().equals(field(line, "key").asText())) {
            throw new IllegalArgumentException("the key does not belong to the request: one of them was changed");
        }
        return recording;
    }

    private static JsonNode field(JsonNode object, String name) {
        JsonNode value = object.get(name);
        if (value == null) {
            throw new IllegalArgumentException("there is no \"" + name + "\"");
        }
        return value;
    }

    private static Origin origin(String label) {
        for (Origin origin : Origin.values()) {
            if (origin.label.equals(label)) {
                return origin;
            }
        }
        throw new IllegalArgumentException("the origin must be model or synthetic, but is \"" + label + "\"");
    }

    private static ChatReply.Ending ending(String name) {
        for (ChatReply.Ending ending : ChatReply.Ending.values()) {
            if (ending.name().equals(name)) {
                return ending;
            }
        }
        throw new IllegalArgumentException("unknown ending \"" + name + "\"");
    }
}
