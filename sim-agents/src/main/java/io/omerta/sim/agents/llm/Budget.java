package io.omerta.sim.agents.llm;

import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.decision.Usage;
import org.apiguardian.api.API;

/**
 * What may be spent on answers. Recorded answers count as when they were given, so that a replay ends where its recording
 * did.
 */
@API(status = API.Status.STABLE)
public final class Budget {
    /**
     * Bounds; {@link Long#MAX_VALUE} for none.
     *
     * @param costMicros millionths of a US dollar
     */
    public record Limits(long calls, long tokens, long costMicros) {
        /** No bounds. */
        public static final Limits NONE = new Limits(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    private final String owner;
    private final Limits limits;
    private Usage spent = Usage.NONE;

    /** @param owner whose it is, for messages */
    Budget(String owner, Limits limits) {
        this.owner = owner;
        this.limits = limits;
    }

    synchronized Usage spent() {
        return spent;
    }

    /** Puts this budget before a model. */
    ChatPort before(ChatPort model) {
        return (caller, request) -> {
            begin(caller);
            ChatReply reply = model.ask(caller, request);
            count(new Usage(
                    0,
                    reply.inputTokens(),
                    reply.outputTokens(),
                    request.settings().prices().costMicros(reply)));
            return reply;
        };
    }

    /** Counts a request, if there is anything left for it. */
    synchronized void begin(ChatPort.Caller caller) {
        require(spent.calls() < limits.calls(), caller, limits.calls() + " calls", "calls");
        require(spent.tokens() < limits.tokens(), caller, limits.tokens() + " tokens", "tokens");
        require(spent.costMicros() < limits.costMicros(), caller, limits.costMicros() / 1e6 + " US dollars", "usd");
        spent = spent.plus(new Usage(1, 0, 0, 0));
    }

    private synchronized void count(Usage usage) {
        spent = spent.plus(usage);
    }

    private void require(boolean enough, ChatPort.Caller caller, String limit, String key) {
        if (!enough) {
            throw new UndecidedException("the budget of " + owner + " is spent: " + limit + "; agent " + caller
                    + " was not answered; raise \"" + key + "\" of that budget");
        }
    }
}
