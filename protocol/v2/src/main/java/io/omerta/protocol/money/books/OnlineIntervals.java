package io.omerta.protocol.money.books;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import java.util.ArrayList;
import java.util.List;

/** When a peer was awake: its program ran, without a gap, among peers that it believes. Only then it has heard everything. */
final class OnlineIntervals {
    /** A time that never comes. */
    static final long NEVER = Price.NO_LIMIT;

    /** More are forgotten from the front: nothing that is still open is so old. */
    private static final int SPANS_MAX = 4_096;

    record Span(long since, long until) {}

    private final boolean matter;
    private final List<Span> spans = new ArrayList<>();

    OnlineIntervals(MoneyTerms terms) {
        this.matter = terms.has(MoneyRule.AWAKE);
    }

    void awake(long since, long until) {
        if (spans.size() == SPANS_MAX) {
            spans.remove(0);
        }
        spans.add(new Span(since, until));
    }

    /** Ends the span that is still open, if any. */
    void asleep(long at) {
        int last = spans.size() - 1;
        if (last >= 0 && spans.get(last).until() == NEVER) {
            spans.set(
                    last,
                    new Span(
                            spans.get(last).since(),
                            Math.max(at, spans.get(last).since())));
        }
    }

    /** The end of the first stretch of some seconds from then on that was awake all through; {@link #NEVER} if none was yet. */
    long over(long since, long seconds) {
        if (since == NEVER) {
            return NEVER;
        }
        if (!matter) {
            return since + seconds;
        }
        long over = NEVER;
        for (int i = spans.size() - 1; i >= 0 && spans.get(i).until() - seconds >= since; i--) {
            Span span = spans.get(i);
            if (span.until() - seconds >= span.since()) {
                over = Math.max(since, span.since()) + seconds;
            }
        }
        return over;
    }

    /** Whether a span has begun by then that is still open. */
    boolean isAwakeSince(long seconds) {
        int last = spans.size() - 1;
        return last >= 0 && spans.get(last).until() == NEVER && spans.get(last).since() <= seconds;
    }

    List<Span> spans() {
        return List.copyOf(spans);
    }
}
