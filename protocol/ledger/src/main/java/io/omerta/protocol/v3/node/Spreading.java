package io.omerta.protocol.v3.node;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.exchange.Exchange;
import io.omerta.protocol.v3.exchange.Urgency;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.Payment;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.PeerId;

/**
 * Tells the {@link Exchange} what may wait for a batch, so that no guarantee depends on how busy a large network is.
 *
 * <ul>
 *   <li>Only entries, outcomes and testimony wait, and only in slots without rivals. Rivals, their testimony and all statements of
 *       office spread as in a small network.
 *   <li>The testimony that decides a slot does not wait, so payments become firm as soon.
 *   <li>A payee meets the witnesses as soon as it has a statement that pays it. They then hold all that it relies on, so rivals meet
 *       even if a member in the tree passes nothing on.
 *   <li>A provider also meets them when it makes an offer, so that it knows an earlier rival when the lock comes.
 * </ul>
 *
 * <p>It goes by the member list, not by the traffic that a node has seen. Nobody but the steward can change that, and a node that has just
 * started knows it.
 */
final class Spreading {
    /** The least time between two meetings for offers, since a request costs its sender nothing. A lock brings its own meeting. */
    private static final long OFFER_PAUSE_MILLIS = Millis.SECOND;

    private final PeerId self;
    private final long batchMembers;
    private final History history;
    private final Exchange exchange;
    private final Links links;

    /** Of the statement that is being taken. */
    private Urgency urgency = Urgency.ROUTINE;

    private boolean owesWitnesses;
    private long offerMillis;

    Spreading(PeerId self, RuleSet rules, History history, Exchange exchange, Links links) {
        this.self = self;
        this.batchMembers = rules.get(ProtocolRule.BATCH_MEMBERS) / 1_000;
        this.history = history;
        this.exchange = exchange;
        this.links = links;
    }

    void listChanged(long nowMillis) {
        exchange.setBatches(history.roll().listed().size() >= batchMembers);
        exchange.listChanged(nowMillis);
    }

    /** Notes what the history has found while it adds a statement. */
    void raise(Urgency least) {
        urgency = least.compareTo(urgency) > 0 ? least : urgency;
    }

    void taken(Statement statement, Fact fact, PeerId from, boolean isFetched, long nowMillis) {
        if (!(fact instanceof Candidate || fact instanceof Testimony)) {
            raise(Urgency.CRITICAL);
        }
        exchange.spread(statement, from, isFetched, urgency, nowMillis);
        urgency = Urgency.ROUTINE;
        // The sealed ones are those of a history that is being fetched.
        owesWitnesses |= exchange.batches()
                && fact instanceof Candidate candidate
                && paysThisNode(candidate)
                && !history.slots().isSealed(candidate);
    }

    /** The node makes an offer. Returns whether it has something to do about that. */
    boolean expectLock(long nowMillis) {
        // The clock may have been set back.
        if (exchange.batches() && Math.abs(nowMillis - offerMillis) >= OFFER_PAUSE_MILLIS) {
            offerMillis = nowMillis;
            owesWitnesses = true;
        }
        return owesWitnesses;
    }

    void act(long nowMillis) {
        if (owesWitnesses) {
            owesWitnesses = false;
            links.meet(history.members().witnesses(), nowMillis);
        }
    }

    private boolean paysThisNode(Candidate candidate) {
        return switch (candidate instanceof Outcome outcome ? outcome.lock() : ((Entry) candidate).origin()) {
            case Lock lock -> lock.payee().equals(self);
            case Payment payment -> payment.payee().equals(self);
            case Fact.TopUp topUp -> history.fact(topUp.lock()) instanceof Lock lock && paysThisNode(lock);
            case Fact.Repeat _ -> false;
        };
    }
}
