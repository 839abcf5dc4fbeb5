package io.omerta.sim.agents.llm;

import java.util.List;

/**
 * The requests that one answer takes. Each counts against the budgets, whether it is answered or not; the first has been counted when the
 * question was put. While one is under way, the budgets hold its largest cost, and keep that unless the server says what it cost.
 *
 * <p>The largest cost is a token for each byte of the request and 1,000 more, all written to the cache, and the longest answer. So up
 * to that much of a budget stays unspent. A request that is turned away with status 503, 529, or one below 500 except 408 is free.
 */
final class Requests {
    private final List<Budget> budgets;
    private int made;
    private int unanswered;
    private int paid;
    private long heldMicros;

    Requests(Budget... budgets) {
        this.budgets = List.of(budgets);
    }

    /** An answer is asked for. */
    void begin() {
        made = 1;
        unanswered = 0;
        paid = 0;
    }

    /**
     * The same is asked for again.
     *
     * @throws io.omerta.sim.agents.decision.UndecidedException if a budget has nothing left for it
     */
    void another(ChatPort.Caller caller, ChatRequest request) {
        budgets.forEach(budget -> budget.begin(caller, request));
        made++;
    }

    /**
     * A request is about to be sent. {@link #settle} or {@link #settleUnanswered} must follow.
     *
     * @throws io.omerta.sim.agents.decision.UndecidedException if a budget cannot cover its largest cost
     */
    void hold(ChatPort.Caller caller, ChatRequest request) {
        long micros = request.largestCostMicros();
        int holding = 0;
        try {
            for (Budget budget : budgets) {
                budget.hold(caller, micros);
                holding++;
            }
        } catch (RuntimeException spent) {
            budgets.subList(0, holding).forEach(budget -> budget.settle(micros, 0));
            throw spent;
        }
        heldMicros = micros;
    }

    /** The request has cost so many millionths of a US dollar. */
    void settle(long costMicros) {
        budgets.forEach(budget -> budget.settle(heldMicros, costMicros));
        heldMicros = 0;
        paid += costMicros > 0 ? 1 : 0;
    }

    /** Nobody knows what it has cost. */
    void settleUnanswered() {
        unanswered += heldMicros > 0 ? 1 : 0;
        settle(heldMicros);
    }

    /** Counts a recorded answer as it counted when it was given. */
    void replay(ChatPort.Caller caller, ChatRequest request, Recording known) {
        while (made < known.requests()) {
            another(caller, request);
        }
        hold(caller, request);
        settle(known.unanswered() * heldMicros + request.settings().prices().costMicros(known.reply()));
    }

    /** Counts the earlier requests for this answer, which brought none. */
    void resume(ChatPort.Caller caller, ChatRequest request, Recording failed) {
        settle(failed.unanswered() * request.largestCostMicros());
        unanswered = failed.unanswered();
        paid = unanswered;
        while (made <= failed.requests()) {
            another(caller, request);
        }
    }

    /** How many of them may have cost money. */
    int paid() {
        return paid;
    }

    /** How many the last answer has taken. */
    int made() {
        return made;
    }

    /** How many of them count at their largest cost. */
    int unanswered() {
        return unanswered;
    }
}
