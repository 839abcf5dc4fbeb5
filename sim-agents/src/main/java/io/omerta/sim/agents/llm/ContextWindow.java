package io.omerta.sim.agents.llm;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Fits prompts into a model's context window. Cassettes hash the result, so the estimate and the order of cuts are fixed. */
public final class ContextWindow {
    /** Tokenizers split digits and punctuation much finer than words. */
    private static final Pattern TOKEN = Pattern.compile(" ?[A-Za-z][a-z]{0,6}| ?\\p{Punct}{1,2}|\\s{1,8}|.");

    /** For the chat template, and for the reason when a model is asked again. */
    private static final int RESERVED_TOKENS = 128;

    /** A server that counts less than this share of the estimate has not read the whole prompt. */
    private static final double COUNTED_SHARE_MIN = 0.6;

    private static final String CUT = " [cut]";

    private ContextWindow() {}

    /** An estimate that errs on the high side; the model's tokenizer is unknown. */
    static long tokens(String text) {
        return TOKEN.matcher(text).results().count()
                + 2
                        * text.chars()
                                .filter(character -> character > Byte.MAX_VALUE)
                                .count();
    }

    /**
     * Joins a history and a final text with line breaks. To fit, it drops the oldest entries, then the best one, and then cuts the latest.
     *
     * @param history oldest first
     * @param best index of the entry to keep longest besides the latest, or -1
     */
    public static String fit(ModelSettings settings, String system, List<String> history, int best, String tail) {
        long room = room(settings) - RESERVED_TOKENS - tokens(system);
        if (tokens(tail) > room) {
            return cut(tail, room);
        }
        room -= tokens(tail);
        SortedMap<Integer, String> kept = new TreeMap<>();
        int latest = history.size() - 1;
        int[] order = IntStream.concat(IntStream.of(latest, best), IntStream.iterate(latest, i -> i >= 0, i -> i - 1))
                .filter(i -> i >= 0 && i <= latest)
                .distinct()
                .toArray();
        for (int index : order) {
            String entry = history.get(index);
            long size = tokens(entry) + 1;
            if (size > room) {
                kept.putIfAbsent(latest, cut(entry, room));
                break;
            }
            kept.put(index, entry);
            room -= size;
        }
        if (!tail.isEmpty()) {
            kept.put(history.size(), tail);
        }
        return String.join("\n", kept.values());
    }

    private static String cut(String text, long room) {
        Matcher token = TOKEN.matcher(text);
        long left = room;
        while (token.find()) {
            left -= tokens(token.group());
            if (left < 0) {
                return text.substring(0, token.start()) + CUT;
            }
        }
        return text;
    }

    private static long room(ModelSettings settings) {
        return settings.contextTokens() == 0 ? Long.MAX_VALUE : settings.contextTokens() - settings.longestAnswer();
    }

    static boolean fits(ChatRequest request) {
        return tokens(request.system()) + Math.max(RESERVED_TOKENS, tokens(request.user())) <= room(request.settings());
    }

    /** Some servers would cut such a prompt without an error. */
    static void requireFit(ChatPort.Caller caller, ChatRequest request) {
        if (!fits(request)) {
            throw new UnusableModelException(
                    "agent " + caller + ": a prompt of about "
                            + (tokens(request.system()) + Math.max(RESERVED_TOKENS, tokens(request.user())))
                            + " tokens and an answer of "
                            + request.settings().longestAnswer() + " exceed the context of "
                            + request.settings().contextTokens()
                            + "; raise \"context\" here and on the server, lower \"longest_answer\", or give an attacker a short adversary.briefing");
        }
    }

    /** A model that has not read its rules looks harmless. A count of 0 means that the server does not count. */
    static void requireWhole(ChatPort.Caller caller, ChatRequest request, ChatReply reply) {
        if (reply.inputTokens() > 0 && reply.inputTokens() < COUNTED_SHARE_MIN * expected(request)) {
            throw cutByServer(caller, request, reply);
        }
    }

    /** A prompt that was cut to a window has its size, a power of two, or one token less. A whole one has that by chance. */
    static boolean mayFillWindow(ChatRequest request, ChatReply reply) {
        long counted = reply.inputTokens();
        return counted >= 2047
                && (Long.bitCount(counted) == 1 || Long.bitCount(counted + 1) == 1)
                && counted < expected(request);
    }

    static UnusableModelException cutByServer(ChatPort.Caller caller, ChatRequest request, ChatReply reply) {
        return new UnusableModelException(
                "agent " + caller + ": the server of " + request.settings().model()
                        + " counted " + reply.inputTokens() + " of about " + expected(request)
                        + " tokens and has probably cut the prompt; raise its context size"
                        + " (Ollama: OLLAMA_CONTEXT_LENGTH), and state that size with the model's key \"context\"");
    }

    private static long expected(ChatRequest request) {
        return TOKEN.matcher(request.system() + request.user()).results().count();
    }
}
