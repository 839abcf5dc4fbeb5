package io.omerta.sim.agents.llm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.util.Map;
import java.util.TreeMap;

/** What can be told of a server of OpenAI's formats by its address. */
record OpenAiServer(URI address) {
    private static final int OLLAMA_PORT = 11434;

    private String host() {
        return String.valueOf(address.getHost());
    }

    /** OpenAI's own, in any region. */
    private boolean isOriginal() {
        return host().equals("api.openai.com") || host().endsWith(".api.openai.com");
    }

    private boolean isAzure() {
        return host().endsWith(".azure.com");
    }

    /** Whether it serves models that refuse the older name of the longest answer. */
    boolean hasNewerModels() {
        return isOriginal() || isAzure();
    }

    /** Whether its models cannot all be made to use a tool: newer ones think, and Ollama does not look at the wish. */
    boolean needsStructuredOutput() {
        return hasNewerModels() || address.getPort() == OLLAMA_PORT;
    }

    Map<String, String> headers(String key) {
        Map<String, String> headers = new TreeMap<>();
        if (!key.isEmpty()) {
            if (isAzure()) {
                headers.put("api-key", key);
            } else {
                headers.put("authorization", "Bearer " + key);
            }
        }
        return headers;
    }

    /** OpenAI routes requests with the same key to the same cache; llama.cpp has a switch, which other hosts may refuse. */
    void requestCaching(ObjectNode body, ChatRequest request) {
        if (!request.settings().promptCaching()) {
            return;
        }
        if (hasNewerModels()) {
            body.put("prompt_cache_key", Json.sha256(request.system()));
        } else if (request.settings().keyVariable() == null) {
            body.put("cache_prompt", true);
        }
    }
}
