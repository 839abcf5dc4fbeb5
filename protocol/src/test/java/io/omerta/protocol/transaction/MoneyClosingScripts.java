package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static io.omerta.protocol.transaction.MoneyScripts.MINUTE;
import static io.omerta.protocol.transaction.MoneyScripts.answer;
import static io.omerta.protocol.transaction.MoneyScripts.begun;
import static io.omerta.protocol.transaction.MoneyScripts.busy;
import static io.omerta.protocol.transaction.MoneyScripts.key;
import static io.omerta.protocol.transaction.MoneyScripts.known;
import static io.omerta.protocol.transaction.MoneyScripts.lose;
import static io.omerta.protocol.transaction.MoneyScripts.stop;

import io.omerta.protocol.transaction.MoneyScripts.Script;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import java.util.Map;

/** Closings (02) when somebody is silent or may not sign. */
final class MoneyClosingScripts {
    private MoneyClosingScripts() {}

    static void addTo(Map<String, Script> scripts) {
        scripts.put("a closing that comes by gossip", known(harness -> {
            Hash session = harness.lock(CREDIT, 1, false);
            harness.runSeconds(5 * MINUTE);
            lose(harness, "CLOSED");
            stop(harness, session);
            harness.runSeconds(5 * MINUTE);
        }));
        scripts.put("a provider that falls silent", known(harness -> {
            harness.lock(10 * CREDIT, 5, false);
            harness.runSeconds(45 * MINUTE);
            harness.provider().isAsleep = true;
            harness.runSeconds(8 * HOUR);
        }));
        scripts.put("a provider that rests and sleeps", known(harness -> {
            Hash session = harness.lock(10 * CREDIT, 5, false);
            harness.runSeconds(35 * MINUTE);
            harness.trigger(PROVIDER, key("02@3", session, "Provider"), "rest");
            harness.runSeconds(5);
            harness.peers.forEach(peer -> peer.isAsleep = peer.index != 2);
            harness.runSeconds(8 * HOUR);
        }));
        scripts.put("a busy provider that is to close", known(harness -> {
            busy(harness, PROVIDER, PROVIDER);
            MoneyScripts.give(harness, PROVIDER, CREDIT);
            harness.runSeconds(15 * MINUTE);
        }));
        scripts.put("a provider that may never sign", known(harness -> {
            answer(harness.provider(), "omerta.money", "own_closing", Value.Absent.INSTANCE);
            stop(harness, begun(harness, false));
            harness.runSeconds(30 * MINUTE);
        }));
    }
}
