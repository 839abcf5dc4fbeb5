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

/** A few thousand states of locks and sessions of version 2; {@link ExplorationReport} goes further. */
class MoneyExplorationTest {
    private static final Bounds BOUNDS = new Bounds(2_000, 40);

    /** They take sleep, a long silence or a wrong call; tests of sessions come to them. */
    private static final Set<String> OUT_OF_REACH = Set.of(
            "00@2 Consumer.UNWANTED",
            "00@2 Consumer.ABANDONED",
            "00@2 Consumer.GIVING_UP",
            "00@2 Consumer.WITHDRAWN",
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

    /** Its provider looks once a minute whether it can rely on the lock, 1,440 times. */
    @Test
    void aProviderThatWaitsAllThroughALockOfADayComesToRest() {
        Report report = MoneyExplorations.lock(Variant.of(ShippedTransactions.MONEY_LOCK))
                .call("Consumer.lock(known, Provider, 100, 1, 87000000, [])")
                .answer("next_lock", "{before known, signers [], alone_from 0, free 1000, witnesses [], line []}")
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
    void theInvariantsOfQueriesFailWithoutTheirRules() {
        ShippedTransactions words = ShippedTransactions.WORDS;
        assertKeptBy(
                "OneVoiceEach",
                words,
                file -> MoneyExplorations.words(file).byzantine("Witness", 1, 2),
                "and not CONTAINS(answered, message.sender)\n            and IS_ASKED",
                "and IS_ASKED");
        assertKeptBy(
                "SilenceIsNoAnswer",
                words,
                MoneyExplorations::words,
                "when LENGTH(answered) > 0 else",
                "when tries >= 0 else");
        assertKeptBy(
                "PagesAreFew",
                words,
                file -> MoneyExplorations.words(file).set("PAGES_MAX", 1).duplicates(3),
                "requester and pages <= PAGES_MAX",
                "requester");
    }

    @Test
    void theInvariantsOfAuditsFailWithoutTheirRules() {
        ShippedTransactions evidence = ShippedTransactions.EVIDENCE;
        assertKeptBy(
                "OneAnswerEach",
                evidence,
                file -> MoneyExplorations.evidence(file).byzantine("Witness", 1, 2),
                "CONTAINS(witnesses, message.sender)\n            and not CONTAINS(answered, message.sender)",
                "CONTAINS(witnesses, message.sender)");
        assertKeptBy("ProofOrNothing", evidence, MoneyExplorations::evidence, "culprits = []", "culprits = [subject]");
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
