package io.omerta.scenarios.builtin;

import io.omerta.sim.network.club.ClubSpec;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.workload.LedgerSpec;
import io.omerta.sim.network.workload.MembersSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import java.util.LinkedHashMap;
import java.util.Map;

/** The lines of a run's setup on the rules of the ledger whose defaults decide most about a run. */
final class MoneyLines {
    private MoneyLines() {}

    static Map<String, String> of(SessionsSpec sessions) {
        Map<String, String> lines = new LinkedHashMap<>();
        if (sessions.ledger() != null) {
            add(sessions, sessions.ledger(), lines);
        } else if (sessions.isMetered()) {
            MembersSpec members = sessions.metered().members();
            NodeSelector listed = members.listed();
            add(
                    sessions.metered().graceDays(),
                    isNobody(members.withWitnesses())
                            ? "off; workload.metered.with_witnesses turns them on"
                            : "for the locks of " + nodes(members.withWitnesses()),
                    listed == null ? "all but strangers and faulty nodes" : nodes(listed),
                    lines);
        }
        return lines;
    }

    static Map<String, String> of(ClubSpec club) {
        Map<String, String> lines = new LinkedHashMap<>();
        String witnesses = club.isVersion3() ? "1, 4 or 7 members with a grant, the steward first" : "off";
        add(club.graceDays(), witnesses, club.hasMemberList() ? "signed by the first founder" : "none", lines);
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
        lines.put("Grace period", LedgerSpec.graceDays(sessions.metered().graceDays()) + " d");
    }

    private static void add(int graceDays, String witnesses, String listed, Map<String, String> lines) {
        lines.put("Grace period", graceDays == 0 ? "none" : graceDays + " d");
        lines.put("Witnesses", graceDays == 0 ? "for all locks, as there is no grace period" : witnesses);
        lines.put("Member list", listed);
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
