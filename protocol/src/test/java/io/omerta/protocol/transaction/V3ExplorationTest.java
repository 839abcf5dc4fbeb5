package io.omerta.protocol.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.omerta.protocol.explore.Report;
import io.omerta.protocol.explore.setup.Bounds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Transactions 02 to 04 , with each role as the one that lies, and with lost and repeated messages. */
class V3ExplorationTest {
    private static final String LOCK =
            "{lock {account Consumer, before known, provider Provider, amount 100, rate 3600, start 1000000,"
                    + " serve_until 1010000, witnesses [], alone_from 0, meters [], offer known}, signature known, witnessed []}";
    private static final String CLOSING =
            "{lock known, total 100, receipt {lock known, total 100, signature known}, metered null, signature known}";
    private static final String DIGEST = "{members known, statements known, balances known}";

    private static Exploration of(ShippedTransactions shipped, Variant variant) {
        Exploration session = Exploration.of(shipped.source().name().replaceFirst("^protocol/", ""), variant)
                .answer("within_rate", "true");
        return switch (shipped) {
            case CLOSING_V3 -> session.ticks()
                    .call("Provider.keep(known, Consumer, known)")
                    .call("Provider.finish(Consumer, known, 100)")
                    .call("Consumer.close(known, Provider, " + LOCK + ", known, 100)")
                    .answer("hear_lock", "true")
                    .answer("known_lock", LOCK)
                    .answer("known_closing", "null|" + CLOSING)
                    .answer("own_closing", "null|" + CLOSING)
                    .answer("hear_closing", "true")
                    .answer("keep_receipt", "true");
            case ENTRIES -> session.set("PAGES_MAX", 1)
                    .set("RETRIES", 1)
                    .call("Requester.query(known, Source, Source)")
                    .answer("account_state", "{balance 1, firm 0, last_firm known}")
                    .answer("entries_after", "{last known, statements []}")
                    .answer("hear_statements", "true");
            case COMPARISON -> session.set("RETRIES", 1)
                    .call("Auditor.audit(known, Holder, Holder)")
                    .answer("ledger_digest", DIGEST)
                    .answer("statements_against", "[]|[known]")
                    .answer("hear_statements", "true")
                    .answer(
                            "proofs_against",
                            "{fork [], double_testimony []}|{fork [known, known], double_testimony []}");
            default -> throw new IllegalArgumentException(shipped + "  has its sessions in MoneyExplorations");
        };
    }

    @Test
    void whicheverRoleLiesNoRunViolatesAnythingAndEveryStateIsReached() {
        for (ShippedTransactions shipped :
                List.of(ShippedTransactions.CLOSING_V3, ShippedTransactions.ENTRIES, ShippedTransactions.COMPARISON)) {
            Variant file = Variant.of(shipped);
            List<Report> reports = new ArrayList<>();
            reports.add(of(shipped, file).drops(2).duplicates(1).explore(new Bounds(2_000, 40)));
            file.model()
                    .actors()
                    .forEach(liar -> reports.add(of(shipped, file)
                            .byzantine(liar.name(), 1, 2)
                            .drops(1)
                            .walk(30)));

            List<String> unreached = new ArrayList<>(reports.get(0).unreached());
            unreached.removeIf(each -> each.contains("->"));
            for (Report report : reports) {
                assertNotEquals(
                        Report.Verdict.VIOLATED, report.verdict(), () -> shipped + ": " + report.counterexample());
                unreached.retainAll(report.unreached());
            }
            assertEquals(List.of(), unreached, shipped.id());
        }
    }

    @Test
    void eachInvariantFailsWithoutItsRule() {
        assertViolates("PagesAreFew", ShippedTransactions.ENTRIES, "requester and pages < PAGES_MAX", "requester");
        assertViolates(
                "SilenceIsNoAnswer",
                ShippedTransactions.ENTRIES,
                "UNANSWERED on timeout(QUERY_TIMEOUT)",
                "UNANSWERED on timeout(QUERY_TIMEOUT) (result = account_state(account))");
        assertViolates(
                "ProofOrNothing",
                ShippedTransactions.COMPARISON,
                "PROVEN auto when LENGTH(proofs.fork)",
                "PROVEN auto when shown + LENGTH(proofs.fork)");
        assertViolates("AnswersAreFew", ShippedTransactions.COMPARISON, "auditor and answers <= RETRIES", "auditor");
    }

    private static void assertViolates(String invariant, ShippedTransactions shipped, String rule, String without) {
        var found = of(shipped, Variant.of(shipped).with(rule, without))
                .drops(2)
                .duplicates(2)
                .explore(new Bounds(20_000, 40))
                .counterexample();
        assertEquals(
                "invariant " + invariant,
                found == null ? "none" : found.violation().property());
    }
}
