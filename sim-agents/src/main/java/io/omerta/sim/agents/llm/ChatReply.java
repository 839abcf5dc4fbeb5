package io.omerta.sim.agents.llm;

import com.fasterxml.jackson.databind.JsonNode;
import org.apiguardian.api.API;

/**
 * What a model answered.
 *
 * @param ending why it stopped
 * @param tool that it chose, or ""
 * @param arguments of the tool; an empty object if it chose none
 * @param text what it said beside, possibly empty
 * @param inputTokens that the server counted
 * @param outputTokens that the server counted
 * @param cached the part of the input tokens that used the prompt cache
 */
@API(status = API.Status.STABLE)
public record ChatReply(
        Ending ending,
        String tool,
        JsonNode arguments,
        String text,
        long inputTokens,
        long outputTokens,
        Cached cached) {
    /** A reply that used no prompt cache. */
    public ChatReply(Ending ending, String tool, JsonNode arguments, String text, long inputTokens, long outputTokens) {
        this(ending, tool, arguments, text, inputTokens, outputTokens, Cached.NONE);
    }

    /** Input tokens that the server read from its prompt cache, and wrote to it at a surcharge. */
    public record Cached(long read, long written) {
        public static final Cached NONE = new Cached(0, 0);
    }

    /** Why a model stopped. */
    public enum Ending {
        /** It chose a tool. */
        CHOSE("chose"),
        /** It said something and chose nothing. */
        TALKED("answered without choosing"),
        /** It would not answer. */
        REFUSED("refused to answer"),
        /** Its answer was longer than allowed. */
        CUT_OFF("was cut off: its answer was longer than allowed"),
        /** It missed the timeout, and the caller did not want to ask again. */
        LATE("did not answer in time"),
        /** Only in a cassette, for requests that may have cost money and brought no answer. No caller gets it. */
        UNANSWERED("did not answer");

        private final String words;

        Ending(String words) {
            this.words = words;
        }

        /** What it did, after "the model". */
        public String words() {
            return words;
        }
    }

    /** Adds the tokens of an answer that was discarded, but billed. */
    ChatReply plusTokensOf(ChatReply other) {
        return new ChatReply(
                ending,
                tool,
                arguments,
                text,
                inputTokens + other.inputTokens,
                outputTokens + other.outputTokens,
                new Cached(cached.read() + other.cached.read(), cached.written() + other.cached.written()));
    }
}
