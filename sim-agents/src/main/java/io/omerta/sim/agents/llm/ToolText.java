package io.omerta.sim.agents.llm;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/** Lists tools for a message. Local servers use a schema only as a grammar and never show it to the model. Cassettes hash this text. */
final class ToolText {
    private ToolText() {}

    static String of(List<ChatTool> tools) {
        StringBuilder text = new StringBuilder(
                "Call one of these tools, or answer {\"choice\": {\"action\": NAME, FIELD: VALUE, ...}} with all its fields.");
        for (ChatTool tool : tools) {
            text.append('\n').append(tool.name()).append(": ").append(tool.description());
            for (Map.Entry<String, JsonNode> field :
                    tool.schema().path("properties").properties()) {
                text.append("\n  ")
                        .append(field.getKey())
                        .append(": ")
                        .append(field.getValue().path("description").asText());
            }
        }
        return text.toString();
    }
}
