package io.omerta.protocol.money.gossip;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.crypto.SeededSampling;
import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.StatementRefusal;
import io.omerta.protocol.money.ledger.LedgerEvent;
import io.omerta.protocol.money.ledger.LedgerView;
import io.omerta.protocol.money.risk.Presence;
import io.omerta.protocol.money.risk.Trust;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A node's exchange of statements with its neighbours. It reads the ledger and never changes it: {@link #receive} returns a message's
 * statements, and the owner reports what the ledger made of them.
 */
public final class Gossip {
    /** A neighbour that has sent so many new locks at once has more, so the comparison continues. */
    private static final int MORE_LOCKS = 16;

    /** Locks that were requested because a waiting one follows them, oldest first. */
    private final Set<Hash> predecessors = new LinkedHashSet<>();

    /** The locks of the current delivery that have begun to wait; null between deliveries. */
    private @Nullable List<MoneyLock> waiting;

    private int locksBeforeDelivery;

    private final LedgerView ledger;
    private final MoneyClock clock;
    private final BiConsumer<PeerId, Parcel> out;
    private final Announcer announcer;

    public Gossip(
            LedgerView ledger, Trust trust, SeededSampling draws, MoneyClock clock, BiConsumer<PeerId, Parcel> out) {
        this.ledger = ledger;
        this.clock = clock;
        this.out = out;
        this.announcer = new Announcer(ledger.held(), draws, trust::weightMicros, out);
    }

    // ---- Neighbours

    public void join(Presence.Link link, long nowMillis) {
        announcer.join(new Neighbour(link, nowMillis));
    }

    /** A neighbour has agreed to lazy announcements, until it leaves or joins again. */
    public void announceLazilyTo(PeerId peer) {
        Neighbour neighbour = announcer.neighbour(peer);
        if (neighbour != null) {
            neighbour.isLazy = true;
        }
    }

    public void leave(PeerId peer) {
        announcer.leave(peer);
    }

    // ---- Sending

    /** Queues the announcement of a new statement. */
    public void spread(LedgerEvent.Addition added) {
        long now = clock.seconds();
        announcer.add(added, Urgency.of(added, ledger.self(), now), 1000 * now);
    }

    /** Sends the proof of a conflict to all neighbours at once. */
    public void warn(List<ByteString> proof) {
        announcer.warn(proof, 1000 * clock.seconds());
    }

    /** Asks all neighbours for locks, however old. */
    public void request(List<Hash> locks) {
        if (!locks.isEmpty()) {
            announcer.request(locks, 1000 * clock.seconds());
        }
    }

    /** Whether {@link #announce} has work to do, now or within seconds. */
    public boolean hasAnnouncements() {
        return announcer.hasAnnouncements();
    }

    public void announce(long nowMillis) {
        announcer.announce(nowMillis);
    }

    /** At each tick. A node that is offline, or has waiting statements, also compares sets. */
    public void greet(long nowMillis, boolean isOnline) {
        announcer.greet(nowMillis, !isOnline || ledger.waiting().size() > 0);
    }

    // ---- Receiving

    public Arrival receive(PeerId from, Parcel payload, long nowMillis) {
        Neighbour neighbour = announcer.neighbour(from);
        if (neighbour == null || !neighbour.rate.take(nowMillis)) {
            return new Arrival.Rejected(StatementRefusal.OVER_RATE);
        }
        if (!(StatementMessage.CODEC.parse(payload) instanceof Parsed.Read<StatementMessage> read)) {
            neighbour.penalize();
            return new Arrival.Rejected(StatementRefusal.MALFORMED);
        }
        neighbour.heard(nowMillis);
        if (!read.record().statements().isEmpty()) {
            locksBeforeDelivery = heldOrWaiting();
            waiting = new ArrayList<>(0);
        }
        return new Arrival.Delivery(neighbour, read.record(), nowMillis);
    }

    /** Ends the request for a predecessor; true if it has expired. It would come without its claims, so it is left to the jury. */
    public boolean dropsExpired(Statement statement) {
        return !predecessors.isEmpty()
                && statement.isLock()
                && predecessors.remove(statement.lockId())
                && statement.lock().keptUntilSeconds() < clock.seconds();
    }

    /** A lock has begun to wait outside the ledger. */
    public void waits(MoneyLock lock) {
        if (waiting != null) {
            waiting.add(lock);
        }
    }

    /** Ends a delivery: requests what the node lacks, and sends what the neighbour lacks. */
    public void answer(Arrival.Delivery delivery) {
        if (waiting != null) {
            if (!waiting.isEmpty()) {
                requestPredecessors(waiting, delivery);
            }
            waiting = null;
            if (heldOrWaiting() - locksBeforeDelivery >= MORE_LOCKS) {
                reply(delivery, announcer.comparison(delivery.nowMillis));
            }
        }
        reply(delivery, announcer.answer(delivery.from, delivery.message, delivery.nowMillis));
    }

    /** Stops growing once there is no room to wait, so that comparisons do not follow each other for ever. */
    private int heldOrWaiting() {
        return ledger.held().marks().size() + ledger.waiting().size();
    }

    /** Comparisons bring the locks of an account in any order, and would take long to hit the last missing ones. */
    private void requestPredecessors(List<MoneyLock> locks, Arrival.Delivery delivery) {
        List<Hash> missing = locks.stream()
                .map(MoneyLock::before)
                .filter(lock -> lock != null
                        && !ledger.books().isKnown(lock)
                        && !ledger.waiting().contains(lock))
                .limit(StatementMessage.MARKS_MAX)
                .toList();
        predecessors.addAll(missing);
        while (predecessors.size() > StatementMessage.MARKS_MAX) {
            predecessors.remove(predecessors.iterator().next());
        }
        reply(delivery, StatementMessage.request(missing.stream().map(Mark::of).toList(), delivery.nowMillis));
    }

    private void reply(Arrival.Delivery delivery, StatementMessage message) {
        if (!message.isEmpty()) {
            out.accept(delivery.from.peer, StatementMessage.CODEC.parcel(message));
        }
    }
}
