package io.omerta.sim.agents.llm;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.llm.ChatPort.Caller;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Recordings of a run. Only they make a run with language models repeatable: no temperature and no seed does. Shared by the
 * replications of a run, which go on at the same time.
 */
final class Cassette {
    private final String name;
    private final String recordOption;
    private final int lineVersion;
    private final Map<String, Recording> recordings = new TreeMap<>();

    /** One for each question: it is paid for once and has one answer, and others need not wait for it. */
    private final Map<String, Object> locks = new TreeMap<>();

    private final @Nullable Consumer<Recording> sink;

    /**
     * @param name for messages
     * @param recordOption how the user turns recording on
     * @param promptVersion of what is recorded from now on
     * @param sink keeps what is recorded from now on; null if nothing may be
     */
    Cassette(
            String name,
            String recordOption,
            int promptVersion,
            Collection<Recording> recordings,
            @Nullable Consumer<Recording> sink) {
        this.name = name;
        this.recordOption = recordOption;
        this.lineVersion = promptVersion > CommonDialect.FIRST_BOUNDED_VERSION ? promptVersion : Recording.VERSION;
        this.sink = sink;
        recordings.forEach(recording -> this.recordings.merge(
                recording.key(),
                recording,
                (earlier, later) -> earlier.isAnswered() && !later.isAnswered() ? earlier : later));
    }

    /** Puts recordings before a model, which is asked only for what is not recorded yet. */
    ChatPort before(@Nullable ChatPort model, Recording.Origin origin, Requests requests) {
        return (caller, request) -> answer(caller, request, model, origin, requests);
    }

    private ChatReply answer(
            Caller caller, ChatRequest request, @Nullable ChatPort model, Recording.Origin origin, Requests requests) {
        JsonNode canonical = request.canonical();
        String key = Recording.key(caller, canonical);
        requests.begin();
        Recording known;
        synchronized (lockOf(key)) {
            known = known(key);
            if (known == null || !known.isAnswered()) {
                if (known != null) {
                    requests.resume(caller, request, known);
                }
                if (model == null || sink == null) {
                    throw new UndecidedException(missing(caller, canonical));
                }
                int paidBefore = requests.paid();
                ChatReply reply;
                try {
                    reply = model.ask(caller, request);
                } catch (RuntimeException failure) {
                    if (requests.paid() > paidBefore) {
                        ChatReply none = new ChatReply(ChatReply.Ending.UNANSWERED, "", Json.object(), "", 0, 0);
                        keep(
                                new Recording(
                                        caller, origin, canonical, none, requests.made(), lineVersion, requests.paid()),
                                sink);
                    }
                    throw failure;
                }
                keep(
                        new Recording(
                                caller, origin, canonical, reply, requests.made(), lineVersion, requests.unanswered()),
                        sink);
                return reply;
            }
        }
        requests.replay(caller, request, known);
        return known.reply();
    }

    private synchronized Object lockOf(String key) {
        return locks.computeIfAbsent(key, any -> new Object());
    }

    private synchronized @Nullable Recording known(String key) {
        return recordings.get(key);
    }

    private synchronized void keep(Recording recording, Consumer<Recording> to) {
        recordings.put(recording.key(), recording);
        to.accept(recording);
    }

    private synchronized String missing(Caller caller, JsonNode request) {
        StringBuilder message = new StringBuilder("no recording answers agent ")
                .append(caller)
                .append(" in ")
                .append(name);
        Recording nearest = recordings.values().stream()
                .filter(Recording::isAnswered)
                .min(Comparator.comparingInt((Recording recording) -> distance(recording, caller, request)))
                .orElse(null);
        if (nearest == null) {
            message.append(", which is empty");
        } else {
            message.append("; the nearest recording is of agent ")
                    .append(nearest.caller())
                    .append(":\n")
                    .append(RequestDifference.of(nearest.request(), request));
        }
        return message.append("\nrecord what is missing with ")
                .append(recordOption)
                .toString();
    }

    /** The same agent counts more than the same moment, and that more than the same words. */
    private static int distance(Recording recording, Caller caller, JsonNode request) {
        int distance = recording.caller().agent().equals(caller.agent()) ? 0 : 1 << 24;
        distance += recording.caller().attempt() == caller.attempt() ? 0 : 1 << 20;
        distance += (int) Math.min(1 << 10, Math.abs(recording.caller().ordinal() - caller.ordinal())) << 8;
        return distance + Math.min(255, RequestDifference.count(recording.request(), request));
    }
}
