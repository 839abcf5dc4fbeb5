package io.omerta.sim.agents.llm;

import io.omerta.http.rules.RetryRule;
import io.omerta.http.rules.ServerReason;
import io.omerta.sim.agents.decision.UndecidedException;
import java.util.OptionalLong;
import java.util.function.LongConsumer;

/**
 * Asks again after failures that may pass. It is the only layer that repeats a model's requests, because each attempt counts against
 * the budgets and a malformed answer is repeated too.
 */
final class Retry {
    /** Whoever is to wait longer than this is better told. */
    private static final long LONGEST_WISH_MILLIS = 3_600_000;

    private Retry() {}

    /**
     * @param pause lets a number of milliseconds pass
     * @param requests is told of each but the first
     */
    static ChatPort before(ChatPort model, LongConsumer pause, Requests requests) {
        return (caller, request) -> {
            int attempts = request.settings().attempts();
            RetryRule rule = new RetryRule(attempts, LONGEST_WISH_MILLIS);
            for (int attempt = 1; ; attempt++) {
                try {
                    return model.ask(caller, request);
                } catch (TransientChatException failure) {
                    OptionalLong waitMillis = rule.waitMillis(attempt, failure.retryAfterMillis());
                    if (waitMillis.isEmpty()) {
                        throw new UndecidedException(
                                "agent " + caller + ": no answer from "
                                        + ServerReason.shown(request.settings().baseUrl()) + " after " + attempt
                                        + (attempt == 1 ? " attempt" : " attempts") + "; the server "
                                        + failure.getMessage()
                                        + (attempt == attempts
                                                ? ""
                                                : " and wants to be asked again in "
                                                        + failure.retryAfterMillis() / 60_000 + " minutes"),
                                failure);
                    }
                    try {
                        requests.another(caller, request);
                    } catch (UndecidedException spent) {
                        throw new UndecidedException(
                                spent.getMessage() + "; to the last request, the server " + failure.getMessage(),
                                spent);
                    }
                    pause.accept(waitMillis.getAsLong());
                }
            }
        };
    }
}
