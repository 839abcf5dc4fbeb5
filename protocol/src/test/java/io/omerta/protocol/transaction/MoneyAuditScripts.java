package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyScripts.ask;
import static io.omerta.protocol.transaction.MoneyScripts.counted;
import static io.omerta.protocol.transaction.MoneyScripts.known;
import static io.omerta.protocol.transaction.MoneyScripts.peers;
import static io.omerta.protocol.transaction.MoneyScripts.silence;

import io.omerta.protocol.transaction.MoneyScripts.Script;
import java.util.Map;

/** Audits (04). */
final class MoneyAuditScripts {
    private MoneyAuditScripts() {}

    static void addTo(Map<String, Script> scripts) {
        scripts.put("an audit", known(harness -> {
            counted(harness);
            ask(harness, "04@2", "Auditor", "audit", harness.peer(CONSUMER), peers(harness, 2, 3), peers(harness, 1));
            silence(harness, 2);
            ask(harness, "04@2", "Auditor", "audit", harness.peer(CONSUMER), peers(harness, 2, 3), peers(harness, 1));
        }));
    }
}
