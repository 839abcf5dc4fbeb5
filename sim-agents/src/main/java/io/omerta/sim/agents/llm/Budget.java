package io.omerta.sim.agents.llm;

import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.decision.Usage;
import java.math.BigDecimal;
import java.util.concurrent.CancellationException;
import java.util.function.LongUnaryOperator;
import org.apiguardian.api.API;

/**
 * What may be spent on answers. Recorded answers count as when they were given, so that a replay ends where its recording
 * did. Dollars are never exceeded: a request is sent only if its largest cost is still covered.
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

        /** Rounded down, so that all shares together are within the whole. */
        Limits share(int part, int whole) {
            LongUnaryOperator share =
                    limit -> limit == Long.MAX_VALUE ? limit : limit / whole * part + limit % whole * part / whole;
            return new Limits(share.applyAsLong(calls), share.applyAsLong(tokens), share.applyAsLong(costMicros));
        }
    }

    private final String owner;
    private final Limits limits;
    private Usage spent = Usage.NONE;

    /** The largest costs of the requests under way. */
    private long heldMicros;

    /** @param owner whose it is, for messages */
    Budget(String owner, Limits limits) {
        this.owner = owner;
        this.limits = limits;
    }

    synchronized Usage spent() {
        return spent;
    }

    /** Puts this budget before a model. Dollars are counted behind it, for each of the {@link Requests}. */
    ChatPort before(ChatPort model) {
        return (caller, request) -> {
            begin(caller, request);
            ChatReply reply = model.ask(caller, request);
            count(new Usage(0, reply.inputTokens(), reply.outputTokens(), 0));
            return reply;
        };
    }

    /** Counts a request, if there is anything left for it. */
    synchronized void begin(ChatPort.Caller caller, ChatRequest request) {
        require(spent.calls() < limits.calls(), caller, limits.calls() + " calls", "calls");
        require(spent.tokens() < limits.tokens(), caller, limits.tokens() + " tokens", "tokens");
        requireCovered(caller, request.largestCostMicros());
        spent = spent.plus(new Usage(1, 0, 0, 0));
    }

    /** Sets the largest cost of a request aside. If requests under way hold the money, it waits for what they really cost. */
    synchronized void hold(ChatPort.Caller caller, long micros) {
        requireCovered(caller, micros);
        while (micros > limits.costMicros() - spent.costMicros() - heldMicros) {
            try {
                wait();
            } catch (InterruptedException e) {
                throw new CancellationException("interrupted while it waited for a language model");
            }
            requireCovered(caller, micros);
        }
        heldMicros += micros;
    }

    synchronized void settle(long held, long costMicros) {
        heldMicros -= held;
        count(new Usage(0, 0, 0, costMicros));
        notifyAll();
    }

    private void requireCovered(ChatPort.Caller caller, long micros) {
        long leftMicros = limits.costMicros() - spent.costMicros();
        require(
                leftMicros > 0 && micros <= leftMicros,
                caller,
                usd(limits.costMicros()) + " US dollars"
                        + (leftMicros > 0
                                ? ", of which " + usd(leftMicros) + " are left, and a request may cost " + usd(micros)
                                        + " (less with a lower longest_answer)"
                                : ""),
                "usd");
    }

    private static String usd(long micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString();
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
