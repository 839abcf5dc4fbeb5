package io.omerta.sim.agents.llm;

import java.net.URI;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Which language model, and how it is reached.
 *
 * @param api wire format of its server
 * @param baseUrl of the server, without the path of the format
 * @param model as the server calls it
 * @param keyVariable environment variable that holds the key; null if the server wants none
 * @param longestAnswer tokens
 * @param temperature null to leave it to the server; Anthropic's takes none
 * @param timeoutMillis for one answer
 * @param attempts how often a request is made before its failure counts, at least 1
 * @param prices for reports and budgets
 * @param reasoningEffort a level that the server knows; null for its default
 * @param promptCaching whether the server is asked to cache the system prompt
 * @param structuredOutput whether chat completions use a JSON Schema from the start, without trying tools
 * @param contextTokens what prompt and answer must fit together; 0 for no limit
 */
@API(status = API.Status.STABLE)
public record ModelSettings(
        Api api,
        URI baseUrl,
        String model,
        @Nullable String keyVariable,
        int longestAnswer,
        @Nullable Double temperature,
        long timeoutMillis,
        int attempts,
        Prices prices,
        @Nullable String reasoningEffort,
        boolean promptCaching,
        boolean structuredOutput,
        int contextTokens) {
    /** Without a limit on the context. */
    public ModelSettings(
            Api api,
            URI baseUrl,
            String model,
            @Nullable String keyVariable,
            int longestAnswer,
            @Nullable Double temperature,
            long timeoutMillis,
            int attempts,
            Prices prices,
            @Nullable String reasoningEffort,
            boolean promptCaching,
            boolean structuredOutput) {
        this(
                api,
                baseUrl,
                model,
                keyVariable,
                longestAnswer,
                temperature,
                timeoutMillis,
                attempts,
                prices,
                reasoningEffort,
                promptCaching,
                structuredOutput,
                0);
    }

    /** With the server's defaults for reasoning and caching. */
    public ModelSettings(
            Api api,
            URI baseUrl,
            String model,
            @Nullable String keyVariable,
            int longestAnswer,
            @Nullable Double temperature,
            long timeoutMillis,
            int attempts,
            Prices prices) {
        this(
                api,
                baseUrl,
                model,
                keyVariable,
                longestAnswer,
                temperature,
                timeoutMillis,
                attempts,
                prices,
                null,
                false,
                false);
    }

    /** Whether its server wants a key or money. */
    public boolean isHosted() {
        return keyVariable != null || !prices.isNone();
    }

    /** Wire formats. */
    public enum Api {
        /** Anthropic's Messages. */
        ANTHROPIC,
        /** Chat completions as OpenAI has them, and with it Ollama, vLLM and many others. */
        OPENAI,
        /** OpenAI's newer interface, Responses. */
        OPENAI_RESPONSES
    }

    /**
     * Prices in millionths of a US dollar for a thousand tokens, which is a thousandth of a dollar for a million.
     *
     * @param inputMicros of what the model reads
     * @param outputMicros of what it writes
     * @param cachedMicros of what it reads from the prompt cache
     * @param areStated whether the first two are known, which a budget in dollars needs; a stated price may be 0
     */
    public record Prices(long inputMicros, long outputMicros, long cachedMicros, boolean areStated) {
        /** Prices of which 0 stands for an unknown one. */
        public Prices(long inputMicros, long outputMicros, long cachedMicros) {
            this(inputMicros, outputMicros, cachedMicros, inputMicros > 0 && outputMicros > 0);
        }

        /** Without a discount for cached tokens. */
        public Prices(long inputMicros, long outputMicros) {
            this(inputMicros, outputMicros, inputMicros);
        }

        /** Whether nothing is known of them. */
        public boolean isNone() {
            return inputMicros == 0 && outputMicros == 0;
        }

        /** The most that so many tokens can cost, whatever the cache does. */
        long largestMicros(long inputTokens, long outputTokens) {
            long input = Math.max(inputTokens * inputMicros * 5 / 4, inputTokens * cachedMicros);
            return (input + outputTokens * outputMicros + 999) / 1000;
        }

        /** What a reply costs, rounded up. Writing to the cache costs a quarter more than other input. */
        long costMicros(ChatReply reply) {
            ChatReply.Cached cached = reply.cached();
            long input = (reply.inputTokens() - cached.read()) * inputMicros
                    + cached.read() * cachedMicros
                    + cached.written() * inputMicros / 4;
            return (input + reply.outputTokens() * outputMicros + 999) / 1000;
        }
    }
}
