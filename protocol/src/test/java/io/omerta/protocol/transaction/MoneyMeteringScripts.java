package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static io.omerta.protocol.transaction.MoneyScripts.MINUTE;
import static io.omerta.protocol.transaction.MoneyScripts.answer;
import static io.omerta.protocol.transaction.MoneyScripts.away;
import static io.omerta.protocol.transaction.MoneyScripts.begun;
import static io.omerta.protocol.transaction.MoneyScripts.busy;
import static io.omerta.protocol.transaction.MoneyScripts.key;
import static io.omerta.protocol.transaction.MoneyScripts.known;
import static io.omerta.protocol.transaction.MoneyScripts.leave;
import static io.omerta.protocol.transaction.MoneyScripts.lose;
import static io.omerta.protocol.transaction.MoneyScripts.silence;
import static io.omerta.protocol.transaction.MoneyScripts.stop;
import static io.omerta.protocol.transaction.MoneyScripts.strangers;

import io.omerta.protocol.transaction.MoneyScripts.Script;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import java.util.Map;

/** Machines (01) that begin, are counted, pause and end, with the consumer or with its meters. */
final class MoneyMeteringScripts {
    private MoneyMeteringScripts() {}

    static void addTo(Map<String, Script> scripts) {
        scripts.put("money that ends before the time", known(harness -> {
            harness.lock(CREDIT, 5, false);
            harness.runSeconds(HOUR);
        }));
        scripts.put("strangers", strangers(harness -> {
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(20 * MINUTE);
        }));
        scripts.put("strangers beyond the allowance", strangers(harness -> {
            harness.steward().isAsleep = true;
            harness.lock(10 * CREDIT, 5, false);
            harness.runSeconds(5 * MINUTE);
            harness.lock(10 * CREDIT, 5, false);
            harness.runSeconds(4 * HOUR);
        }));
        scripts.put("a consumer that signs late", known(harness -> {
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(2 * MINUTE);
            lose(harness, "RECEIPT");
            harness.runSeconds(5 * MINUTE);
            harness.network.heal();
            harness.runSeconds(5 * MINUTE);
        }));
        scripts.put("a consumer that signs no more", known(harness -> {
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(2 * MINUTE);
            harness.consumer().isAsleep = true;
            harness.runSeconds(4 * HOUR);
        }));
        scripts.put("a machine that is not reached", known(harness -> {
            harness.consumer().compute.connected = false;
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(20 * MINUTE);
        }));
        scripts.put("a machine that never starts", known(harness -> {
            harness.machineMillis = 10_000_000;
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(20 * MINUTE);
        }));
        scripts.put("a machine that dies", known(harness -> {
            Hash session = harness.lock(CREDIT, 1, false);
            harness.runSeconds(5 * MINUTE);
            harness.trigger(PROVIDER, key("01@2", session, "Provider"), "stop", new Value.EnumMember("MACHINE_DIED"));
            harness.runSeconds(5 * MINUTE);
        }));
        scripts.put("the end of the time", known(harness -> {
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(2 * HOUR);
        }));
        scripts.put("away", known(harness -> away(harness, 3 * CREDIT / 2, 30 * MINUTE)));
        scripts.put("away with a low limit", known(harness -> away(harness, 200_000, HOUR)));
        scripts.put("away with two silent meters", known(harness -> {
            silence(harness, 2, 3);
            away(harness, 3 * CREDIT / 2, 30 * MINUTE);
        }));
        scripts.put("away with three silent meters and no credit", known(harness -> {
            harness.provider().money.trust(harness.peer(MoneyHarness.CONSUMER), 0);
            silence(harness, 2, 3, 4);
            away(harness, 3 * CREDIT / 2, 30 * MINUTE);
        }));
        scripts.put("away with three silent meters", known(harness -> {
            silence(harness, 2, 3, 4);
            away(harness, 3 * CREDIT / 2, 30 * MINUTE);
        }));
        scripts.put("an end that is not heard", known(harness -> {
            Hash session = harness.lock(CREDIT, 1, false);
            harness.runSeconds(5 * MINUTE);
            lose(harness, "STOP", "STOPPED");
            stop(harness, session);
            harness.runSeconds(5 * MINUTE);
        }));
        scripts.put("an end in the first seconds", known(harness -> {
            Hash session = harness.lock(CREDIT, 1, true);
            harness.runSeconds(3);
            stop(harness, session);
            harness.runSeconds(MINUTE);
        }));
        scripts.put("a provider that watches until the time is over", strangers(harness -> {
            harness.provider()
                    .lie(library -> library.with("omerta.money", "begins", (at, one) -> new Value.EnumMember("SOON"))
                            .with("omerta.money", "book_risk", (at, one) -> Value.Bool.FALSE));
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(65 * MINUTE);
        }));
        scripts.put("meters that come late", known(harness -> {
            Hash session = begun(harness, true);
            silence(harness, 2, 3, 4);
            leave(harness, session, CREDIT);
            harness.runSeconds(25);
            harness.network.heal();
            harness.runSeconds(2 * MINUTE);
        }));
        scripts.put("a rival while a provider watches", strangers(harness -> {
            Value[] begins = {new Value.EnumMember("SOON")};
            harness.provider().lie(library -> library.with("omerta.money", "begins", (at, arguments) -> begins[0]));
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(MINUTE);
            begins[0] = new Value.EnumMember("NEVER");
            harness.runSeconds(2 * MINUTE);
        }));
        scripts.put("a lock whose time ends before it can be relied on", strangers(harness -> {
            answer(harness.provider(), "omerta.money", "begins", new Value.EnumMember("LATER"));
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(65 * MINUTE);
        }));
        scripts.put("a provider that counts an hour more", known(harness -> {
            harness.provider()
                    .turnBad(Variant.of(ShippedTransactions.METERING)
                            .with(
                                    "SEND(consumer, MACHINE_STATE { lock lock_hash })",
                                    "SEND(consumer, MACHINE_STATE { lock lock_hash, count count + HOUR })")
                            .compile());
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(12 * MINUTE);
        }));
        scripts.put("a provider that takes the lock and falls silent", known(harness -> {
            harness.machineMillis = 10_000_000;
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(5);
            harness.provider().isAsleep = true;
            harness.runSeconds(12 * MINUTE);
        }));
        scripts.put("a machine that is no longer reached", known(harness -> {
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(2 * MINUTE);
            harness.consumer().compute.connected = false;
            harness.runSeconds(55);
            harness.consumer().compute.connected = true;
            harness.runSeconds(2 * MINUTE);
            harness.consumer().compute.connected = false;
            harness.runSeconds(5 * MINUTE);
        }));
        scripts.put("an end before the machine is up", known(harness -> {
            harness.machineMillis = 10_000_000;
            Hash session = harness.lock(CREDIT, 1, false);
            harness.runSeconds(5);
            stop(harness, session);
            harness.runSeconds(MINUTE);
        }));
        scripts.put("away without meters", known(harness -> {
            Hash session = begun(harness, false);
            leave(harness, session, CREDIT);
            harness.runSeconds(MINUTE);
        }));
        scripts.put("a limit that is raised, not lowered", known(harness -> {
            Hash session = begun(harness, true);
            leave(harness, session, 250_000);
            harness.runSeconds(5 * MINUTE);
            leave(harness, session, 250_000);
            leave(harness, session, CREDIT);
            harness.runSeconds(5 * MINUTE);
        }));
        scripts.put("away until the time is over", known(harness -> {
            Hash session = begun(harness, true);
            leave(harness, session, CREDIT);
            harness.runSeconds(MINUTE);
            harness.provider().isAsleep = true;
            harness.runSeconds(75 * MINUTE);
        }));
        scripts.put("a rival that is known", known(harness -> {
            answer(harness.provider(), "omerta.money", "begins", new Value.EnumMember("NEVER"));
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(MINUTE);
        }));
        scripts.put("a rival that comes, and is forgotten", known(harness -> {
            Value[] begins = {new Value.EnumMember("AT_ONCE")};
            harness.provider().lie(library -> library.with("omerta.money", "begins", (at, arguments) -> begins[0]));
            harness.lock(CREDIT, 1, false);
            harness.runSeconds(MINUTE);
            begins[0] = new Value.EnumMember("NEVER");
            harness.runSeconds(3 * MINUTE);
            begins[0] = new Value.EnumMember("LATER");
            harness.runSeconds(MINUTE);
        }));
        scripts.put("busy meters", known(harness -> {
            busy(harness, 2, MoneyHarness.PEERS - 1);
            away(harness, CREDIT, MINUTE);
        }));
    }
}
