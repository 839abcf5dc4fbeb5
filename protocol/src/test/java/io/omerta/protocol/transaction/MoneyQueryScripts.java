package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyScripts.ask;
import static io.omerta.protocol.transaction.MoneyScripts.begun;
import static io.omerta.protocol.transaction.MoneyScripts.busy;
import static io.omerta.protocol.transaction.MoneyScripts.counted;
import static io.omerta.protocol.transaction.MoneyScripts.known;
import static io.omerta.protocol.transaction.MoneyScripts.lose;
import static io.omerta.protocol.transaction.MoneyScripts.peers;
import static io.omerta.protocol.transaction.MoneyScripts.silence;
import static io.omerta.protocol.transaction.MoneyScripts.stop;

import io.omerta.protocol.transaction.MoneyScripts.Script;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.Collections;
import java.util.Map;

/** Questions about locks and lines (03), and what all questions share: lost answers and busy peers. */
final class MoneyQueryScripts {
    private MoneyQueryScripts() {}

    static void addTo(Map<String, Script> scripts) {
        scripts.put("busy peers that are asked", known(harness -> {
            Hash lock = counted(harness);
            busy(harness, 0, 6);
            ask(harness, "03@2", "Requester", "query", peers(harness, 2, 3), ValueList.of(lock), ValueList.of());
            ask(harness, "03@2", "Requester", "fetch", harness.peer(2), harness.peer(CONSUMER), lock);
            ask(harness, "04@2", "Auditor", "audit", harness.peer(CONSUMER), peers(harness, 2, 3), peers(harness, 1));
            ask(harness, "05@2", "Owner", "check", peers(harness, 2, 3));
        }));
        scripts.put("a query", known(harness -> {
            Hash lock = counted(harness);
            ask(
                    harness,
                    "03@2",
                    "Requester",
                    "query",
                    peers(harness, 2, 3, 4),
                    ValueList.of(lock),
                    peers(harness, 0, 1));
            ask(
                    harness,
                    "03@2",
                    "Requester",
                    "query",
                    peers(harness, 2, 3),
                    ValueList.of(new MoneyForge(harness).hash()),
                    ValueList.of());
        }));
        scripts.put("a query with a silent witness", known(harness -> {
            Hash lock = counted(harness);
            silence(harness, 3);
            ask(harness, "03@2", "Requester", "query", peers(harness, 2, 3, 4), ValueList.of(lock), ValueList.of());
            silence(harness, 2, 4);
            ask(harness, "03@2", "Requester", "query", peers(harness, 2, 3, 4), ValueList.of(lock), ValueList.of());
        }));
        scripts.put("answers that are lost", known(harness -> {
            Hash lock = counted(harness);
            lose(
                    harness,
                    "STATE_WORD",
                    "LINE",
                    "SUBJECT_HOLDS",
                    "WITNESS_HOLDS",
                    "COUNTERPARTY_HOLDS",
                    "HEALTH_ANSWER");
            ask(harness, "03@2", "Requester", "query", peers(harness, 2, 3), ValueList.of(lock), ValueList.of());
            ask(harness, "03@2", "Requester", "fetch", harness.peer(2), harness.peer(CONSUMER), lock);
            ask(harness, "04@2", "Auditor", "audit", harness.peer(CONSUMER), peers(harness, 2, 3), peers(harness, 1));
            ask(harness, "05@2", "Owner", "check", peers(harness, 2, 3));
        }));
        scripts.put("questions about too much", known(harness -> {
            Hash lock = counted(harness);
            for (int most : new int[] {64, 65}) {
                Value locks = ValueList.of(Collections.nCopies(most, lock));
                Value accounts = ValueList.of(Collections.nCopies(most, harness.peer(CONSUMER)));
                ask(harness, "03@2", "Requester", "query", peers(harness, 2), locks, ValueList.of());
                ask(harness, "03@2", "Requester", "query", peers(harness, 2), ValueList.of(), accounts);
            }
            harness.peers
                    .get(MoneyHarness.PEERS - 1)
                    .turnBad(Variant.of(ShippedTransactions.WORDS)
                            .parameter("ASKED_MAX", new Value.Int(99))
                            .compile());
            for (int most : new int[] {64, 65}) {
                Value locks = ValueList.of(Collections.nCopies(most, lock));
                Value accounts = ValueList.of(Collections.nCopies(most, harness.peer(CONSUMER)));
                ask(harness, "03@2", "Requester", "query", peers(harness, 2), locks, ValueList.of());
                ask(harness, "03@2", "Requester", "query", peers(harness, 2), ValueList.of(), accounts);
            }
        }));
        scripts.put("a line", known(harness -> {
            counted(harness);
            stop(harness, begun(harness, false));
            Hash first = new MoneyForge(harness).hash(harness.peer(CONSUMER));
            ask(harness, "03@2", "Requester", "fetch", harness.peer(CONSUMER), harness.peer(CONSUMER), first);
            lose(harness, "LINE");
            ask(harness, "03@2", "Requester", "fetch", harness.peer(2), harness.peer(CONSUMER), first);
        }));
    }
}
