package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;

import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Sessions in which somebody is silent, lies, sleeps or has too little, and the steps that they share. */
final class MoneyScripts {
    static final long MINUTE = 60;
    static final long DAY = 24 * HOUR;

    /**
     * A session, and what happens in it.
     *
     * @param isKnown whether the consumer is a member, and all trust each other
     */
    record Script(boolean isKnown, Consumer<MoneyHarness> events) {
        MoneyHarness harness(long seed) {
            return isKnown ? MoneyHarness.ofAcquaintances(seed) : MoneyHarness.ofStrangers(seed);
        }
    }

    private MoneyScripts() {}

    static Map<String, Script> all() {
        Map<String, Script> scripts = new LinkedHashMap<>();
        MoneyLockScripts.addTo(scripts);
        MoneyMeteringScripts.addTo(scripts);
        MoneyClosingScripts.addTo(scripts);
        MoneyHealthScripts.addTo(scripts);
        return scripts;
    }

    static void lock(MoneyHarness harness, int consumer, int provider, long micros) {
        harness.lock(consumer, provider, micros, 1, false);
    }

    /** Lets a peer answer a native function always in the same way. */
    static void answer(MoneyPeer peer, String library, String function, Value answer) {
        peer.lie(natives -> natives.with(library, function, (at, arguments) -> answer));
    }

    static void busy(MoneyHarness harness, int from, int to) {
        for (int peer = from; peer <= to; peer++) {
            answer(harness.peers.get(peer), "omerta.rate", "within_rate", Value.Bool.FALSE);
        }
    }

    static ValueList peers(MoneyHarness harness, int... peers) {
        return ValueList.of(Arrays.stream(peers).mapToObj(harness::peer).toList());
    }

    /** The last peer begins a session of its own. */
    static Hash ask(MoneyHarness harness, String transaction, String role, String trigger, Value... arguments) {
        int asker = MoneyHarness.PEERS - 1;
        ByteString salt = harness.salt(asker);
        Hash session = SessionId.of(harness.peer(asker), salt, harness.hasher);
        List<Value> all = new ArrayList<>(List.of(arguments));
        all.add(0, salt);
        harness.trigger(asker, key(transaction, session, role), trigger, all.toArray(Value[]::new));
        harness.runSeconds(2 * MINUTE);
        return session;
    }

    static Script known(Consumer<MoneyHarness> events) {
        return new Script(true, events);
    }

    static Script strangers(Consumer<MoneyHarness> events) {
        return new Script(false, events);
    }

    static SessionKey key(String transaction, Hash session, String role) {
        return new SessionKey(transaction, session, role);
    }

    static Hash begun(MoneyHarness harness, boolean isMetered) {
        Hash session = harness.lock(2 * CREDIT, 1, isMetered);
        harness.runSeconds(5 * MINUTE);
        return session;
    }

    static void stop(MoneyHarness harness, Hash session) {
        harness.trigger(CONSUMER, key("01@2", session, "Consumer"), "stop", new Value.EnumMember("DONE"));
    }

    static void silence(MoneyHarness harness, int... peers) {
        for (int peer : peers) {
            harness.network.lose(packet -> packet.from() == peer || packet.to() == peer);
        }
    }

    static void lose(MoneyHarness harness, String... messages) {
        for (String message : messages) {
            harness.network.lose(packet -> packet.is(message));
        }
    }

    /** Calls a trigger of the consumer in a session that its salt does not give. */
    static void foreign(MoneyHarness harness, String transaction, String role, String trigger, Value... arguments) {
        List<Value> all = new ArrayList<>(List.of(arguments));
        all.add(0, harness.salt(CONSUMER));
        Hash session = SessionId.of(harness.peer(CONSUMER), harness.salt(CONSUMER), harness.hasher);
        harness.trigger(CONSUMER, key(transaction, session, role), trigger, all.toArray(Value[]::new));
        harness.runSeconds(10);
    }

    static Hash give(MoneyHarness harness, int to, long micros) {
        ByteString salt = harness.salt(CONSUMER);
        Hash session = SessionId.of(harness.peer(CONSUMER), salt, harness.hasher);
        harness.trigger(
                CONSUMER, key("00@2", session, "Consumer"), "pay", salt, harness.peer(to), new Value.Int(micros));
        harness.runSeconds(MINUTE);
        return session;
    }

    static void leave(MoneyHarness harness, Hash session, long limitMicros) {
        harness.trigger(
                CONSUMER,
                key("01@2", session, "Consumer"),
                "leave",
                new Value.Int(limitMicros),
                new Value.Timestamp(harness.nowMillis() + 1_000 * HOUR));
    }

    static void away(MoneyHarness harness, long limitMicros, long seconds) {
        Hash session = begun(harness, true);
        leave(harness, session, limitMicros);
        harness.runSeconds(10);
        harness.consumer().isAsleep = true;
        harness.runSeconds(seconds);
        harness.consumer().wake();
        harness.runSeconds(MINUTE);
        if (harness.state(CONSUMER, "01", session, "Consumer").equals("METERED")) {
            harness.trigger(CONSUMER, key("01@2", session, "Consumer"), "fetched");
        }
        harness.runSeconds(4 * MINUTE);
    }
}
