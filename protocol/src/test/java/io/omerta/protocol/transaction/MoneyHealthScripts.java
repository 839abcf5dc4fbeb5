package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyScripts.ask;
import static io.omerta.protocol.transaction.MoneyScripts.begun;
import static io.omerta.protocol.transaction.MoneyScripts.busy;
import static io.omerta.protocol.transaction.MoneyScripts.known;
import static io.omerta.protocol.transaction.MoneyScripts.lose;
import static io.omerta.protocol.transaction.MoneyScripts.peers;
import static io.omerta.protocol.transaction.MoneyScripts.silence;
import static io.omerta.protocol.transaction.MoneyScripts.stop;

import io.omerta.protocol.transaction.MoneyScripts.Script;
import java.util.Map;

/** Health checks of witnesses (05). */
final class MoneyHealthScripts {
    private MoneyHealthScripts() {}

    static void addTo(Map<String, Script> scripts) {
        scripts.put("a health check", known(harness -> {
            stop(harness, begun(harness, false));
            ask(harness, "05@2", "Owner", "check", peers(harness, 2, 3, 4, 5, 6));
            silence(harness, 3);
            for (int i = 0; i < 4; i++) {
                ask(harness, "05@2", "Owner", "check", peers(harness, 2, 3, 4, 5, 6));
            }
        }));
        scripts.put("busy witnesses", known(harness -> {
            busy(harness, 0, 6);
            ask(harness, "05@2", "Owner", "check", peers(harness, 2, 3));
        }));
        scripts.put("answers that are lost", known(harness -> {
            lose(harness, "HEALTH_ANSWER");
            ask(harness, "05@2", "Owner", "check", peers(harness, 2, 3));
        }));
    }
}
