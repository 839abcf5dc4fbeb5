package io.omerta.sim.agents.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.agents.llm.ModelSettings.Api;
import io.omerta.sim.agents.llm.ModelSettings.Prices;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenAiServerTest {
    @ParameterizedTest
    @CsvSource({
        "https://api.openai.com/v1, max_completion_tokens, response_format",
        "https://eu.api.openai.com/v1, max_completion_tokens, response_format",
        "https://mine.openai.azure.com/openai/v1, max_completion_tokens, response_format",
        "http://localhost:11434/v1, max_tokens, response_format",
        "http://localhost:8000/v1, max_tokens, tools",
    })
    void anAddressTellsHowItsModelsAreAsked(String address, String length, String form) {
        ModelSettings settings = settings(address);
        var body = WireFormat.of(settings).body(new ChatRequest(settings, "", "", List.of()));

        assertEquals(List.of(true, true), List.of(body.has(length), body.has(form)), body.toString());
    }

    @Test
    void azureWantsItsKeyUnderItsOwnName() {
        assertEquals(
                Map.of("api-key", "k"),
                WireFormat.of(settings("https://mine.openai.azure.com/openai/v1"))
                        .headers("k"));
        assertEquals(
                Map.of("authorization", "Bearer k"),
                WireFormat.of(settings("https://eu.api.openai.com/v1")).headers("k"));
    }

    @Test
    void aQueryStaysBehindThePath() {
        URI base = URI.create("https://mine.openai.azure.com/openai/deployments/small?api-version=2024-10-21");

        assertEquals(
                "https://mine.openai.azure.com/openai/deployments/small/chat/completions?api-version=2024-10-21",
                WireFormat.of(settings(base.toString())).address(base).toString());
    }

    @ParameterizedTest
    @CsvSource({
        "ANTHROPIC, http://a:1, http://a:1/v1/messages",
        "ANTHROPIC, http://a:1/v1, http://a:1/v1/messages",
        "ANTHROPIC, http://a:1/proxy/v1/, http://a:1/proxy/v1/messages",
        "ANTHROPIC, http://a:1/v1/messages, http://a:1/v1/messages",
        "ANTHROPIC, http://v1, http://v1/v1/messages",
        "ANTHROPIC, http://a/dev1, http://a/dev1/v1/messages",
        "OPENAI, http://a/v1/chat/completions?b=c, http://a/v1/chat/completions?b=c",
        "OPENAI, http://a/chat, http://a/chat/chat/completions",
        "OPENAI_RESPONSES, http://a/v1/responses/, http://a/v1/responses",
    })
    void anAddressMayBeGivenAsServersPrintIt(Api api, URI base, String asked) {
        ModelSettings settings = new ModelSettings(api, base, "some", null, 100, null, 1000, 1, new Prices(0, 0));

        assertEquals(asked, WireFormat.of(settings).address(base).toString());
    }

    private static ModelSettings settings(String address) {
        return new ModelSettings(Api.OPENAI, URI.create(address), "some", null, 100, null, 1000, 1, new Prices(0, 0));
    }
}
