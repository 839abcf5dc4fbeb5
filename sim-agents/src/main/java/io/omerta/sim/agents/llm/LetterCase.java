package io.omerta.sim.agents.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Servers do not guarantee the letter case of enum values, even with structured output. */
public final class LetterCase {
    private LetterCase() {}

    /** The only option that differs from a word in letter case alone, or else the word. */
    public static String match(String word, List<String> options) {
        List<String> alike = options.stream().filter(word::equalsIgnoreCase).toList();
        return alike.size() == 1 ? alike.get(0) : word;
    }

    /** The reply with its tool and enum values spelled as the tools spell them. */
    static ChatReply corrected(ChatReply reply, List<ChatTool> tools) {
        List<String> names = tools.stream().map(ChatTool::name).toList();
        int chosen = names.indexOf(match(reply.tool(), names));
        if (chosen < 0 || !reply.arguments().isObject()) {
            return reply;
        }
        ObjectNode arguments = reply.arguments().deepCopy();
        for (Map.Entry<String, JsonNode> given : reply.arguments().properties()) {
            if (given.getValue().isTextual()) {
                List<String> options = new ArrayList<>();
                tools.get(chosen)
                        .schema()
                        .path("properties")
                        .path(given.getKey())
                        .path("enum")
                        .forEach(option -> options.add(option.asText()));
                arguments.put(given.getKey(), match(given.getValue().asText(), options));
            }
        }
        return new ChatReply(
                reply.ending(),
                names.get(chosen),
                arguments,
                reply.text(),
                reply.inputTokens(),
                reply.outputTokens(),
                reply.cached());
    }
}
