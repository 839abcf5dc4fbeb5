package io.omerta.sim.agents.llm;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.llm.ChatPort.Caller;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Recordings of a run. Only they make a run with language models repeatable: no temperature and no seed does. Shared by the
 * replications of a run, which go on at the same time.
 */
final class Cassette {
    private final String name;
    private final Map<String, Recording> recordings = new TreeMap<>();

    /** Keys of the questions that a model is being asked. */
    private final Set<String> claimed = new TreeSet<>();

    private final @Nullable Consumer<Recording> sink;

    /**
     * @param name for messages
     * @param sink keeps what is recorded from now on; null if nothing may be
     */
    Cassette(String name, Collection<Recording> recordings, @Nullable Consumer<Recording> sink) {
        this.name = name;
        this.sink = sink;
        recordings.forEach(recording -> this.recordings.put(recording.key(), recording));
    }

    /** Puts recordings before a model, which is asked only for what is not recorded yet. */
    ChatPort before(@Nullable ChatPort model, Recording.Origin origin, Requests requests) {
        return (caller, request) -> answer(caller, request, model, origin, requests);
    }

    private ChatReply answer(
            Caller caller, ChatRequest request, @Nullable ChatPort model, Recording.Origin origin, Requests requests) {
        JsonNode canonical = request.canonical();
        String key = Recording.key(caller, canonical);
        Recording known = knownOrClaimed(key);
        requests.begin();
        if (known != null) {
            while (requests.made() < known.requests()) {
                requests.another(caller);
            }
            return known.reply();
        }
        try {
            if (model == null || sink == null) {
                throw new UndecidedException(missing(caller, canonical));
            }
            ChatReply reply = model.ask(caller, request);
            keep(new Recording(caller, origin, canonical, reply, requests.made()), sink);
            return reply;
        } finally {
            release(key);
        }
    }

    /** The recording, or null for the one thread that is to ask for it: a question is paid for once, and has one answer. */
    private synchronized @Nullable Recording knownOrClaimed(String key) {
        while (claimed.contains(key)) {
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException("interrupted while it waited for a language model");
            }
        }
        Recording known = recordings.get(key);
        if (known == null) {
            claimed.add(key);
        }
        return known;
    }

    private synchronized void keep(Recording recording, Consumer<Recording> to) {
        recordings.put(recording.key(), recording);
        to.accept(recording);
    }

    private synchronized void release(String key) {
        claimed.remove(key);
        notifyAll();
    }

    private synchronized String missing(Caller caller, JsonNode request) {
        StringBuilder message = new StringBuilder("no recording answers agent ")
                .append(caller)
                .append(" in ")
                .append(name);
        Recording nearest = recordings.values().stream()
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
        return message.append("\nrecord what is missing with --set agents.conversations.mode=record")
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
