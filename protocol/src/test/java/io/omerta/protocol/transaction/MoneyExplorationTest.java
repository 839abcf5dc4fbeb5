package io.omerta.protocol.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.explore.Report;
import io.omerta.protocol.explore.setup.Bounds;
import io.omerta.protocol.explore.trace.Counterexample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A few thousand states of transactions 00, 01 and 05; {@link ExplorationReport} goes further. */
class MoneyExplorationTest {
    private static final Bounds BOUNDS = new Bounds(2_000, 40);

    /** They take sleep, a long silence or a wrong call; tests of sessions come to them. */
    private static final Set<String> OUT_OF_REACH = Set.of("01@2 Provider.WAKING", "05@2 Owner.FAILED");

    @Test
    void noRunViolatesAnything() {
        MoneyExplorations.all().forEach((name, exploration) -> {
            Report report = exploration.explore(BOUNDS);
            assertNotEquals(Report.Verdict.VIOLATED, report.verdict(), () -> name + ": " + report.counterexample());
        });
    }

    /** That nothing is violated says little of states that no run comes to, so these are named. */
    @Test
    void whicheverRoleLiesRunsComeToTheEndOfSessionsAndViolateNothing() {
        Map<String, List<String>> unreached = new TreeMap<>();
        for (ShippedTransactions transaction : List.of(
                ShippedTransactions.MONEY_LOCK, ShippedTransactions.METERING, ShippedTransactions.WITNESS_HEALTH)) {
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
    void aPriceThatNobodyComparesIsFound() {
        assertKeptBy(
                "AsOffered",
                ShippedTransactions.MONEY_LOCK,
                file -> MoneyExplorations.lock(file).answer("hourly_rate", "2"),
                "and message.quote.offer.rate <= rate_max",
                "");
    }

    /** Its provider looks once a minute whether it can rely on the lock, 1,440 times. */
    @Test
    void aProviderThatWaitsAllThroughALockOfADayComesToRest() {
        Report report = MoneyExplorations.lock(Variant.of(ShippedTransactions.MONEY_LOCK))
                .call("Consumer.lock(known, Provider, 100, 1, 87000000, [])")
                .answer("next_lock", "{before known, free 1000, line []}")
                .answer("begins", "LATER")
                .explore(BOUNDS);

        assertNotEquals(Report.Verdict.VIOLATED, report.verdict(), () -> String.valueOf(report.counterexample()));
        assertFalse(report.unreached().contains("Provider.WAITING"));
        assertTrue(report.notices().keySet().stream().noneMatch(notice -> notice.startsWith("not known")));
    }

    /** The same walks violate the invariant without the rule, and nothing with it. */
    private static void assertKeptBy(
            String invariant,
            ShippedTransactions transaction,
            Function<Variant, Exploration> session,
            String rule,
            String without) {
        assertNull(session.apply(Variant.of(transaction)).walk(100).counterexample());
        Counterexample found = session.apply(Variant.of(transaction).with(rule, without))
                .walk(100)
                .counterexample();
        assertEquals(
                "invariant " + invariant,
                found == null ? "none" : found.violation().property());
    }

    @Test
    void theInvariantsOfHealthChecksFailWithoutTheirRules() {
        ShippedTransactions health = ShippedTransactions.WITNESS_HEALTH;
        assertKeptBy(
                "OneAnswerEach",
                health,
                file -> MoneyExplorations.health(file).duplicates(2),
                "and not CONTAINS(answered, message.sender)",
                "");
        assertKeptBy(
                "SilentOrAnswered",
                health,
                MoneyExplorations::health,
                "silent = FILTER(witnesses, w => not CONTAINS(answered, w))\n        gone",
                "silent = IF silent == null THEN [] ELSE silent\n        gone");
    }
}
