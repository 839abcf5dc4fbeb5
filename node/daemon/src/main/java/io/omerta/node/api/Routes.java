package io.omerta.node.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Who answers which requests. The message of whatever a handler throws is for whoever asked. */
public final class Routes {
    /** Answers within the server's deadline. */
    @FunctionalInterface
    public interface Prompt<R> {
        JsonNode answer(R request) throws Exception;
    }

    /** Works for as long as the request's own limits or its connection last. */
    @FunctionalInterface
    public interface Lasting<R> {
        /** Gives the answer, or null if the connection is the handler's from now on. */
        @Nullable
        JsonNode answer(R request, Client client) throws Exception;
    }

    /** Throws if no request may be begun now. */
    @FunctionalInterface
    public interface Guard {
        void require();
    }

    enum Kind {
        PROMPT,
        LASTING,
        URGENT
    }

    record Route(Kind kind, Lasting<Request> handler) {}

    private final Map<Class<?>, Route> routes = new HashMap<>();

    public <R extends Request> Routes prompt(Class<R> type, Prompt<? super R> handler) {
        return add(type, new Route(Kind.PROMPT, (request, client) -> handler.answer(type.cast(request))));
    }

    public <R extends Request> Routes lasting(Class<R> type, Lasting<? super R> handler) {
        return add(type, new Route(Kind.LASTING, (request, client) -> handler.answer(type.cast(request), client)));
    }

    /** As {@link #lasting}, but taken however many of those there are: they need this one, or it ends them. */
    public <R extends Request> Routes urgent(Class<R> type, Lasting<? super R> handler) {
        return add(type, new Route(Kind.URGENT, (request, client) -> handler.answer(type.cast(request), client)));
    }

    /** Adds other routes, each behind a guard. */
    public Routes and(Routes others, Guard guard) {
        others.routes.forEach((type, route) -> add(type, new Route(route.kind(), (request, client) -> {
            guard.require();
            return route.handler().answer(request, client);
        })));
        return this;
    }

    public Routes and(Routes others) {
        return and(others, () -> {});
    }

    /** Prepares a lasting request. */
    @FunctionalInterface
    public interface Step<R> {
        void take(R request, Client client) throws Exception;
    }

    /** Puts a step in front of a route that is there. */
    public <R extends Request> Routes before(Class<R> type, Step<? super R> step) {
        Route route = Objects.requireNonNull(routes.get(type));
        routes.put(type, new Route(route.kind(), (request, client) -> {
            step.take(type.cast(request), client);
            return route.handler().answer(request, client);
        }));
        return this;
    }

    private Routes add(Class<?> type, Route route) {
        if (routes.putIfAbsent(type, route) != null) {
            throw new IllegalStateException(type + " has two routes");
        }
        return this;
    }

    Map<Class<?>, Route> all() {
        return Map.copyOf(routes);
    }
}
