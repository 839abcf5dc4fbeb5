package io.omerta.protocol.money.node;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.gossip.TokenBucket;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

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
    private final Map<PeerId, TokenBucket> rates = new LinkedHashMap<>();

    Exchange(MoneyNode node, Spreading spreading, MoneyObserver observer) {
        this.node = node;
        this.spreading = spreading;
        this.observer = observer;
    }

    void join(PeerId neighbour, long nowMillis) {
        spreading.join(neighbour);
        rates.putIfAbsent(neighbour, new TokenBucket(PER_SECOND, AT_ONCE, nowMillis));
    }

    void leave(PeerId neighbour) {
        spreading.leave(neighbour);
        rates.remove(neighbour);
    }

    void receive(PeerId from, Parcel payload, long nowMillis) {
        TokenBucket rate = rates.get(from);
        if (rate == null || !rate.take(nowMillis)) {
            observer.refused(StatementRefusal.OVER_RATE);
            return;
        }
        if (!(StatementMessage.CODEC.parse(payload) instanceof Parsed.Read<StatementMessage> read)) {
            rate.charge(HOSTILITY_TOKENS);
            observer.refused(StatementRefusal.MALFORMED);
            return;
        }
        StatementMessage message = read.record();
        node.presence().heard(from, message.timeMillis() / 1000, node.nowSeconds());
        if (message.isEmpty()) {
            return;
        }
        int before = node.held().marks().size();
        for (ByteString encoded : message.statements()) {
            if (!rate.take(nowMillis)) {
                observer.refused(StatementRefusal.OVER_RATE);
                break;
            }
            if (hear(encoded) == Hearing.Result.REFUSED) {
                rate.charge(HOSTILITY_TOKENS);
            }
        }
        if (node.held().marks().size() - before >= MORE) {
            node.send(from, spreading.comparison(nowMillis));
        }
        StatementMessage answer = spreading.answer(from, message, nowMillis);
        if (!answer.isEmpty()) {
            node.send(from, answer);
        }
    }

    private Hearing.Result hear(ByteString encoded) {
        Optional<Struct> statement = node.reader().parse(encoded.toByteArray());
        if (statement.isEmpty()) {
            observer.refused(StatementRefusal.MALFORMED);
            return Hearing.Result.REFUSED;
        }
        node.catchingUp().offer(statement.get());
        return node.hear(statement.get());
    }
}
