package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.run.verdict.FigureChecks;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a variant says about judging and showing itself counts among the others as it does alone. */
class VariantsOwnKeysTest {
    private static final String FIGURE =
            "[{metric: gossip.coverage, published: 0.99, tolerance: {absolute: 0.2}, verdict: confirmed}]";

    private static RunResult run(String set, String... more) {
        String variants = "variants: [{name: a}, {name: b, set: {workload.fanout: 4, " + set + "}}]";
        return Runs.run(Runs.scenario(Runs.GOSSIP + variants, more)).result();
    }

    private static List<String> figures(RunResult result) {
        return result.verdicts().stream()
                .filter(FigureChecks::isFigure)
                .map(VariantsOwnKeysTest::inShort)
                .toList();
    }

    private static String inShort(Verdict verdict) {
        return verdict.id() + " " + verdict.outcome();
    }

    @Test
    void aFigureOfOneVariantIsJudged() {
        RunResult result = run("figures: " + FIGURE.replace("0.99", "0.1"));

        assertEquals(List.of("b/figure:figures[0] " + Outcome.VIOLATED), figures(result));
    }

    @Test
    void aFigureThatAVariantChangesIsJudgedAsChanged() {
        RunResult result = run("'figures[0].published': 0.1", "figures=" + FIGURE);

        assertEquals(
                List.of("a/figure:figures[0] " + Outcome.HELD, "b/figure:figures[0] " + Outcome.VIOLATED),
                figures(result));
    }

    @Test
    void itsNotesAndChartsAreShown() {
        RunResult result = run(
                "report: {notes: [own], charts: [{type: distribution, metric: gossip.t50}]}", "report.notes=[common]");

        assertEquals(List.of("common", "b: own"), result.notes());
        assertEquals(run("").charts().size() + 1, result.charts().size());
    }

    @Test
    void anotherLevelOfConfidenceIsSaid() {
        assertTrue(run("confidence: 0.5").tables().stream()
                .anyMatch(table -> table.caption().endsWith("That of b is at 50 % in place of 95 %.")));
    }

    @Test
    void whatItSetsAboutAnotherIsInconclusive() {
        String ofA = "expect=[{id: many, variant: a, metric: network.sent, at_least: 1}]";
        String difference = "figures: " + FIGURE.replace("{metric", "{variant: b, less: a, metric");

        assertTrue(Runs.unmet(run("'expect[0].at_least': 5", ofA)).toString().contains("expect[0] is not checked"));
        assertTrue(Runs.unmet(run(difference)).toString().contains("figures[0] is not checked"));
        assertEquals(List.of(), Runs.unmet(run("'expect[0].at_least': 1", ofA)));
    }

    @Test
    void aComparisonThatOneVariantAsksForIsWarnedOf() {
        List<String> notes = run("compare: {to: a}").notes();

        assertTrue(notes.toString().contains("compare has no effect where a variant sets it"), notes::toString);
    }
}
