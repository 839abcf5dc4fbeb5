package io.omerta.scenarios.builtin;

import io.omerta.scenarios.run.model.RunSetup;
import io.omerta.sim.network.club.ClubSpec;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.workload.LedgerSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import java.util.LinkedHashMap;
import java.util.Map;

/** The lines of a run's setup on the rules of the ledger whose defaults decide most about a run. */
final class MoneyLines {
    private MoneyLines() {}

    /** The lines of any workload that runs the protocol. */
    static Map<String, String> ofProtocol() {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("Protocol", RunSetup.PROTOCOL);
        return lines;
    }

    static Map<String, String> of(SessionsSpec sessions) {
        Map<String, String> lines = ofProtocol();
        add(sessions, sessions.ledger(), lines);
        return lines;
    }

    static Map<String, String> of(ClubSpec club) {
        Map<String, String> lines = ofProtocol();
        lines.put("Grace period", club.graceDays() + " d");
        lines.put("Witnesses", "1, 4 or 7 members with a grant, the steward first");
        lines.put("Member list", "signed by the first founder");
        return lines;
    }

    private static void add(SessionsSpec sessions, LedgerSpec ledger, Map<String, String> lines) {
        NodeSelector witnesses = ledger.witnesses();
        NodeSelector listed = sessions.metered().members().listed();
        lines.put("Steward", ledger.steward() == null ? "the first honest member" : ledger.steward());
        lines.put(
                "Witnesses",
                witnesses == null
                        ? "1, 4 or 7 honest members, the steward included"
                        : isNobody(witnesses) ? "the steward alone" : "the steward and " + names(witnesses));
        lines.put(
                "Member list",
                (listed == null ? "all but strangers and faulty nodes" : nodes(listed))
                        + (isNobody(ledger.admitted()) ? "" : ", and those of workload.ledger.admitted"));
        lines.put("Grace period", sessions.metered().graceDays() + " d");
    }

    private static boolean isNobody(NodeSelector selector) {
        return selector instanceof NodeSelector.Fraction part && part.fraction() == 0;
    }

    private static String names(NodeSelector selector) {
        return selector instanceof NodeSelector.Ids named ? String.join(", ", named.ids()) : nodes(selector);
    }

    private static String nodes(NodeSelector selector) {
        return isNobody(selector) ? "none" : selector instanceof NodeSelector.All ? "all nodes" : "selected nodes";
    }
}
