package io.omerta.protocol.money.node;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.gossip.GossipNode;
import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.gossip.TokenBucket;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.ledger.StatementRefusal;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What neighbours say of money: how much each may, what is heard of it, and what is answered. */
final class Exchange {
    /** Statements and messages that a neighbour may send in the long run, and at once. */
    private static final int PER_SECOND = 1_000;

    private static final int AT_ONCE = 10_000;

    /** Who has told of so many new locks at once has more: the comparison goes on. */
    private static final int MORE = 16;

    /** What a statement costs a neighbour that no honest one sends. */
    private static final int HOSTILITY_TOKENS = 50;

    private final MoneyNode node;
    private final Spreading spreading;
    private final MoneyObserver observer;

    /** Locks that were asked for because another one follows them, the oldest question first. */
    private final Set<Hash> sought = new LinkedHashSet<>();

    /** Locks of the message at hand that have begun to wait; null between messages. */
    private @Nullable List<MoneyLock> awaited;

    Exchange(MoneyNode node, Spreading spreading, MoneyObserver observer) {
        this.node = node;
        this.spreading = spreading;
        this.observer = observer;
    }

    void join(PeerId neighbour, long nowMillis) {
        spreading.join(new Neighbour(neighbour, new TokenBucket(PER_SECOND, AT_ONCE, nowMillis), nowMillis));
    }

    void receive(PeerId from, Parcel payload, long nowMillis) {
        Neighbour neighbour = spreading.neighbour(from);
        if (neighbour == null || !neighbour.rate.take(nowMillis)) {
            observer.refused(StatementRefusal.OVER_RATE);
            return;
        }
        TokenBucket rate = neighbour.rate;
        if (!(StatementMessage.CODEC.parse(payload) instanceof Parsed.Read<StatementMessage> read)) {
            rate.charge(HOSTILITY_TOKENS);
            observer.refused(StatementRefusal.MALFORMED);
            return;
        }
        StatementMessage message = read.record();
        node.presence().heard(neighbour, message.timeMillis() / 1000, node.nowSeconds());
        neighbour.heard(nowMillis);
        if (Math.abs(message.timeMillis() - nowMillis) > GossipNode.CLOCK_SKEW_MILLIS) {
            observer.clockDiffers(from);
        }
        if (message.isEmpty()) {
            return;
        }
        int before = heldOrWaiting();
        List<MoneyLock> waiting = new ArrayList<>(0);
        awaited = waiting;
        for (ByteString encoded : message.statements()) {
            if (!rate.take(nowMillis)) {
                observer.refused(StatementRefusal.OVER_RATE);
                break;
            }
            if (hear(encoded) == Hearing.Result.REFUSED) {
                rate.charge(HOSTILITY_TOKENS);
            }
        }
        awaited = null;
        if (!waiting.isEmpty()) {
            askForLocksBefore(waiting, from, nowMillis);
        }
        if (heldOrWaiting() - before >= MORE) {
            node.send(from, spreading.comparison(nowMillis));
        }
        StatementMessage answer = spreading.answer(neighbour, message, nowMillis);
        if (!answer.isEmpty()) {
            node.send(from, answer);
        }
    }

    /** Stops growing once there is no more room to wait, so that comparisons do not follow each other for ever. */
    private int heldOrWaiting() {
        return node.held().marks().size() + node.waiting();
    }

    /** A lock begins to wait. */
    void waits(MoneyLock lock) {
        if (awaited != null) {
            awaited.add(lock);
        }
    }

    /** Comparisons bring the locks of a line in any order, and would take long to hit the last ones that are missing. */
    private void askForLocksBefore(List<MoneyLock> waiting, PeerId from, long nowMillis) {
        List<Hash> missing = waiting.stream()
                .map(MoneyLock::before)
                .filter(lock -> lock != null && !node.books().isKnown(lock) && !node.isWaiting(lock))
                .limit(StatementMessage.MARKS_MAX)
                .toList();
        if (!missing.isEmpty()) {
            sought.addAll(missing);
            while (sought.size() > StatementMessage.MARKS_MAX) {
                sought.remove(sought.iterator().next());
            }
            node.send(from, StatementMessage.wish(missing.stream().map(Mark::of).toList(), nowMillis));
        }
    }

    /** Such a lock comes without its claims, and would seem to have paid nothing. What became of it is for the jury to say. */
    private boolean isSoughtTooLate(Statement statement) {
        if (sought.isEmpty() || !statement.isLock()) {
            return false;
        }
        MoneyLock lock = statement.lock();
        return sought.remove(lock.id()) && lock.keptUntilSeconds() < node.nowSeconds();
    }

    private Hearing.Result hear(ByteString encoded) {
        Optional<Statement> statement = node.parse(encoded);
        if (statement.isEmpty()) {
            observer.refused(StatementRefusal.MALFORMED);
            return Hearing.Result.REFUSED;
        }
        node.catchingUp().offer(statement.get());
        return isSoughtTooLate(statement.get()) ? Hearing.Result.KNOWN : node.hear(statement.get());
    }
}
