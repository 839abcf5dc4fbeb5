package io.omerta.sim.network.session.check;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.StateModel;

/**
 * Every machine ends within the sum of its timeouts, whatever is lost (liveness by timeout alone). A machine whose session
 * runs waits for its settlement: for as long as that can take, and for ever where nothing is settled.
 */
public final class EndsInTime implements SessionCheck {
    private final SessionBounds bounds;
    private final Findings findings = new Findings();

    public EndsInTime(SessionBounds bounds) {
        this.bounds = bounds;
    }

    @Override
    public String id() {
        return "ends-in-time";
    }

    @Override
    public String statement() {
        return "every state machine ends within the sum of its timeouts";
    }

    @Override
    public Findings findings() {
        return findings;
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return Interest.arrivals(StateModel::terminal);
    }

    @Override
    public void ended(SessionBook book) {
        var overdue = book.overdue(this::boundNanos);
        for (SessionBook.Entry entry : book.open()) {
            findings.expect(
                    !overdue.contains(entry),
                    book.nowNanos(),
                    () -> "node " + entry.node() + ", " + entry.key() + " is still in "
                            + entry.machine().state().name());
        }
    }

    private long boundNanos(SessionBook.Entry entry) {
        boolean isInSession = entry.machine().state().idle() || Variables.isTrue(entry.machine(), "in_session");
        return isInSession ? bounds.settledNanos() : bounds.nanos(entry.key());
    }

    @Override
    public void stepped(SessionStep step) {
        if (step.machine().state().terminal()) {
            findings.expect(true, step.timeNanos(), () -> "");
        }
    }
}
