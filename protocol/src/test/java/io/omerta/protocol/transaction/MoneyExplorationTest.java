package io.omerta.protocol.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.omerta.protocol.explore.Bounds;
import io.omerta.protocol.explore.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A few thousand states of locks and sessions of version 2; {@link ExplorationReport} goes further. */
class MoneyExplorationTest {
    private static final Bounds BOUNDS = new Bounds(2_000, 40);

    /** They take sleep, a long silence or a wrong call; tests of sessions come to them. */
    private static final Set<String> OUT_OF_REACH = Set.of(
            "00@2 Consumer.UNWANTED",
            "00@2 Consumer.ABANDONED",
            "01@2 Provider.WAKING",
            "02@2 Consumer.UNCLOSED",
            "04@2 Auditor.FAILED",
            "05@2 Owner.FAILED");

    @Test
    void noRunOfVersion2ViolatesAnything() {
        MoneyExplorations.all().forEach((name, exploration) -> {
            Report report = exploration.explore(BOUNDS);
            assertNotEquals(Report.Verdict.VIOLATED, report.verdict(), () -> name + ": " + report.counterexample());
        });
    }

    /** That nothing is violated says little of states that no run comes to, so these are named. */
    @Test
    void whicheverRoleLiesRunsComeToTheEndOfSessionsAndViolateNothing() {
        Map<String, List<String>> unreached = new TreeMap<>();
        for (ShippedTransactions transaction : ShippedTransactions.ofVersion(2)) {
            MoneyExplorations.withEachLiar(transaction).forEach((name, exploration) -> {
                Report report = exploration.walk(Integer.getInteger("omerta.exploration.walks", 30));
                assertNotEquals(Report.Verdict.VIOLATED, report.verdict(), () -> name + ": " + report.counterexample());
                List<String> states = report.unreached().stream()
                        .filter(each -> !each.contains("->"))
                        .toList();
                unreached
                        .computeIfAbsent(transaction.id(), any -> new ArrayList<>(states))
                        .retainAll(states);
            });
        }
        unreached.forEach((id, states) -> states.removeIf(state -> OUT_OF_REACH.contains(id + " " + state)));
        unreached.values().removeIf(List::isEmpty);
        assertEquals(Map.of(), unreached);
    }

    @Test
    void aSignatureThatNobodyVerifiesIsFound() {
        Variant credulous = Variant.of(ShippedTransactions.MONEY_LOCK)
                .with(
                        "where VERIFY(message.witness, message.signature, \"witnessed lock\", lock_hash)",
                        "where message.witness != provider");
        Report report = MoneyExplorations.lock(credulous)
                .byzantine("Witness", 1, 1)
                .property("SignedByWitnesses")
                .set("RETRIES", 0)
                .explore(new Bounds(100_000, 40));
        assertEquals(Report.Verdict.VIOLATED, report.verdict());
    }
}
