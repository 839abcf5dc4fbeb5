package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyScripts.ask;
import static io.omerta.protocol.transaction.MoneyScripts.counted;
import static io.omerta.protocol.transaction.MoneyScripts.known;
import static io.omerta.protocol.transaction.MoneyScripts.peers;
import static io.omerta.protocol.transaction.MoneyScripts.silence;

import io.omerta.protocol.transaction.MoneyScripts.Script;
import java.util.Map;

/** Health checks of witnesses (05). */
final class MoneyHealthScripts {
    private MoneyHealthScripts() {}

    static void addTo(Map<String, Script> scripts) {
        scripts.put("a health check", known(harness -> {
            counted(harness);
            ask(harness, "05@2", "Owner", "check", peers(harness, 2, 3, 4, 5, 6));
            silence(harness, 3);
            for (int i = 0; i < 4; i++) {
                ask(harness, "05@2", "Owner", "check", peers(harness, 2, 3, 4, 5, 6));
            }
        }));
    }
}
