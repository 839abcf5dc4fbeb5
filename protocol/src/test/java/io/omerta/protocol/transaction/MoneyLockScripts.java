package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static io.omerta.protocol.transaction.MoneyScripts.MINUTE;
import static io.omerta.protocol.transaction.MoneyScripts.answer;
import static io.omerta.protocol.transaction.MoneyScripts.begun;
import static io.omerta.protocol.transaction.MoneyScripts.busy;
import static io.omerta.protocol.transaction.MoneyScripts.foreign;
import static io.omerta.protocol.transaction.MoneyScripts.give;
import static io.omerta.protocol.transaction.MoneyScripts.known;
import static io.omerta.protocol.transaction.MoneyScripts.lock;
import static io.omerta.protocol.transaction.MoneyScripts.lose;
import static io.omerta.protocol.transaction.MoneyScripts.stop;

import io.omerta.protocol.transaction.MoneyScripts.Script;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Map;

/** Locks (00) that are made, delayed or refused. */
final class MoneyLockScripts {
    private MoneyLockScripts() {}

    static void addTo(Map<String, Script> scripts) {
        scripts.put("a session", known(harness -> {
            Hash session = harness.lock(10 * CREDIT, 5, false);
            harness.runSeconds(65 * MINUTE);
            stop(harness, session);
            harness.runSeconds(65 * MINUTE);
        }));
        scripts.put("a second session", known(harness -> {
            stop(harness, begun(harness, false));
            harness.runSeconds(MINUTE);
            stop(harness, begun(harness, false));
            harness.runSeconds(HOUR);
        }));
        scripts.put("gifts", known(harness -> {
            stop(harness, begun(harness, false));
            harness.runSeconds(MINUTE);
            give(harness, PROVIDER, 3 * CREDIT);
            give(harness, CONSUMER, CREDIT);
            give(harness, PROVIDER, 0);
            Hash tooMuch = give(harness, PROVIDER, 100 * CREDIT);
            Struct next = (Struct) harness.variable(CONSUMER, "00", tooMuch, "Consumer", "next");
            long free = ((Value.Int) Forge.field(next, "free")).value();
            give(harness, PROVIDER, free + 1);
            give(harness, PROVIDER, free);
            harness.runSeconds(65 * MINUTE);
        }));
        scripts.put("two sessions at once", known(harness -> {
            begun(harness, false);
            harness.lock(CREDIT, 1, false);
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(2 * HOUR);
        }));
        scripts.put("a provider that does not answer", known(harness -> {
            lose(harness, "LOCK_REQUEST");
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(MINUTE);
        }));
        scripts.put("an offer that is lost twice", known(harness -> {
            lose(harness, "OFFER");
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(5);
            harness.network.heal();
            harness.runSeconds(5 * MINUTE);
        }));
        scripts.put("a lock that is lost twice", known(harness -> {
            lose(harness, "LOCK_MADE");
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(5);
            harness.network.heal();
            harness.runSeconds(5 * MINUTE);
        }));
        scripts.put("too little money", known(harness -> {
            harness.lock(MoneyHarness.FUNDS + 1, 1, false);
            harness.runSeconds(MINUTE);
        }));
        scripts.put("a provider without a machine", known(harness -> {
            harness.provider().hasRoom = false;
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(MINUTE);
        }));
        scripts.put("a lock that is not what was offered", known(harness -> {
            harness.consumer()
                    .turnBad(Variant.of(ShippedTransactions.MONEY_LOCK)
                            .with("rate offer.rate,", "rate 1,")
                            .compile());
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(MINUTE);
        }));
        scripts.put("a second session, and what is forged of it", known(harness -> {
            Forgeries forgeries = harness.forgeries;
            harness.forgeries = null;
            begun(harness, false);
            harness.forgeries = forgeries;
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(20);
        }));
        scripts.put("a lock with oneself, in another's session, of nothing, of too much, of all", known(harness -> {
            lock(harness, CONSUMER, CONSUMER, CREDIT);
            lock(harness, PROVIDER, PROVIDER, CREDIT);
            lock(harness, CONSUMER, PROVIDER, 0);
            long all = harness.consumer().money.node().spendableMicros();
            lock(harness, CONSUMER, PROVIDER, all + 1);
            lock(harness, CONSUMER, PROVIDER, all);
            harness.runSeconds(MINUTE);
        }));
        scripts.put("sessions that are another's", known(harness -> {
            Value nobody = ValueList.of(List.of());
            Value amount = new Value.Int(CREDIT);
            Value until = new Value.Timestamp(harness.nowMillis() + HOUR * 1_000);
            Value other = harness.peer(PROVIDER);
            foreign(harness, "00@2", "Consumer", "lock", other, amount, amount, until, nobody);
            foreign(harness, "00@2", "Consumer", "pay", other, amount);
            foreign(harness, "05@2", "Owner", "check", ValueList.of(other));
        }));
        scripts.put("a price that is too high", known(harness -> {
            answer(harness.provider(), "omerta.money", "hourly_rate", new Value.Int(MoneyHarness.RATE + 1));
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(MINUTE);
        }));
        scripts.put("more to be paid ahead than a minute", known(harness -> {
            answer(harness.provider(), "omerta.money", "ahead_asked", new Value.Int(61_000));
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(MINUTE);
        }));
        scripts.put("an offer whose time of service is over", known(harness -> {
            answer(harness.provider(), "omerta.money", "would_begin", new Value.EnumMember("AT_ONCE"));
            harness.provider()
                    .turnBad(Variant.of(ShippedTransactions.MONEY_LOCK)
                            .with("expires NOW() + OFFER_LIFE", "expires NOW() - OFFER_LIFE")
                            .with("MIN(asked, now + SESSION_MAX - 2 * CLOCK_SKEW)", "now - DURATION(1)")
                            .compile());
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(MINUTE);
        }));
        scripts.put("an offer that has expired by the consumer's clock", known(harness -> {
            harness.provider()
                    .turnBad(Variant.of(ShippedTransactions.MONEY_LOCK)
                            .with("expires NOW() + OFFER_LIFE", "expires NOW() - OFFER_LIFE")
                            .compile());
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(MINUTE);
        }));
        scripts.put("a consumer that locks without an offer", known(harness -> {
            harness.provider().hasRoom = false;
            harness.consumer()
                    .turnBad(Variant.of(ShippedTransactions.MONEY_LOCK)
                            .with("message.quote.offer.begins != NEVER", "message.quote.offer.ahead != null")
                            .compile());
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(2 * MINUTE);
        }));
        scripts.put("a consumer that locks nothing", known(harness -> {
            harness.consumer()
                    .turnBad(Variant.of(ShippedTransactions.MONEY_LOCK)
                            .with("amount > 0 and amount <= next.free", "amount <= next.free")
                            .compile());
            harness.lock(0, 1, false);
            harness.runSeconds(MINUTE);
        }));
        scripts.put("an offer that comes when another lock was first", known(harness -> {
            harness.network.lose(packet -> packet.from() == 2 && packet.is("OFFER"));
            harness.lock(CREDIT, 1, false);
            harness.lock(CONSUMER, 2, CREDIT, 1, false);
            harness.runSeconds(5);
            harness.network.heal();
            harness.runSeconds(MINUTE);
        }));
        scripts.put("a busy provider", known(harness -> {
            busy(harness, PROVIDER, PROVIDER);
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(MINUTE);
        }));
    }
}
